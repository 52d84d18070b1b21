import { deepStrictEqual } from 'node:assert';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/model';
import { executeCommand } from '#sim/core/execute';
import { miniKafka } from '#sim/models/minikafka/model';
import type { MiniKafkaState } from '#sim/models/minikafka/state';
import { anyRun } from '#sim/models/minikafka/testing/arbitrary';
import { assertLogs, assertWellFormed } from '#sim/models/minikafka/well-formed';
import { caseCount } from '#testing/random-cases';
import { scriptedModel, type ScriptedFrame } from './testing/scripted';
import {
  appendCommand,
  CHECKPOINT_COMMANDS,
  createTrack,
  frameAt,
  frameCount,
  framesBetween,
  lastFrameOf,
  statesAround,
  commandNumberOf,
  trackUpTo,
  type Track,
} from './track';
import type { Frame } from './frame';

/** Longer than two checkpoints, so that frames are replayed from one. */
const LONG = 2 * CHECKPOINT_COMMANDS + 20;

function play(config: ClusterConfig, commands: readonly Command[]): Track<MiniKafkaState> {
  const track = createTrack(miniKafka, config);
  for (const command of commands) appendCommand(track, miniKafka, command);
  return track;
}

function allFrames(track: Track<MiniKafkaState>): readonly Frame[] {
  return framesBetween(track, miniKafka, { from: 0, to: frameCount(track) });
}

/** The same run made command by command, without track, checkpoint or replay. */
function framesByHand(config: ClusterConfig, commands: readonly Command[]): readonly Frame[] {
  let state = miniKafka.create(config);
  let situation = {
    view: miniKafka.view(state),
    history: miniKafka.history.start(miniKafka.view(state)),
  };
  const frames: Frame[] = [];
  for (const [commandNumber, command] of [null, ...commands].entries()) {
    for (const made of executeCommand(miniKafka, state, commandNumber, command)) {
      state = made.state;
      const view = miniKafka.view(state);
      const history = miniKafka.history.observe(
        situation.history,
        situation.view,
        made.event,
        view,
      );
      const after = { view, history };
      frames.push({
        index: frames.length,
        commandNumber,
        event: made.event,
        before: situation,
        after,
      });
      situation = after;
    }
  }
  return frames;
}

// Node compares whole tracks many times as fast as `toEqual` does.
describe('a track of any run', () => {
  it('has a well-formed state and logs without gaps after every command', async () => {
    await fc.assert(
      fc.property(anyRun(80), ({ config, commands }) => {
        const track = createTrack(miniKafka, config);
        for (const command of commands) {
          appendCommand(track, miniKafka, command);
          assertWellFormed(track.head.state);
          assertLogs(track.head.state);
        }
      }),
      { numRuns: caseCount(50) },
    );
  });

  it('shows the frames that were made, from whatever checkpoint it replays them', async () => {
    await fc.assert(
      fc.property(anyRun(LONG), ({ config, commands }) => {
        const track = play(config, commands);
        const made = framesByHand(config, commands);
        expect(frameCount(track)).toBe(made.length);
        expect(allFrames(track)).toEqual(made);
        const picks = [0, made.length >> 1, made.length - 1];
        for (const index of picks) expect(frameAt(track, miniKafka, index)).toEqual(made[index]);
      }),
      { numRuns: caseCount(10) },
    );
  });

  it('is the same when its commands are played again', async () => {
    await fc.assert(
      fc.property(anyRun(80), ({ config, commands }) => {
        const track = play(config, commands);
        deepStrictEqual(play(track.config, track.commands), track);
      }),
      { numRuns: caseCount(10) },
    );
  });

  it('is plain data: a clone goes on like the original', async () => {
    await fc.assert(
      fc.property(anyRun(LONG), fc.nat(), ({ config, commands }, cut) => {
        const at = commands.length === 0 ? 0 : cut % commands.length;
        // The generated objects may lack a prototype, which a clone would give them.
        const original = play(structuredClone(config), structuredClone(commands.slice(0, at)));
        const clone = structuredClone(original);
        for (const command of commands.slice(at)) {
          appendCommand(original, miniKafka, command);
          appendCommand(clone, miniKafka, command);
        }
        deepStrictEqual(clone, original);
        deepStrictEqual(allFrames(clone), allFrames(original));
      }),
      { numRuns: caseCount(10) },
    );
  });

  it('can be cut after any command and is then the run of the first commands', async () => {
    await fc.assert(
      fc.property(anyRun(LONG), fc.nat(), ({ config, commands }, cut) => {
        const commandNumber = cut % (commands.length + 1);
        const part = trackUpTo(play(config, commands), miniKafka, commandNumber);
        expect(part).toEqual(play(config, commands.slice(0, commandNumber)));
      }),
      { numRuns: caseCount(10) },
    );
  });

  it('assigns every frame to its command and knows the state after it', async () => {
    await fc.assert(
      fc.property(anyRun(LONG), ({ config, commands }) => {
        const track = play(config, commands);
        const made = framesByHand(config, commands);
        for (const { index, commandNumber } of made)
          expect(commandNumberOf(track, index)).toBe(commandNumber);
        for (let commandNumber = 0; commandNumber <= commands.length; commandNumber += 1) {
          expect(made.findLast((frame) => frame.commandNumber === commandNumber)?.index).toBe(
            lastFrameOf(track, commandNumber),
          );
        }
        const middle = made[made.length >> 1];
        const stateAt = (index: number) => {
          const { from, states } = statesAround(track, miniKafka, index);
          return defined(states[index - from]);
        };
        expect(miniKafka.view(stateAt(middle?.index ?? 0))).toEqual(middle?.after.view);
        expect(stateAt(made.length - 1)).toEqual(track.head.state);
      }),
      { numRuns: caseCount(10) },
    );
  });
});

