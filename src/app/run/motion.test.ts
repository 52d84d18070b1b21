import { describe, expect, test } from 'vitest';
import type { Command } from '../../core/command';
import type { ClusterConfig } from '../../core/model';
import { defined } from '../../core/testing/defined';
import type { Phase } from '../../engine/playback/transition';
import type { TrackHandle } from '../../engine/track-handle';
import { scenarios } from '../../content/catalogue';
import { modelOf } from '../../models';
import { settingsOf } from '../../models/kafka/defaults';
import { openTrack } from '../../models/load';
import { sampled } from '../../testing/sweep';
import { frameData } from '../../worker/frames/frame-data';
import type { FrameData } from '../../worker/protocol';
import { countdownMs, hasCountdown } from '../drawing/stage/layout/countdown';
import { motionOf, type Flight, type Motion } from './motion';

// Every duration in this file is playing time that the mapping computes. Nothing is measured with a clock.

async function trackOf(modelId: string, config: ClusterConfig, commands: readonly Command[]) {
  const track = await openTrack(modelId, config);
  for (const command of commands) track.perform(command);
  return track;
}

function framesOf(track: TrackHandle): readonly FrameData[] {
  return track
    .frames({ from: 0, to: track.frameCount })
    .map((frame) => frameData(track, frame, { columns: 8 }));
}

const KAFKA = modelOf('kafka').defaultConfig;
const PRODUCE: Command = { type: 'produce', acks: 'all', values: ['a'] };
const wait = (ms: number): Command => ({ type: 'advanceClock', ms });

async function kafka(commands: readonly Command[], settings = {}): Promise<readonly FrameData[]> {
  const config = { ...KAFKA, kafka: { ...settingsOf(KAFKA), ...settings } };
  return framesOf(await trackOf('kafka', config, commands));
}

async function miniKafka(commands: readonly Command[]): Promise<readonly FrameData[]> {
  const config = { ...modelOf('minikafka').defaultConfig, brokers: [1, 2, 3] };
  return framesOf(await trackOf('minikafka', config, commands));
}

const at = (frame: FrameData, progress: number): Motion =>
  motionOf({ before: null, frame, progress });
const atEnd = (frames: readonly FrameData[]): readonly Flight[] =>
  frames.slice(-1).flatMap(({ transition }) => transition.flights);
const phasesOf = (frames: readonly FrameData[]): readonly Phase[] =>
  frames.flatMap(({ transition }) => transition.phases);
const sumOf = (phases: readonly Phase[]): number =>
  phases.reduce((sum, { durationMs }) => sum + durationMs, 0);
const nameOf = ({ message }: Flight): string => `${message.kind} ${message.from}>${message.to}`;
const travelling = ({ flights }: Phase) =>
  flights.filter((leg) => leg.endProgress !== leg.progress);

/** What travels in each phase in which something does. */
function wavesOf(frames: readonly FrameData[]): readonly string[] {
  return phasesOf(frames)
    .map((phase) => travelling(phase).map(nameOf).join(', '))
    .filter((wave) => wave !== '');
}

describe("one record's journey", () => {
  test.each([
    {
      model: 'Kafka',
      run: () => kafka([PRODUCE, wait(10)]),
      between: ['FetchReply 1>2, FetchReply 1>3', 'Fetch 2>1, Fetch 3>1'],
    },
    {
      model: 'MiniKafka',
      run: () => miniKafka([PRODUCE, { type: 'fetchFollowers' }]),
      between: ['Fetch 2>1, Fetch 3>1', 'FetchReply 1>2, FetchReply 1>3'],
    },
  ])('takes about four seconds in $model, with both followers at once', async (given) => {
    const frames = await given.run();
    const acknowledged = frames.findIndex(({ event }) => event.type === 'ProduceAcknowledged');
    const journey = frames.slice(0, acknowledged + 1);
    expect(wavesOf(journey)).toEqual([
      'Produce client>1',
      ...given.between,
      'ProduceReply 1>client',
    ]);
    expect(sumOf(phasesOf(journey))).toBeGreaterThan(3_500);
    expect(sumOf(phasesOf(journey))).toBeLessThan(4_500);
  });

  test('ends at a consumer, whose response carries the record', async () => {
    const read: Command = { type: 'read', offset: 0, max: 10 };
    const runs = [
      await kafka([PRODUCE, wait(10), read, wait(10)]),
      await miniKafka([PRODUCE, { type: 'fetchFollowers' }, read]),
    ];
    for (const frames of runs) {
      expect(phasesOf(frames).flatMap(travelling).at(-1)?.message).toMatchObject({
        kind: 'ClientReply',
        records: [{ value: 'a', offset: 0, leaderEpoch: 0 }],
      });
    }
  });

  test('is seen in full on links without a delay', async () => {
    const frames = await kafka([
      { type: 'setLink', from: 1, to: 2, state: 'open', delayMs: 0 },
      { type: 'setLink', from: 2, to: 1, state: 'open', delayMs: 0 },
      PRODUCE,
      wait(10),
    ]);
    expect(wavesOf(frames).slice(0, 3)).toEqual([
      'Produce client>1',
      'FetchReply 1>2',
      'Fetch 2>1',
    ]);
  });
});

