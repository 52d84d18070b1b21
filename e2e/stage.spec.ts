import type { Expectation, Scenario } from '#documents/lessons/scenario';
import { PARTS, scenariosOfPart } from './scenario-files';
import { expect, test, type SimulatorPage } from './simulator-page';
import { walkStage } from './stage-walk';

// A trace of hundreds of frames takes longer than the frames.

/** What the accessible description of the stage must contain if a scenario's check holds. */
function expectedPhrases(expected: Expectation): readonly RegExp[] {
  const { isr, leader, highWatermark, logEndOffset, partitionEpoch, elr } = expected;
  const phrases: RegExp[] = [];
  if (isr !== undefined) phrases.push(new RegExp(`In-sync replicas: ${isr.join(', ') || 'none'};`));
  if (leader !== undefined)
    phrases.push(
      leader === null
        ? /The partition has no leader\./
        : new RegExp(`Broker ${leader} is the leader in epoch`),
    );
  if (highWatermark !== undefined) phrases.push(new RegExp(`High watermark ${highWatermark}\\.`));
  for (const [broker, end] of Object.entries(logEndOffset ?? {}))
    phrases.push(new RegExp(`broker ${broker} at ${end}[,.]`));
  if (partitionEpoch !== undefined)
    phrases.push(new RegExp(`Partition epoch ${partitionEpoch}\\.`));
  if (elr !== undefined)
    phrases.push(new RegExp(`Eligible leader replicas: ${elr.join(', ') || '(none|off)'}\\.`));
  return phrases;
}

/** Plays a scenario in the main layout. Returns the checks that the stage contradicts. */
async function stageProblems(
  simulator: SimulatorPage,
  scenario: Scenario,
  browserName: string,
): Promise<readonly string[]> {
  const { modelId, id, checks } = scenario;
  // Kafka's runs are long, and Firefox is several times slower.
  const everyFrame =
    browserName !== 'firefox' &&
    (modelId === 'minikafka' || process.env['EVERY_FRAME'] !== undefined);
  await simulator.open(`#/${modelId}/${id}/0`);
  await expect(simulator.title).toContainText(scenario.title);

  await simulator.stage.locator('svg text', { hasText: /\S/ }).first().waitFor();
  const snapshots = await walkStage(simulator.page, everyFrame ? 'frame' : 'step');
  const problems: string[] = [];
  const steps = [scenario.start, ...scenario.steps.map(({ beat }) => beat)];
  for (const { after, expect: expected } of checks) {
    const name = steps.find((step) => step?.label === after)?.name ?? after;
    const shown = snapshots.find(({ step }) => step === name);
    if (shown === undefined) problems.push(`${id}: the page has no step “${after}”`);
    else
      for (const phrase of expectedPhrases(expected).filter((one) => !one.test(shown.description)))
        problems.push(`${id}, ${after}: the stage does not say ${phrase.source}`);
  }
  return problems;
}

for (const [width, height] of [
  [1280, 720],
  [1920, 1080],
  [390, 844],
] as const) {
  for (const part of PARTS) {
    test(`at ${width}x${height} the stage shows the expected state, part ${part}`, async ({
      simulator,
      browserName,
    }) => {
      await simulator.page.setViewportSize({ width, height });
      await simulator.page.emulateMedia({ reducedMotion: 'reduce' });
      const problems: string[] = [];
      for (const scenario of scenariosOfPart(part))
        problems.push(...(await stageProblems(simulator, scenario, browserName)));
      expect(problems).toEqual([]);
    });
  }
}
