import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/config';
import { errorIn, type Flight } from '#sim/core/flight';
import { defined } from '#sim/core/testing/defined';
import { showsWholeCluster } from '#sim/engine/playback/resting-flights';
import { captionAt, captionOfStretch, sentenceAt } from '#sim/engine/story/caption';
import { clusterStateAt } from '#sim/engine/story/cluster-state';
import { openTrackOf, type TrackHandle } from '#sim/engine/track-handle';
import { kafka } from '#sim/models/kafka/model';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import { crash, produce, wait } from '#sim/models/kafka/testing/commands';
import { configOf } from '#sim/models/kafka/testing/options';
import { anyTopicsWalk, anyWalk, anyZoneWalk, walk } from '#sim/models/kafka/testing/walk';
import { explainStateResponse } from '#worker/investigate';
import { seeds } from '#testing/random-cases';
import { replayed } from '#content/testing/replayed';
import { frameData } from './frame-data';
import { scriptOf } from './subject/script';

const ONLY_TIME = /^([\d.,]+ \w+ )+pass(es)?\.|^The clock stays/;

function trackOf(config: ClusterConfig, commands: readonly Command[]): TrackHandle {
  const track = openTrackOf(kafka, config);
  for (const command of commands) track.perform(command);
  return track;
}

function checkHeadlines(track: TrackHandle): void {
  const script = scriptOf(null, track, 0);
  for (const frame of track.frames({ from: 0, to: track.frameCount })) {
    const { index, commandNumber, after } = frame;
    const { text, step: storyStep } = captionAt(track, index);
    expect(text).not.toMatch(ONLY_TIME);
    const { type } = track.commands[commandNumber - 1] ?? {};
    if (storyStep === undefined && (type === 'advanceClock' || type === 'runUntil'))
      expect(text).not.toBe(sentenceAt(track, index));
    expect(storyStep?.to ?? 0).toBeLessThanOrEqual(index);
    const { phases } = frameData(track, frame, { columns: 4, script }).transition;
    for (const { flights } of phases)
      expect(flights.filter(isRejected).length).toBeLessThanOrEqual(1);
    if (showsWholeCluster(track)) continue;
    const { isr, leader } = after.view.partition;
    for (const caption of [text, captionOfStretch(track, { from: 0, to: index + 1 }).text]) {
      const [, members = isr.join(', ')] = /ISR is (?:now )?\{([^}]*)\}/.exec(caption) ?? [];
      expect(members, caption).toBe(isr.join(', '));
    }
    const [, named = leader] =
      /Broker (\d) (?:is elected leader|is the leader in epoch|leads)/.exec(text) ?? [];
    expect(`${named}`, text).toBe(`${leader}`);
  }
}

function isRejected({ message, check }: Flight): boolean {
  return ![null, 'NEW_LEADER_ELECTED'].includes(errorIn(message) ?? check?.error ?? null);
}

test.each([
  ['one partition', anyWalk(12)],
  ['zones', anyZoneWalk(12)],
  ['several partitions', anyTopicsWalk(8)],
])(
  'in random runs with %s, a caption agrees with its picture and is never a routine event, and one rejection is seen at a time',
  async (_, walks) => {
    for (const seed of seeds(3)) {
      const { config, wishes } = defined((await fc.sample(walks, { seed, numRuns: 1 }))[0]);
      const track = trackOf(config, walk(config, wishes).commands);
      checkHeadlines(track);
      if (track.partitionNames.length > 0) checkHeadlines(track.inPartition(1));
    }
  },
);

test('the same holds in MiniKafka', async () => {
  for (const { id, modelId } of scenarios)
    if (modelId === 'minikafka') checkHeadlines(await replayed(id));
});

const SLOW_DISK: Command = { type: 'slowLogDir', broker: 3, dir: 0, delayMs: 60_000 };