describe('a track', () => {
  const config = {
    brokers: [1, 2],
    minInsyncReplicas: 1,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 10,
    replicaFetchMaxBytes: 100,
    startMs: 0,
  };

  it('has the opening as command 0', () => {
    const track = createTrack(miniKafka, config);
    expect(frameCount(track)).toBe(1);
    expect(frameAt(track, miniKafka, 0)).toMatchObject({
      commandNumber: 0,
      event: { type: 'ClusterOpened' },
    });
  });

  it('throws RangeError for a frame that it does not have', () => {
    const track = createTrack(miniKafka, config);
    expect(() => frameAt(track, miniKafka, 1)).toThrow(RangeError);
    expect(() => frameAt(track, miniKafka, -1)).toThrow(RangeError);
  });

  it('stays as it was when the model breaks its own shape', () => {
    const broken = {
      ...miniKafka,
      assertWellFormed: () => {
        throw new Error('our bug');
      },
    };
    const track = play(config, [{ type: 'refreshIsr' }]);
    const before = structuredClone(track);
    expect(() => {
      appendCommand(track, broken, { type: 'fetchFollowers' });
    }).toThrow('our bug');
    expect(track).toEqual(before);
  });
});

describe('the checkpoints of a track', () => {
  it('stand before a command when 64 frames or 16 commands were made since the last', () => {
    const picture = { logs: { 1: '' } };
    const framesOf = (frames: number) =>
      Array.from({ length: frames }, (): ScriptedFrame => [
        { type: 'ClockAdvanced', fromMs: 0, toMs: 1 },
        picture,
      ]);
    const script = [1, 62, 1, 500, 1, ...Array.from({ length: 30 }, () => 1)].map(framesOf);
    const model = scriptedModel(picture, script);
    const track = createTrack(model, {
      brokers: [1],
      minInsyncReplicas: 1,
      replicaLagMaxOffsets: 0,
      replicaLagTimeMaxMs: 1,
      replicaFetchMaxBytes: 1,
      startMs: 0,
    });
    for (let at = 1; at < script.length; at += 1)
      appendCommand(track, model, { type: 'refreshIsr' });
    expect(track.checkpoints.map((checkpoint) => checkpoint.commandNumber)).toEqual([0, 3, 4, 20]);
  });
});
