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
import { frameData } from '#analysis/frames/frame-data';
import type { FrameData } from '#analysis/reports/index';
import { motionOf, type Motion } from './motion';
import { framesOf as framesOfScenario } from './stage/testing/frames';
import { phasesOf, type Played } from './testing/phases';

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