describe('background traffic', () => {
  test('is not shown, and an idle minute is fast-forwarded in under two seconds', async () => {
    const phases = phasesOf(await kafka([wait(60_000)]));
    expect(phases.flatMap(({ flights }) => flights)).toEqual([]);
    expect(new Set(phases.map(({ pace }) => pace))).toEqual(new Set(['fast-forward']));
    expect(sumOf(phases)).toBeLessThan(2_000);
  });

  test('travels if the run shows it as frames', async () => {
    const waves = wavesOf(await kafka([wait(2_500)], { showRoutine: true })).join();
    expect(waves).toContain('Heartbeat 1>controller');
    expect(waves).toContain('Fetch 2>1');
  });

  test('a wait and a flight between the same two frames each have their own pace', async () => {
    const frames = await kafka([PRODUCE, wait(1_000)]);
    const frame = frames.find(({ event }) => event.type === 'FollowerHighWatermarkMoved');
    const [waiting, flying] = frame?.transition.phases ?? [];
    expect(waiting).toMatchObject({ pace: 'fast-forward', flights: [] });
    expect(flying).toMatchObject({ pace: 'slow-motion', toMs: (flying?.fromMs ?? 0) + 2 });
    expect(flying?.durationMs).toBeGreaterThan(waiting?.durationMs ?? Infinity);
  });
});

describe('a message that is held up', () => {
  const link = (state: 'open' | 'held' | 'cut'): Command => ({
    type: 'setLink',
    from: 1,
    to: 2,
    state,
  });
  const response = (flights: readonly Flight[]) =>
    flights.find((flight) => nameOf(flight) === 'FetchReply 1>2');

  test('stops midway on a held link, and goes on when that opens', async () => {
    const held = [link('held'), PRODUCE, wait(100)];
    expect(response(atEnd(await kafka(held)))).toMatchObject({ progress: 0.5, held: true });
    const opened = await kafka([...held, link('open')]);
    expect(response(phasesOf(opened).at(-1)?.flights ?? [])).toMatchObject({
      progress: 0.5,
      endProgress: 1,
      held: false,
    });
  });

  test('waits half-way to a paused broker', async () => {
    const frames = await kafka([{ type: 'pause', node: 2 }, PRODUCE, wait(100)]);
    expect(response(atEnd(frames))).toMatchObject({ progress: 0.5, held: true });
  });

  test('is lost midway on a disconnected link', async () => {
    const frames = await kafka([link('cut'), PRODUCE, wait(100)]);
    expect(response(phasesOf(frames).flatMap(travelling))).toMatchObject({
      progress: 0,
      endProgress: 0.5,
      lost: true,
    });
    expect(response(atEnd(frames))).toBeUndefined();
  });
});

