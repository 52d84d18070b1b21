import { describe, expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { requestKindOf, type Flight } from '#sim/core/flight';
import type { ClusterConfig } from '#sim/core/model';
import { defined } from '#sim/core/testing/defined';
import type { Phase } from '#sim/engine/playback/transition';
import type { TrackHandle } from '#sim/engine/track-handle';
import { scenarios } from '#content/catalogue';
import { modelOf } from '#sim/models/index';
import { settingsOf } from '#sim/models/kafka/defaults';
import { openTrack } from '#sim/models/load';
import { sampled } from '#testing/sweep';
import { frameData } from '#analysis/frames/frame-data';
import type { FrameData } from '#analysis/reports/index';
import { motionOf, shownFrame, type Motion } from './motion';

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

/** A phase, with the messages that travel in it. */
interface Played extends Phase {
  readonly travelling: readonly Flight[];
}

function phasesOf(frames: readonly FrameData[]): readonly Played[] {
  const phases = frames.flatMap(({ transition }) => transition.phases);
  return phases.map((phase, place) => {
    const former = (phases[place - 1] ?? frames[0]?.transition)?.flights ?? [];
    const travelling = phase.flights.filter(({ key, message, state, progress }) => {
      const was = former.find((each) => each.key === key);
      if (was?.state === state && (state === 'waiting' || state === 'lost')) return false;
      return progress !== (was?.message.id === message.id ? was.progress : 0);
    });
    return { ...phase, travelling };
  });
}

const sumOf = (phases: readonly Phase[]): number =>
  phases.reduce((sum, { durationMs }) => sum + durationMs, 0);
const nameOf = ({ message }: Flight): string => `${message.kind} ${message.from}>${message.to}`;
const travelling = (phase: Played) => phase.travelling;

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
  ])('takes about six seconds in $model, with both followers at once', async (given) => {
    const frames = await given.run();
    const acknowledged = frames.findIndex(({ event }) => event.type === 'ProduceAcknowledged');
    const journey = frames.slice(0, acknowledged + 1);
    expect(wavesOf(journey)).toEqual([
      'Produce client>1',
      ...given.between,
      'ProduceReply 1>client',
    ]);
    expect(sumOf(phasesOf(journey))).toBeGreaterThan(5_000);
    expect(sumOf(phasesOf(journey))).toBeLessThan(7_000);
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
  test('is one waiting fetch for each follower, and an idle minute is fast-forwarded in under two seconds', async () => {
    const phases = phasesOf(await kafka([wait(60_000)]));
    for (const { flights } of phases)
      expect(flights.map(({ state }) => state)).toEqual(['waiting', 'waiting']);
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
    const [waiting, flying] = defined(frame).transition.phases.filter(
      ({ fromMs, toMs }) => toMs > fromMs,
    );
    expect(waiting).toMatchObject({ kind: 'wait', pace: 'fast-forward' });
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
    expect(response(atEnd(await kafka(held)))).toMatchObject({ progress: 0.5, state: 'held' });
    const opened = await kafka([...held, link('open')]);
    expect(response(defined(phasesOf(opened).at(-1)).travelling)).toMatchObject({
      progress: 1,
      state: 'moving',
    });
  });

  test('waits half-way to a paused broker', async () => {
    const frames = await kafka([{ type: 'pause', node: 2 }, PRODUCE, wait(100)]);
    expect(response(atEnd(frames))).toMatchObject({ progress: 0.5, state: 'held' });
  });

  test('is lost midway on a disconnected link', async () => {
    const frames = await kafka([link('cut'), PRODUCE, wait(100)]);
    expect(response(phasesOf(frames).flatMap(travelling))).toMatchObject({
      progress: 0.5,
      state: 'lost',
    });
    expect(response(atEnd(frames))).toBeUndefined();
  });
});

