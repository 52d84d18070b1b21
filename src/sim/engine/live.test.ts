import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/model';
import { modelOf } from '#sim/models/index';
import { kafka } from '#sim/models/kafka/model';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import { miniKafka } from '#sim/models/minikafka/model';
import { caseCount } from '#testing/random-cases';
import { forkAt } from './fork';
import { endLiveAt, playLive, skipTarget } from './live';
import { transitionTo } from './playback/transition-to';
import type { TimelineModel } from './timeline-model';
import { openTrackOf, type TrackHandle } from './track-handle';

const live = (ms: number): Command => ({ type: 'advanceClock', ms, live: true });
const framesOf = (track: TrackHandle) => track.frames({ from: 0, to: track.frameCount });
const eventsOf = (track: TrackHandle) => framesOf(track).map(({ event }) => event);
const tick = (track: TrackHandle, ms: number) => {
  playLive(track, { nowMs: track.end.view.nowMs + ms, frames: Infinity });
};
const summaryOf = (track: TrackHandle) => ({
  commands: track.commands,
  commandStarts: track.commandStarts,
  rows: track.rows,
  breaks: track.breaks,
  changes: track.lastChanges(track.frameCount - 1),
  events: eventsOf(track),
  end: track.end,
});

const CASES: readonly [string, () => TrackHandle, Command][] = [
  ['Kafka', () => openTrackOf(kafka, busyKafka(700)), { type: 'crash', node: 1 }],
  [
    'MiniKafka',
    () => openTrackOf(miniKafka, modelOf('minikafka').defaultConfig),
    { type: 'promote', broker: 2 },
  ],
];

describe.each(CASES)('live play in %s', (_, open, fault) => {
  test('does not depend on the size of its ticks, nor on how far they ran ahead', async () => {
    const ticks = fc.array(
      fc.record({ ms: fc.integer({ min: 1, max: 4_000 }), aheadMs: fc.nat(2_000) }),
      { minLength: 1, maxLength: 6 },
    );
    await fc.assert(
      fc.property(fc.tuple(ticks, ticks), (stretches) => {
        const [ticked, whole] = [open(), open()];
        for (const stretch of stretches) {
          for (const { ms, aheadMs } of stretch) {
            const nowMs = ticked.end.view.nowMs + ms;
            tick(ticked, ms + aheadMs);
            // Fills the caches, which must not outlive the frames.
            transitionTo(ticked, ticked.frame(ticked.frameCount - 1));
            endLiveAt(ticked, { nowMs });
          }
          whole.perform(live(stretch.reduce((sum, { ms }) => sum + ms, 0)));
          for (const track of [ticked, whole]) track.perform(fault);
        }
        expect(summaryOf(ticked)).toEqual(summaryOf(whole));
        expect(eventsOf(ticked).filter(({ type }) => type === 'ClockAdvanced')).toHaveLength(2);
      }),
      { numRuns: caseCount(2) },
    );
  });

  test('makes the events that the model makes of the command in one go', () => {
    const track = open();
    const expected = track.preview(0, live(30_000), fault, live(25_000)).map(({ event }) => event);
    const opening = track.frameCount;
    for (const command of [live(30_000), fault, live(25_000)]) track.perform(command);
    expect(expected.length).toBeGreaterThan(200);
    expect(eventsOf(track).slice(opening)).toEqual(expected);
    expect(track.breaks).toEqual([]);
  });

  test('can be forked at any frame, and keeps the frames up to it', () => {
    const track = open();
    track.perform(live(20_000));
    const events = eventsOf(track);
    for (let shown = track.commandStarts[1] ?? 0; shown < track.frameCount - 1; shown += 7) {
      const fork = forkAt(track, shown);
      expect(eventsOf(fork.track).slice(0, shown + 1)).toEqual(events.slice(0, shown + 1));
      expect(fork.track.end.view.nowMs).toBe(track.rows.nowMs[shown]);
    }
    expect(eventsOf(track)).toEqual(events);
  });
});

test('a live command animates the same messages as an ordinary clock command, across its checkpoints', () => {
  const messagesOf = (command: Command) => {
    const track = openTrackOf(kafka, busyKafka(300));
    track.perform(command);
    return framesOf(track).map((frame) =>
      transitionTo(track, frame).phases.map(({ fromMs, flights }) => [
        fromMs,
        flights.map(({ message }) => message.id),
      ]),
    );
  };
  expect(messagesOf(live(12_000))).toEqual(messagesOf({ type: 'advanceClock', ms: 12_000 }));
});

test.each([
  ['busy', busyKafka(250)],
  ['idle', modelOf('kafka').defaultConfig],
])(
  'in a long %s run, a tick, a seek and a pause simulate only a few seconds',
  (_, config: ClusterConfig) => {
    let simulatedMs = 0;
    const counting: TimelineModel<Parameters<typeof kafka.view>[0]> = {
      ...kafka,
      decide(context, command) {
        if (command.type === 'advanceClock') simulatedMs += command.ms;
        kafka.decide(context, command);
      },
    };
    const track = openTrackOf(counting, config);
    track.perform(live(120_000));
    const costOf = (action: () => void) => {
      simulatedMs = 0;
      action();
      return simulatedMs;
    };
    expect(
      costOf(() => {
        tick(track, 200);
      }),
    ).toBeLessThan(11_000);
    expect(costOf(() => transitionTo(track, track.frame(track.frameCount - 1)))).toBeLessThan(
      60_000,
    );
    expect(costOf(() => track.frame(Math.floor(track.frameCount / 2)))).toBeLessThan(21_000);
    expect(
      costOf(() => {
        endLiveAt(track, { nowMs: track.end.view.nowMs - 1_000 });
      }),
    ).toBeLessThan(11_000);
  },
);

test('skipping ahead stops before an election', () => {
  const track = openTrackOf(kafka, busyKafka(250));
  for (const command of [live(2_000), { type: 'crash', node: 1 } as const, live(20_000)])
    track.perform(command);
  const elected = track.rows.marks.indexOf('elected', track.commandStarts[3]);
  expect(skipTarget(track.rows, elected - 1, Infinity)).toBe(elected - 1);
  const calm = track.frameCount - 40;
  expect(skipTarget(track.rows, calm, Infinity)).toBe(track.frameCount - 2);
});
