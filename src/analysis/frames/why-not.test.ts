import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Command } from '#sim/core/command';
import type { Selection } from '#sim/core/model';
import type { ClusterView } from '#sim/core/view';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import { openTrack } from '#sim/models/load';
import { explainerOf } from '#sim/models/explainers';
import { replayed } from '#content/testing/replayed';
import { explainSelection } from './explain-selection';

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const write: Command = { type: 'produce', acks: 'all', values: ['a'] };
const on = (
  type: 'crash' | 'pause' | 'start' | 'disconnect' | 'reconnect',
  node: number,
): Command => ({ type, node });
const broker3: Selection = { kind: 'broker', broker: 3 };

test.each<[Command[], Selection, string | RegExp | undefined]>([
  [[wait(100)], broker3, undefined],
  [
    [on('crash', 3), wait(12_000)],
    broker3,
    'Broker 3 has crashed, so it cannot join the ISR; restart broker 3.',
  ],
  [
    [on('disconnect', 3), wait(12_000), on('reconnect', 3), wait(5_000)],
    broker3,
    /^Broker 3 is waiting for a fetch that the network lost, so it cannot join the ISR; wait 1\d s for that fetch/,
  ],
  [
    [on('pause', 3), write, wait(50)],
    { kind: 'highWatermark' },
    'Broker 3 is paused, so the high watermark cannot advance; resume broker 3.',
  ],
  [
    [on('pause', 3), write, wait(50)],
    { kind: 'record', broker: 1, offset: 0 },
    'Broker 3 is paused, so the high watermark cannot advance; resume broker 3.',
  ],
  [[write, wait(50)], { kind: 'record', broker: 1, offset: 0 }, undefined],
  [
    [
      write,
      wait(50),
      on('crash', 3),
      wait(12_000),
      on('crash', 2),
      on('crash', 1),
      wait(12_000),
      on('start', 3),
      wait(15_000),
    ],
    { kind: 'controller' },
    /record \(a broker that has restarted after a crash no longer counts\), and/,
  ],
  [
    [on('pause', 3), write, wait(50)],
    { kind: 'client', role: 'producer' },
    'Broker 3 is paused, so the write is still waiting; resume broker 3.',
  ],
  [
    [on('crash', 3), on('crash', 2), wait(12_000), on('start', 3), wait(1)],
    { kind: 'highWatermark' },
    'The ISR has 1 member and min.insync.replicas is 2, so the high watermark cannot advance; wait for broker 3 to rejoin the ISR.',
  ],
  [
    [on('crash', 3), wait(12_000), on('crash', 2), on('crash', 1), on('start', 3), wait(15_000)],
    { kind: 'controller' },
    /^The controller trusts only brokers 1 and 2 .* restart brokers 1 and 2, but .* last known leader, broker \d, which is not guaranteed to be safe\.$/,
  ],
  [
    [on('crash', 3), wait(12_000), on('pause', 2), on('crash', 1), on('start', 3), wait(15_000)],
    { kind: 'controller' },
    'The controller trusts only brokers 1 and 2 to have every committed record, and broker 2 is paused, so the partition has no leader; resume broker 2, or risk losing records in an unclean election.',
  ],
])('why not, after %j, for %j', async (commands, selection, expected) => {
  const track = await openTrack('kafka', kafkaCluster());
  for (const command of commands) track.perform(command);
  const { whyNot } = explainSelection(explainerOf(track), track.frameCount - 1, selection) ?? {};
  expect(whyNot).toEqual(expected instanceof RegExp ? expect.stringMatching(expected) : expected);
});

/** The replicas outside the ISR, a missing leader, the waiting writes and the high watermark. */
function waitingIn(view: ClusterView): readonly Selection[] {
  const { replicas, isr, leader } = view.partition;
  return [
    { kind: 'highWatermark' },
    ...replicas
      .filter((id) => !isr.includes(id))
      .map((broker) => ({ kind: 'broker', broker }) as const),
    ...(leader === null ? [{ kind: 'controller' } as const] : []),
    ...view.waiters.slice(0, 1).map(({ request }) => ({ kind: 'request', request }) as const),
  ];
}

test('at the end of every step of every scenario, whatever waits has one sentence on why', async () => {
  for (const { id, steps } of scenarios) {
    const track = await replayed(id);
    for (const [at, { beat }] of steps.entries()) {
      if (beat === undefined) continue;
      const frame = track.lastFrameOf(at + 1);
      for (const selection of waitingIn(track.frame(frame).after.view)) {
        const found = track.whyNotOf(frame, selection);
        const place = `${id}/${beat.label} ${JSON.stringify(selection)}`;
        expect(`${found?.reason}; ${found?.remedy}`, place).toMatch(
          /^(?!.*(undefined|NaN|\. ))\w.{20,}; \w.{8,}$/,
        );
      }
    }
  }
});
