import { deepStrictEqual } from 'node:assert';
import { describe, expect, test, vi } from 'vitest';
import type { Command } from '#sim/core/command';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { InputError } from '#base/input/input-error';
import { openTrack } from '#sim/models/load';
import { miniKafka } from '#sim/models/minikafka/model';
import { MINIKAFKA_LOAD } from '#hosts/bench/long-run';
import { kafka } from '#sim/models/kafka/model';
import { appendCommand, createTrack, framesBetween } from './track';
import { openTrackOf, type TrackHandle } from './track-handle';

function run(commandCount: number): TrackHandle {
  const track = openTrackOf(miniKafka, MINIKAFKA_LOAD.config);
  for (let index = 0; index < commandCount; index += 1)
    track.perform(MINIKAFKA_LOAD.command(index));
  return track;
}

const allFrames = (track: TrackHandle) => track.frames({ from: 0, to: track.frameCount });

describe('a track handle', () => {
  test('gives the same frames one by one, in blocks and backwards', () => {
    const track = run(150);
    const frames = allFrames(track);
    expect(frames.map(({ index }) => index)).toEqual([...frames.keys()]);
    for (const index of [0, 1, 16, 64, 200, track.frameCount - 1].toReversed()) {
      expect(track.frame(index)).toEqual(frames[index]);
    }
    expect(() => track.frame(track.frameCount)).toThrow(RangeError);
    expect(() => track.frame(-1)).toThrow(RangeError);
    expect(track.frames({ from: -5, to: 2 })).toHaveLength(2);
  });

  test('sees the frames of a command that was just performed', () => {
    const track = run(3);
    allFrames(track);
    track.perform({ type: 'advanceClock', ms: 1 });
    expect(track.frame(track.frameCount - 1).event.type).toBe('ClockAdvanced');
  });

  test.each([0, 1, 15, 16, 17, 128, 149, 150])(
    'cut after command %i is the run that ended there',
    (commandNumber) => {
      const cut = run(150).upTo(commandNumber);
      const short = run(commandNumber);
      expect(cut.rows).toEqual(short.rows);
      expect(cut.breaks).toEqual(short.breaks);
      expect(cut.end).toEqual(short.end);
      expect(cut.commands).toEqual(short.commands);
      cut.perform(MINIKAFKA_LOAD.command(commandNumber));
      short.perform(MINIKAFKA_LOAD.command(commandNumber));
      // Node compares this many frames many times as fast as `toEqual` does.
      deepStrictEqual(allFrames(cut), allFrames(short));
    },
  );

  test('cut does not change the run that it was cut from', () => {
    const track = run(10);
    const before = allFrames(track);
    track.upTo(5).perform({ type: 'promote', broker: 2 });
    expect(allFrames(track)).toEqual(before);
    expect(track.commands).toHaveLength(10);
  });

  test.each([5, 16, 17, 40])(
    'a branch at command %i gets no frame of the other future',
    (commandNumber) => {
      const track = run(40);
      allFrames(track);
      const [branch, fresh] = [track.upTo(commandNumber), run(commandNumber)];
      for (const each of [branch, fresh]) each.perform({ type: 'advanceClock', ms: 7 });
      expect(allFrames(branch)).toEqual(allFrames(fresh));
    },
  );

  test('shows what a command would do without doing it', () => {
    const track = run(5);
    const count = track.frameCount;
    const promote: Command = { type: 'promote', broker: 2 };
    const preview = track.preview(2, promote).map(({ event }) => event);
    expect(track.frameCount).toBe(count);
    const branch = track.upTo(2);
    const from = branch.frameCount;
    branch.perform(promote);
    expect(branch.frames({ from, to: Infinity }).map(({ event }) => event)).toEqual(preview);
  });

  test('stays as it was when the model breaks its own shape', () => {
    let isBroken = false;
    const track = openTrackOf(
      {
        ...miniKafka,
        assertWellFormed: () => {
          if (isBroken) throw new Error('HW 3 > LEO 2');
        },
      },
      MINIKAFKA_LOAD.config,
    );
    track.perform(MINIKAFKA_LOAD.command(0));
    const before = structuredClone(allFrames(track));
    isBroken = true;
    expect(() => {
      track.perform(MINIKAFKA_LOAD.command(1));
    }).toThrow('HW 3 > LEO 2');
    expect(allFrames(track)).toEqual(before);
    expect(track.commands).toHaveLength(1);
    isBroken = false;
    track.perform(MINIKAFKA_LOAD.command(1));
    expect(track.commandNumberOf(track.frameCount - 1)).toBe(2);
  });

  test('keeps what travelled in a block, and follows a last block that grows', async () => {
    const brokers = [1, 2, 3];
    const config = { ...MINIKAFKA_LOAD.config, brokers, kafka: kafkaDefaults(brokers) };
    const track = await openTrack('kafka', config);
    track.perform({ type: 'advanceClock', ms: 2_000 });
    const all = { from: 0, to: Infinity };
    const first = track.traffic(all).travels;
    expect(first.length).toBeGreaterThan(10);
    // The same objects: nothing was made again.
    expect(track.traffic(all).travels.every((travel, at) => travel === first[at])).toBe(true);
    track.perform({ type: 'advanceClock', ms: 2_000 });
    const grown = track.traffic(all).travels;
    expect(grown.length).toBeGreaterThan(first.length);
    expect(grown.slice(0, first.length)).toEqual(first);
  });

  describe('with commands that run until the cluster has settled', () => {
    const brokers = [1, 2, 3];
    const config = { ...MINIKAFKA_LOAD.config, brokers, kafka: kafkaDefaults(brokers) };
    const settle: Command = { type: 'runUntil', until: { kind: 'settled' }, limitMs: 120_000 };
    const crash = (node: number): Command => ({ type: 'crash', node });

    function replayed(commands: readonly Command[]) {
      const track = createTrack(kafka, config);
      for (const command of commands) appendCommand(track, kafka, command);
      return framesBetween(track, kafka, { from: 0, to: Infinity });
    }

    test('gives the frames of a replay without running those commands again', () => {
      const decide = vi.fn(kafka.decide.bind(kafka));
      const track = openTrackOf({ ...kafka, decide }, config);
      for (const command of [crash(1), settle, crash(2), settle]) track.perform(command);
      decide.mockClear();
      expect(allFrames(track)).toMatchObject(replayed(track.commands));
      expect(decide.mock.calls.map(([, command]) => command)).toEqual([crash(1)]);
      expect(() => track.frame(track.frameCount)).toThrow(RangeError);
    });

    test('gives a branch and a replaced command their own frames', () => {
      const track = openTrackOf(kafka, config);
      for (const command of [crash(1), settle]) track.perform(command);
      const branch = track.upTo(1);
      branch.perform(crash(2));
      expect(allFrames(branch)).toMatchObject(replayed(branch.commands));
      track.perform({ type: 'runUntil', until: { kind: 'isrChange' }, limitMs: 300_000 });
      expect(track.isSplit(3)).toBe(true);
      track.replaceClock({ type: 'advanceClock', ms: 1_000 });
      expect(allFrames(track)).toMatchObject(replayed(track.commands));
    });
  });

  test('is refused for an unknown model and for a configuration that the model refuses', async () => {
    await expect(openTrack('raft', MINIKAFKA_LOAD.config)).rejects.toThrow(InputError);
    expect(() => openTrackOf(miniKafka, { ...MINIKAFKA_LOAD.config, brokers: [1, 1] })).toThrow(
      'brokers[1]: 1 is listed twice',
    );
  });
});
