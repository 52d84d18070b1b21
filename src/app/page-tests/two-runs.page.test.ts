import { mount, unmount } from 'svelte';
import { expect, onTestFinished, test } from 'vitest';
import { createRunContext } from '../run/context';
import { startSimulator } from '../run/worker-client';
import RunScreen from '../testing/RunScreen.svelte';
import { all, button, click, pressOn } from '../testing/user';
import { createUiContext } from '../ui/context';

/** Shows two scenarios side by side, on one worker. */
async function openRuns(...scenarioIds: [string, string]): Promise<[HTMLElement, HTMLElement]> {
  const shared = { simulator: startSimulator(), ui: createUiContext() };
  for (const scenarioId of scenarioIds) {
    const context = createRunContext({
      ...shared,
      reducedMotion: () => true,
      asksQuestions: () => false,
    });
    context.runs.openScenario(scenarioId);
    const view = mount(RunScreen, { target: document.body, props: { context } });
    onTestFinished(() => unmount(view));
  }
  await expect.poll(() => document.querySelectorAll('svg.stage').length).toBe(2);
  return all('run') as [HTMLElement, HTMLElement];
}

const playhead = (run: Element) =>
  Number(run.querySelector('[role="slider"]')?.getAttribute('aria-valuenow'));
const drawing = (run: Element) => run.querySelector('svg.stage')?.innerHTML;

async function stepTo(run: Element, frame: number): Promise<void> {
  await click(button('Speed and frames', run));
  for (let next = 1; next <= frame; next += 1) {
    await click(button(/^Next frame/, run));
    await expect.poll(() => playhead(run)).toBe(next);
  }
}

test('two runs of different models share a worker and are driven independently', async () => {
  const [mini, kafka] = await openRuns('shrink-recover-fence', 'slow-follower');
  const [miniAtStart, kafkaAtStart] = [drawing(mini), drawing(kafka)];
  await stepTo(mini, 3);
  const miniMoved = drawing(mini);
  expect(miniMoved).not.toBe(miniAtStart);
  expect([playhead(kafka), drawing(kafka)]).toEqual([0, kafkaAtStart]);

  await stepTo(kafka, 1);
  await pressOn(button(/^Broker 1/, kafka), 'Enter');
  await expect.poll(() => kafka.dataset['selected']).toBe('broker');
  expect([mini.dataset['selected'], playhead(mini), drawing(mini)]).toEqual([
    'frame',
    3,
    miniMoved,
  ]);
});

test('a command branches only the run that received it', async () => {
  const [first, second] = await openRuns('slow-follower', 'slow-follower');
  const [runId, before] = [first.dataset['run'], drawing(first)];
  await click(button('Produce', second));
  await expect.poll(() => second.dataset['run']).not.toBe(runId);
  expect([first.dataset['run'], drawing(first)]).toEqual([runId, before]);
});

test('each run has its own element ids and refers only to those', async () => {
  const runs = await openRuns('follower-gc-pause', 'follower-gc-pause');
  const ids = [...document.querySelectorAll('[id]')].map(({ id }) => id);
  expect(ids).toEqual([...new Set(ids)]);
  for (const run of runs) {
    await stepTo(run, 2);
    const html = run.innerHTML;
    const references = [...html.matchAll(/(?:url\(#|aria-(?:controls|\w+by)=")([^")]+)/g)];
    expect(references.length).toBeGreaterThan(0);
    expect(references.filter(([, id = '']) => !html.includes(` id="${id}"`))).toEqual([]);
  }
});