describe('a rejection names the request, its epoch and the error', () => {
  const rejectionsIn = (frames: readonly FrameData[]) =>
    frames.flatMap(({ transition }) => transition.flights.map(({ rejection }) => rejection));
  const error = 'FENCED_LEADER_EPOCH';

  test("of a deposed leader's AlterPartition", async () => {
    const links = (peer: number | 'controller', state: 'open' | 'held' | 'cut'): Command[] => [
      { type: 'setLink', from: 1, to: peer, state },
      { type: 'setLink', from: peer, to: 1, state },
    ];
    const frames = await kafka([
      ...links(2, 'cut'),
      ...links(3, 'cut'),
      ...links('controller', 'held'),
      { type: 'produce', acks: '1', values: ['x'], broker: 1 },
      wait(50_000),
      ...links('controller', 'open'),
      wait(200),
    ]);
    const rejection = { request: 'AlterPartition', leaderEpoch: 0, error };
    expect(rejectionsIn(frames)).toContainEqual(rejection);
  });

  test("of a follower's fetch", async () => {
    expect(rejectionsIn(await framesOfScenario('last-replica-standing'))).toContainEqual({
      request: 'Fetch',
      leaderEpoch: 0,
      error,
    });
  });

  test('of a produce request to MiniKafka', async () => {
    const rejection = { request: 'Produce', leaderEpoch: 0, error };
    expect(rejectionsIn(await framesOfScenario('shrink-recover-fence'))).toContainEqual(rejection);
  });
});

async function framesOfScenario(scenarioId: string): Promise<readonly FrameData[]> {
  const { modelId, config, steps } = defined(scenarios.find(({ id }) => id === scenarioId));
  const commands = steps.map(({ command }) => command);
  return framesOf(await trackOf(modelId, config, commands));
}

let runs: Promise<readonly { id: string; frames: readonly FrameData[] }[]> | undefined;

function everyScenario() {
  runs ??= Promise.all(
    sampled(scenarios, 12, 7).map(async ({ id }) => ({ id, frames: await framesOfScenario(id) })),
  );
  return runs;
}

/** What the stage slides when it changes: the ISR, the high watermarks and the pins. A crash simply appears. */
function slidingParts({ view }: FrameData): string {
  const brokers = view.brokers.map(({ highWatermark, internals, log }) => [
    highWatermark,
    internals?.followers.map(({ logEndOffset }) => logEndOffset) ?? log.endOffset,
  ]);
  return JSON.stringify([view.partition.isr, brokers]);
}

/** A run's playing time, and the parts of it in which something moves, or else the stage shows a countdown. */
function playingTimeOf(frames: readonly FrameData[]) {
  const time = { total: 0, moving: 0, counting: 0 };
  for (const [index, frame] of frames.entries()) {
    const before = frames[index - 1];
    if (before === undefined) continue;
    const slides =
      frame.event.type === 'LogTruncated' || slidingParts(before) !== slidingParts(frame);
    let playedMs = 0;
    for (const phase of frame.transition.phases) {
      const progress = (playedMs + phase.durationMs / 2) / frame.transition.durationMs;
      const moment = { before, frame, progress };
      const motion = motionOf(moment);
      if (travelling(phase).length > 0 || (slides && motion.change > 0)) {
        time.moving += phase.durationMs;
      } else if (
        motion.change === 0 &&
        hasCountdown(moment.before, moment.frame) &&
        countdownMs(moment.before, moment.frame, motion.nowMs) !== null
      )
        time.counting += phase.durationMs;
      playedMs += phase.durationMs;
    }
    time.total += playedMs;
  }
  return time;
}