describe('a rejection names the request, its epoch and the error', () => {
  const rejectionsIn = (frames: readonly FrameData[]) =>
    frames.flatMap(({ transition }) =>
      transition.flights.map(({ message, check }) => ({
        request: requestKindOf(message),
        leaderEpoch: message.requestLeaderEpoch,
        error: check?.error,
      })),
    );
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

/** What the stage slides when it changes: the ISR, the high watermarks and the bars. A crash simply appears. */
function slidingParts({ view }: FrameData): string {
  const brokers = view.brokers.map(({ highWatermark, internals, log }) => [
    highWatermark,
    internals?.followers.map(({ logEndOffset }) => logEndOffset) ?? log.endOffset,
  ]);
  return JSON.stringify([view.partition.isr, brokers]);
}

function placesOf(flights: readonly Flight[]): string {
  return flights
    .map(({ key, state, progress, check }) => JSON.stringify([key, state, progress, check]))
    .sort()
    .join();
}

/** A run's playing time, and the parts of it in which something moves, or else the stage shows a countdown. */
function playingTimeOf(frames: readonly FrameData[]) {
  const time = { total: 0, moving: 0, counting: 0 };
  for (const [index, frame] of frames.entries()) {
    const before = frames[index - 1];
    if (before === undefined) continue;
    const slides =
      frame.event.type === 'LogTruncated' || slidingParts(before) !== slidingParts(frame);
    let former = before.transition.flights;
    for (const { kind, flights, durationMs, evaluated = 0 } of frame.transition.phases) {
      const sweepsCondition = kind === 'handle' && evaluated > 0;
      if (kind === 'countdown') time.counting += durationMs;
      else if (
        placesOf(flights) !== placesOf(former) ||
        (slides && kind === 'change') ||
        sweepsCondition
      )
        time.moving += durationMs;
      time.total += durationMs;
      former = flights;
    }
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

  test('over all of them, that holds without the countdowns', async () => {
    const times = (await everyScenario()).map(({ frames }) => playingTimeOf(frames));
    const sum = (key: 'total' | 'moving'): number => times.reduce((ms, one) => ms + one[key], 0);
    expect(sum('moving') / sum('total')).toBeGreaterThan(0.7);
  });

  test('a rejection that arrives has been on screen for at least 1.5 s', async () => {
    const faults = await faultsOf((frames) => {
      const shownMs = new Map<string, number>();
      const found: string[] = [];
      let former: readonly Flight[] = [];
      for (const { index, transition } of frames)
        for (const { flights, durationMs } of transition.phases) {
          const rejected = flights.filter(({ check }) => typeof check?.error === 'string');
          for (const { key } of rejected) shownMs.set(key, (shownMs.get(key) ?? 0) + durationMs);
          for (const { key, progress } of former) {
            if (rejected.some((flight) => flight.key === key)) continue;
            if (progress === 1 && defined(shownMs.get(key)) < 1_500)
              found.push(`${key} at frame ${index}`);
            shownMs.delete(key);
          }
          former = rejected;
        }
      return found;
    });
    expect(faults).toEqual([]);
  });

  test('the clock runs from frame to frame without a jump, and the state changes last', async () => {
    const faults = await faultsOf((frames) =>
      frames.slice(1).flatMap((frame, before) => {
        const motions = [0, 0.1, 0.3, 0.5, 0.7, 0.9, 0.999, 1].map((progress) => {
          const moment = { before: defined(frames[before]), frame, progress };
          return {
            ...motionOf(moment),
            change: Number(progress > 0 && shownFrame(moment) === frame),
          };
        });
        const isSound =
          motions[0]?.nowMs === frames[before]?.view.nowMs &&
          motions.at(-1)?.change === 1 &&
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

  test('a message is drawn once, and the last phase leaves it where the frame has it', async () => {
    const faults = await faultsOf((frames) =>
      frames.slice(1).flatMap(({ index, transition: { phases, flights } }) => {
        const isDoubled = phases.some((phase) => {
          const ids = phase.flights.map(({ key, message: { id } }) => (id < 0 ? key : id));
          return new Set(ids).size < ids.length;
        });
        const jumps = placesOf(defined(phases.at(-1)).flights) !== placesOf(flights);
        return isDoubled || jumps ? [`frame ${index}`] : [];
      }),
    );
    expect(faults).toEqual([]);
  });

  test('a fetch that reports a new offset is seen to arrive', async () => {
    const faults = await faultsOf((frames) =>
      frames.flatMap(({ index, event }) => {
        if (event.type !== 'FollowerProgressed') return [];
        const isSeen = phasesOf(frames.slice(0, index + 1))
          .flatMap(travelling)
          .some(({ message, progress }) => {
            const part = message.parts?.find(({ partition }) => partition === event.partition);
            const { summary } = part ?? message;
            return (
              summary.says === 'fetchFrom' &&
              summary.offset === event.to &&
              message.from === event.follower &&
              progress === 1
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
