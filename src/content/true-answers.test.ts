import { memoize } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import type { Selection } from '#sim/core/model';
import { executeCommand } from '#sim/core/execute';
import { explain } from '#sim/models/kafka/explain/index';
import { registrationOf } from '#sim/models/kafka/metadata-image';
import { kafka } from '#sim/models/kafka/model';
import { scenarios } from './catalogue';

const ISR: Selection = { kind: 'isr', broker: null };
const HW: Selection = { kind: 'highWatermark' };
const broker = (id: number): Selection => ({ kind: 'broker', broker: id });

/** The state after each frame of a scenario. */
const statesOf = memoize(({ config, steps }: (typeof scenarios)[number]) => {
  let state = kafka.create(config);
  return [null, ...steps].flatMap((given, commandNumber) =>
    executeCommand(kafka, state, commandNumber, given?.command ?? null).map(
      (frame) => (state = frame.state),
    ),
  );
});

/** All that is said of one thing through a scenario, a line for each frame. */
function saidIn(id: string, selection: Selection): string {
  const scenario = scenarios.find((known) => known.id === id);
  if (scenario === undefined) throw new Error(`there is no scenario ${id}`);
  return statesOf(scenario)
    .flatMap((state) => explain(state, selection) ?? [])
    .map(({ sentence, notes }) => [sentence, ...notes].join(' '))
    .join('\n');
}

it('an election or a fencing that is announced comes at that very moment', () => {
  for (const scenario of scenarios.filter(({ modelId }) => modelId === 'kafka')) {
    const states = statesOf(scenario);
    for (const [frame, state] of states.entries()) {
      const said = JSON.stringify(explain(state, ISR));
      if (!/can now be elected|is being fenced/.test(said)) continue;
      const images = states
        .slice(frame)
        .filter(({ nowMs }) => nowMs === state.nowMs)
        .map(({ controller }) => controller.image);
      const elects = images.some(({ partitions }) => partitions[0]?.leader !== null);
      const [, leaving] = /Broker (\d) is being fenced/.exec(said) ?? [];
      const fences = images.some((image) => registrationOf(image, Number(leaving))?.fenced);
      expect
        .soft(elects || !said.includes('can now be elected'), `${scenario.id}/${frame}`)
        .toBe(true);
      expect.soft(fences || leaving === undefined, `${scenario.id}/${frame} fences`).toBe(true);
    }
  }
});

describe('why, where the usual answer would be false', () => {
  it.each<[string, string, Selection]>([
    ['commit-takes-two-fetches', 'The follower’s log now ends at offset 1.', HW],
    [
      'commit-takes-two-fetches',
      'Broker 2 is in the ISR because it was caught up 61 ms ago, within the limit of 30,000 ms.',
      broker(2),
    ],
    ['commit-takes-two-fetches', 'so the request can complete', { kind: 'request', request: 1 }],
    [
      'dead-follower',
      'removed broker 3 from the ISR, but the leader, broker 1, does not know yet',
      broker(3),
    ],
    [
      'dead-follower',
      'added broker 3 to the ISR, but the leader, broker 1, does not know yet',
      broker(3),
    ],
    ['dead-follower', 'the leader’s metadata still shows it as fenced', broker(3)],
    ['slow-follower', 'The fetch times out in 12,020 ms', broker(3)],
    ['shrink-without-controller', 'the controller is not running', broker(3)],
    ['rolling-restart', 'is not fetching because it is shutting down', broker(1)],
    ['leader-crash', 'so it accepts no writes', ISR],
    ['leader-crash', 'counts as caught up when this leader epoch began', broker(3)],
    ['watermark-goes-back', 'checkpoint file, so more records may be committed', HW],
    ['frozen-leader', 'Broker 1 is not serving consumers right now', HW],
    ['frozen-leader', 'responds only after the broker resumes', broker(2)],
    ['elr-prevents-data-loss', 'a replica can now be elected', ISR],
    ['elr-prevents-data-loss', 'is being fenced', ISR],
    [
      'isolated-leader-alone-in-the-isr',
      'Records that the next leader does not have will be lost',
      broker(1),
    ],
    ['unconfirmed-shrink', 'uses it without waiting for confirmation', ISR],
    ['unconfirmed-shrink', 'stops waiting for the follower as soon as it proposes', broker(3)],
    ['commit-below-min-isr', 'may be missing records committed while the ISR was below', ISR],
    ['error-after-the-append', 'the high watermark still advances', ISR],
    [
      'minimal-log-divergence',
      'Its fetch gets no response because the leader is paused',
      broker(1),
    ],
  ])('%s: %s', (id, words, selection) => {
    expect(saidIn(id, selection)).toContain(words);
  });
});