describe('in every scenario', () => {
  /** The ids of the scenarios, with whatever `check` finds wrong in them. */
  async function faultsOf(check: (frames: readonly FrameData[]) => readonly string[]) {
    const all = await everyScenario();
    return all.flatMap(({ id, frames }) => check(frames).map((fault) => `${id}: ${fault}`));
  }

  test('something moves or counts down for at least 70 % of the playing time', async () => {
    const faults = await faultsOf((frames) => {
      const { total, moving, counting } = playingTimeOf(frames);
      return moving + counting >= 0.7 * total ? [] : [String((moving + counting) / total)];
    });
    expect(faults).toEqual([]);
  });

  test('over all of them, that holds without the countdowns @full', async () => {
    const times = (await everyScenario()).map(({ frames }) => playingTimeOf(frames));
    const sum = (key: 'total' | 'moving'): number => times.reduce((ms, one) => ms + one[key], 0);
    expect(sum('moving') / sum('total')).toBeGreaterThan(0.7);
  });

  test('a rejection that arrives has been on screen for at least 1.5 s', async () => {
    const faults = await faultsOf((frames) => {
      const shownMs = new Map<number, number>();
      const arrived = new Set<number>();
      for (const { flights, durationMs } of phasesOf(frames)) {
        for (const { message, rejection, endProgress } of flights) {
          if (rejection === null) continue;
          shownMs.set(message.id, (shownMs.get(message.id) ?? 0) + durationMs);
          if (endProgress === 1) arrived.add(message.id);
        }
      }
      return [...arrived].filter((id) => (shownMs.get(id) ?? 0) < 1_500).map(String);
    });
    expect(faults).toEqual([]);
  });

  test('the clock runs from frame to frame without a jump, and the state changes last', async () => {
    const faults = await faultsOf((frames) =>
      frames.slice(1).flatMap((frame, before) => {
        const motions = [0, 0.1, 0.3, 0.5, 0.7, 0.9, 0.999, 1].map((share) => at(frame, share));
        const isSound =
          motions[0]?.nowMs === frames[before]?.view.nowMs &&
          motions[0]?.change === 0 &&
          motions.every(
            ({ nowMs, change }, place) =>
              nowMs >= (motions[place - 1]?.nowMs ?? 0) &&
              change >= (motions[place - 1]?.change ?? 0) &&
              (change === 0 || nowMs === frame.view.nowMs),
          );
        return isSound ? [] : [`frame ${frame.index}`];
      }),
    );
    expect(faults).toEqual([]);
  });

  test('a message is drawn once, and does not jump between phases or across a frame', async () => {
    const faults = await faultsOf((frames) => {
      const found: string[] = [];
      const places = new Map<number, number>();
      for (const { index, transition } of frames) {
        const rest = transition.flights.map((one) => ({ ...one, endProgress: one.progress }));
        for (const legs of [...transition.phases.map(({ flights }) => flights), rest]) {
          const ids = new Set(legs.map(({ message }) => message.id));
          if (ids.size < legs.length) found.push(`twice at frame ${index}`);
          for (const leg of legs) {
            const jump = Math.abs(leg.progress - (places.get(leg.message.id) ?? leg.progress));
            if (jump > 1e-6) found.push(`${nameOf(leg)} at frame ${index}`);
            places.set(leg.message.id, leg.endProgress);
          }
        }
      }
      return found;
    });
    expect(faults).toEqual([]);
  });

  test('a fetch that reports a new offset is seen to arrive', async () => {
    const faults = await faultsOf((frames) =>
      frames.flatMap(({ index, event }) => {
        if (event.type !== 'FollowerProgressed') return [];
        const isSeen = phasesOf(frames.slice(0, index + 1))
          .flatMap(travelling)
          .some(({ message, endProgress }) => {
            const part = message.parts?.find(({ partition }) => partition === event.partition);
            const { summary } = part ?? message;
            return (
              summary.says === 'fetchFrom' &&
              summary.offset === event.to &&
              message.from === event.follower &&
              endProgress === 1
            );
          });
        return isSeen ? [] : [`frame ${index}`];
      }),
    );
    expect(faults).toEqual([]);
  });
});

test.each(['slow-follower', 'frozen-leader', 'min-insync'])(
  'seeking backwards through %s shows what playing it shows',
  async (scenarioId) => {
    const scenario = scenarios.find(({ id }) => id === scenarioId);
    if (scenario === undefined) throw new Error(`no scenario ${scenarioId}`);
    const { modelId, config, steps } = scenario;
    const commands = steps.map(({ command }) => command);
    const played = framesOf(await trackOf(modelId, config, commands));
    const track = await trackOf(modelId, config, commands);
    for (const frame of played.toReversed()) {
      const sought = structuredClone(frameData(track, track.frame(frame.index), { columns: 8 }));
      expect(sought.transition).toEqual(frame.transition);
      for (const share of [1, 0.8, 0.2]) expect(at(sought, share)).toEqual(at(frame, share));
    }
  },
);

test('the clock counts from 0 at the start of a run', async () => {
  const frames = await kafka([wait(1_000)]);
  expect(frames.map((frame) => at(frame, 1))).toMatchObject([
    { elapsedMs: 0, pace: 'still' },
    { elapsedMs: 1_000, pace: 'still' },
  ]);
});
