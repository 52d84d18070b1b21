import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { kafkaLoad } from '#hosts/bench/long-run';
import type { Command } from '#sim/core/command';
import * as limits from '#base/limits';
import { executeCommand } from '#sim/core/execute';
import { waiterCount } from '#sim/core/view';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { kafka } from '#sim/models/kafka/model';
import { forkAt } from './fork';
import { openTrackOf, type TrackHandle } from './track-handle';

/** Handles about 500 messages and timers a second. */
function busyConfig(showRoutine = false) {
  const settings = { ...kafkaDefaults([1, 2, 3]), replicaFetchWaitMaxMs: 10, showRoutine };
  return { ...kafkaLoad([1, 2, 3]).config, replicaLagTimeMaxMs: 5_000, kafka: settings };
}

function trackOf(commands: readonly Command[], config = busyConfig()): TrackHandle {
  const track = openTrackOf(kafka, config);
  for (const command of commands) track.perform(command);
  return track;
}

const eventsOf = (track: TrackHandle) =>
  track.frames({ from: 0, to: track.frameCount }).map(({ event }) => event);

const PAUSE: Command = { type: 'pause', node: 3 };
const PRODUCE: Command = { type: 'produce', acks: 'all', values: ['a'] };
const CLOCKS: readonly Command[] = [
  { type: 'advanceClock', ms: 8_000 },
  { type: 'advanceClock', ms: 8_000, stopAfter: 1 },
  { type: 'runUntil', until: { kind: 'settled' }, limitMs: 60_000 },
  { type: 'runUntil', until: { kind: 'isrChange' }, limitMs: 60_000 },
  { type: 'runUntil', until: { kind: 'leaderChange' }, limitMs: 8_000 },
  { type: 'runUntil', until: { kind: 'time', atMs: 1_000_008_000 }, limitMs: 60_000 },
];

describe.each(CLOCKS)('a long %j', (clock) => {
  const commands = [PAUSE, PRODUCE, clock, PRODUCE];

  test('is split, and has the events of the whole command', () => {
    let state = kafka.create(busyConfig());
    const whole = [null, ...commands].flatMap((command, commandNumber) =>
      executeCommand(kafka, state, commandNumber, command).map((frame) => {
        ({ state } = frame);
        return frame.event;
      }),
    );
    const track = trackOf(commands);
    expect(track.isSplit(3)).toBe(true);
    expect(eventsOf(track)).toEqual(whole);
    expect(track.end.view).toEqual(kafka.view(state));
    const { work } = track;
    track.perform(PRODUCE);
    expect(track.upTo(4).work).toBe(work);
  });

  test('can be left between two slices, which leaves the track as it was', () => {
    const track = trackOf(commands.slice(0, 2));
    const { frameCount, work } = track;
    for (const passedMs of track.performing(clock)) if (passedMs > 2_000) break;
    expect(track).toMatchObject({ frameCount, work, commands: [PAUSE, PRODUCE] });
    for (const command of commands.slice(2)) track.perform(command);
    expect(eventsOf(track)).toEqual(eventsOf(trackOf(commands)));
  });

  test('predicts from any point how large the run will be after further commands', () => {
    const track = trackOf(commands.slice(0, 2));
    const later = [PRODUCE, { type: 'advanceClock', ms: 350, live: true }, clock] as const;
    const foreseen: unknown[] = [];
    for (const passedMs of track.performing(clock)) {
      if (passedMs < 2_000 || foreseen.length === 0)
        foreseen.push([...track.sizesAhead([clock, ...later])].at(-1));
    }
    for (const command of later) {
      for (const passedMs of track.performing(command))
        if (command === PRODUCE && passedMs === 0)
          foreseen.push({ ...[...track.sizesAhead(later)].at(-1), index: 3 });
    }
    const { frameCount, work } = track;
    expect(foreseen.length).toBeGreaterThan(1);
    for (const size of foreseen) expect(size).toEqual({ index: 3, frameCount, work });
  });

  test('can be branched in the middle, and the branch replays', () => {
    const track = trackOf(commands);
    const shown = track.lastFrameOf(3) - 2;
    const fork = forkAt(track, shown);
    const events = eventsOf(fork.track);
    expect(fork.frame).toBeGreaterThanOrEqual(shown);
    expect(events.slice(0, fork.frame + 1)).toEqual(eventsOf(track).slice(0, fork.frame + 1));
    expect(events).toEqual(eventsOf(trackOf(fork.track.commands)));
  });
});

test('a preview of a command with very many events ends early', () => {
  const limit = vi.spyOn(limits, 'PREVIEW_EVENTS_MAX', 'get').mockReturnValue(2_500 as never);
  onTestFinished(() => {
    limit.mockRestore();
  });
  const track = trackOf([], busyConfig(true));
  expect(track.preview(0, { type: 'advanceClock', ms: 600_000 })).toHaveLength(2_500);
});

test('a view lists both ends of a backlog and counts the rest', () => {
  const track = trackOf([PAUSE, ...Array.from({ length: 300 }, () => PRODUCE)]);
  const { messages, unlisted } = track.end.view;
  const { length } = messages.filter(({ kind }) => kind === 'Produce');
  expect(length).toBe(limits.MESSAGES_LISTED.oldest + limits.MESSAGES_LISTED.newest);
  expect(unlisted?.messages).toBe(300 - length);
  track.perform({ type: 'advanceClock', ms: 100 });
  const { view } = track.end;
  expect(view.waiters.length).toBeLessThan(300);
  expect([view.waiters[0]?.request, view.waiters.at(-1)?.request]).toEqual([2, 301]);
  expect(waiterCount(view)).toBe(300);
});