test.each<[Command[], RegExp]>([
  [[crash(1)], /^Broker 1 crashes/],
  [
    [produce('1', 'a'), wait(100), { type: 'crash', node: 1, keep: 0 }],
    /^Broker 1 crashes.* Broker 1 loses “a” from its log/,
  ],
  [
    [{ type: 'setLink', from: 3, to: 1, state: 'open', delayMs: 5_000 }, wait(2_000), wait(0)],
    /The link between broker 3 and broker 1 is slow/,
  ],
  [
    [crash(1), wait(11_000)],
    /^Broker 2 is the leader, and broker 1 is out of the ISR\. Broker 1 is down\.$/,
  ],
  [[wait(1_000)], /^Broker 1 is the leader, and every replica is in the ISR\.$/],
  [[crash(1), wait(2_000), wait(1_000)], /^The registered leader, broker 1, is down\.$/],
  [[crash(3), wait(2_000), wait(0)], /^Broker 3 is down\. Broker 3 is still in the ISR\.$/],
  [
    [crash(3), { type: 'pause', node: 2 }, wait(2_000), wait(0)],
    /^Broker 2 is paused\. Broker 2 is still in the ISR\. Broker 3 is down\.$/,
  ],
  [
    [crash(3), wait(12_000), wait(1_000)],
    /^Broker 1 is the leader, and broker 3 is out of the ISR\. Broker 3 is down/,
  ],
  [
    [crash(2), crash(3), wait(12_000), wait(1_000)],
    /^The ISR \{1\} is smaller than min.insync.replicas/,
  ],
  [[crash(1), crash(2), crash(3), wait(12_000), wait(1_000)], /^The partition has no leader/],
  [[SLOW_DISK, produce('1', 'a'), wait(2_000), wait(2_000)], /^Broker 3 is behind the leader/],
])('after %j, the headline matches %s', (commands, expected) => {
  const track = trackOf(configOf({ minIsr: 2 }), [wait(1_000), ...commands]);
  expect(captionAt(track, track.frameCount - 1).text).toMatch(expected);
});

test('a headline leaves out an ISR that has changed again', () => {
  const commands: Command[] = [crash(1), wait(11_000), { type: 'start', node: 1 }, wait(9_000)];
  const track = trackOf(configOf({ minIsr: 2 }), commands);
  expect(captionOfStretch(track, { from: 0, to: track.lastFrameOf(2) + 1 }).text).toContain(
    'The ISR is {2, 3}',
  );
  expect(captionOfStretch(track, { from: 0, to: track.frameCount }).text).toMatch(
    /^Broker 2 is elected leader in epoch 1\.[^{]* The ISR is \{1, 2, 3\}\.$/,
  );
});

test('the state of a cluster names the partitions without writes', () => {
  const lesson = defined(scenarios.find(({ id }) => id === 'one-crash-many-partitions'));
  const track = trackOf(
    lesson.config,
    lesson.steps.map(({ command }) => command),
  );
  expect(clusterStateAt(track, 30).text).toMatch(
    /^orders-0: Writes are not being .* Broker 2 is down\. .* affects orders-1\.$/,
  );
});

test('Why explains a step in which only the lag grows by the follower’s numbers', () => {
  const lesson = defined(scenarios.find(({ id }) => id === 'follower-leaves-the-isr'));
  const track = trackOf(
    lesson.config,
    lesson.steps.map(({ command }) => command),
  );
  const script = scriptOf(lesson, track, lesson.steps.length);
  expect(frameData(track, track.frame(24), { columns: 4, script }).answer).toBeNull();
  const { answer } = explainStateResponse(track, { frame: 24 });
  expect(answer.sentence).toMatch(/Broker 3/);
  expect(answer.why.compared.map(({ right }) => right.name)).toContain('replica.lag.time.max.ms');
});

test('the caption of an outage says that messages wait, unlike that of a dropped connection', () => {
  const captionAfter = (holds: boolean) => {
    const track = trackOf(configOf({}), [{ type: 'disconnect', node: 3, peer: 1, holds }]);
    return captionAt(track, track.frameCount - 1).text;
  };
  expect(captionAfter(true)).toContain('Messages wait');
  expect(captionAfter(false)).not.toContain('Messages wait');
});

test('after an election, the caption says that the producer still waits for the old leader', () => {
  const track = trackOf(busyKafka(2_000), [wait(5_000), { type: 'pause', node: 1 }, wait(20_000)]);
  expect(captionAt(track, track.frameCount - 1).text).toBe(
    'Writes are not being acknowledged. The producer is still waiting for a response from broker 1. Broker 1 is paused.',
  );
});

test('while two brokers think that they lead, every caption between the steps says so', () => {
  const track = trackOf(busyKafka(2_000), [
    wait(5_000),
    { type: 'disconnect', node: 1 },
    wait(30_000),
  ]);
  const captions = track.rows.believerMasks.flatMap((mask, frame) =>
    mask === 0 ? [] : captionAt(track, frame),
  );
  const states = captions.filter(({ step }) => step === undefined);
  expect(states.length).toBeGreaterThan(3);
  for (const { text } of states)
    expect(text).toMatch(
      /Broker 1 is still acting as leader, although the registered leader is broker 2/,
    );
});
