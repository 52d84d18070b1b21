import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { chaptersOf, cuesOf } from './layout/captions';
import { stillsOf } from './layout/frames';
import { shotsOf } from './layout/pacing';
import { transcriptOf } from './layout/transcript';
import { sweepOf } from './try-sweep';
import { tryItOf } from '#worker/protocol/run-kind';

async function opened(at: string) {
  const session = new Session(realSimulator(undefined, { scenarios }).simulator);
  await session.open({ type: 'openScenario', scenarioId: 'follower-leaves-the-isr', at });
  if (session.run === null) throw new Error(`${at} did not open`);
  return { session, run: session.run };
}

test('a sweep shows every value, and its chapters and captions follow the regions', async () => {
  const { session, run } = await opened('try');
  const { script, sceneAt } = await sweepOf(session, run);
  const shots = shotsOf(script, 1);
  const stills = await Promise.all(stillsOf(shots, 10).map(({ shown }) => sceneAt(shown)));
  const values = stills.map(({ charted }) => charted?.tryIt.value);
  expect([...new Set(values)]).toEqual(tryItOf(run)?.slider.values);
  expect([0, -1].map((at) => stills.at(at)?.moment?.frame.view.partition.isr)).toEqual([
    [1, 2, 3],
    [1, 2],
  ]);
  expect(chaptersOf(shots).map(({ text }) => text)).toEqual([
    'Stays in the ISR (1 s to 10 s)',
    'Removed from the ISR (11 s to 28 s)',
  ]);
  expect(cuesOf(shots)[3]?.text).toMatch(/^The wait ends after 10/);
  expect(transcriptOf(script, shots)).toContain('- 4 s: The producer waits 4 s');
  // The sweep opened and closed the page's own position too.
  expect(await session.frameAt(0)).not.toBeNull();
  await expect(session.request({ type: 'sentences', from: 0, to: 1 })).resolves.toBeDefined();
});

test('a sweep keeps the switch as it is, and can be cancelled', async () => {
  const { session, run } = await opened('try-4000-20000');
  const { script } = await sweepOf(session, run);
  expect(script.parts.flatMap(({ events }) => events)[14]?.sentence).toContain(
    'The producer waits 15 s',
  );
  const stop = new AbortController();
  const sweeping = sweepOf(session, run, stop.signal);
  stop.abort();
  await expect(sweeping).rejects.toThrow('aborted');
});
