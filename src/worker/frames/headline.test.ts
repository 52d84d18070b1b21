import fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Command } from '#core/command';
import type { ClusterConfig } from '#core/config';
import { defined } from '#core/testing/defined';
import { IMPORTANCE } from '#engine/importance';
import { showsWholeCluster } from '#engine/playback/resting-flights';
import { openTrackOf, type TrackHandle } from '#engine/track-handle';
import { kafka } from '#models/kafka/model';
import { crash, produce, wait } from '#models/kafka/testing/commands';
import { configOf } from '#models/kafka/testing/options';
import { anyTopicsWalk, anyWalk, anyZoneWalk, walk } from '#models/kafka/testing/walk';
import { miniKafka } from '#models/minikafka/model';
import { sampled } from '#testing/sweep';
import { explainStateResponse } from '../investigate';
import { clusterStateAt } from './cluster-state';
import { frameData } from './frame-data';
import { headlineAt } from './headline';
import { scriptOf } from './subject/script';

const ONLY_TIME = /^([\d.,]+ \w+ )+pass(es)?\.|^The clock stays/;

function trackOf(
  config: ClusterConfig,
  commands: readonly Command[],
  modelId = 'kafka',
): TrackHandle {
  const track = modelId === 'kafka' ? openTrackOf(kafka, config) : openTrackOf(miniKafka, config);
  for (const command of commands) track.perform(command);
  return track;
}

function checkHeadlines(track: TrackHandle): void {
  track.stepStarts.forEach((from, step) => {
    const last = track.lastFrameOf(step);
    const { text, frame } = defined(headlineAt(track, last) ?? undefined);
    const { importances } = track.rows;
    expect(text).not.toMatch(ONLY_TIME);
    expect(importances[frame?.index ?? -1] ?? IMPORTANCE.idle).toBe(
      Math.max(...importances.slice(from, last + 1)),
    );
    expect(frameData(track, track.frame(last), { columns: 4 }).sentence).not.toMatch(ONLY_TIME);
    if (showsWholeCluster(track)) return;
    const { isr, leader } = track.frame(last).after.view.partition;
    for (const caption of [text, headlineAt(track, last, 0)?.text ?? '']) {
      const [, members = isr.join(', ')] = /ISR is (?:now )?\{([^}]*)\}/.exec(caption) ?? [];
      expect(members, caption).toBe(isr.join(', '));
      const [, named = leader] =
        /Broker (\d)[^.]* (?:becomes the|is elected) leader/.exec(caption) ?? [];
      expect(`${named}`, caption).toBe(`${leader}`);
    }
  });
}

const SEEDS = sampled(
  Array.from({ length: 60 }, (_, seed) => seed),
  20,
);

test.each([
  ['one partition', anyWalk(12)],
  ['zones', anyZoneWalk(12)],
  ['several partitions', anyTopicsWalk(8)],
])(
  'in random runs with %s, a headline tells the most important event, agrees with the picture, and never says only that time passes',
  (_, walks) => {
    for (const seed of SEEDS) {
      const { config, wishes } = defined(fc.sample(walks, { seed, numRuns: 1 })[0]);
      const track = trackOf(config, walk(config, wishes).commands);
      checkHeadlines(track);
      if (track.partitionNames.length > 0) checkHeadlines(track.inPartition(1));
    }
  },
);

test('the same holds in MiniKafka', () => {
  const own = scenarios.filter(({ modelId }) => modelId === 'minikafka');
  for (const { config, steps, modelId } of sampled(own, 4))
    checkHeadlines(
      trackOf(
        config,
        steps.map(({ command }) => command),
        modelId,
      ),
    );
});

const SLOW_DISK: Command = { type: 'slowLogDir', broker: 3, dir: 0, delayMs: 60_000 };

test.each<[Command[], RegExp]>([
  [[crash(1)], /^Broker 1 crashes/],
  [[produce('1', 'a'), wait(100), { type: 'crash', node: 1, keep: 0 }], /^Broker 1 crashes/],
  [
    [{ type: 'setLink', from: 3, to: 1, state: 'open', delayMs: 5_000 }, wait(1), wait(0)],
    /A network fault is in effect/,
  ],
  [[crash(1), wait(11_000)], /^Broker 2, [^.]* becomes the leader/],
  [
    [wait(1_000)],
    /^Broker 1 leads, and every replica is in the ISR\. Nothing has changed for 1 s\.$/,
  ],
  [
    [crash(1), wait(2_000), wait(1_000)],
    /^Broker 1 is down, but it is still the registered leader\. Nothing/,
  ],
  [[crash(3), wait(2_000), wait(0)], /^Broker 3 is down, but still in the ISR\.$/],
  [
    [crash(3), { type: 'pause', node: 2 }, wait(2_000), wait(0)],
    /^Broker 2 is paused, but still in the ISR\. Broker 3 is down\.$/,
  ],
  [
    [crash(3), wait(12_000), wait(1_000)],
    /^Broker 1 leads, and broker 3 is out of the ISR\. Broker 3 is down/,
  ],
  [
    [crash(2), crash(3), wait(12_000), wait(1_000)],
    /^The ISR \{1\} is smaller than min.insync.replicas/,
  ],
  [[crash(1), crash(2), crash(3), wait(12_000), wait(1_000)], /^The partition has no leader/],
  [[SLOW_DISK, produce('1', 'a'), wait(2_000), wait(1_000)], /^Broker 3 is not keeping up/],
])('after %j, the headline matches %s', (commands, expected) => {
  const track = trackOf(configOf({ minIsr: 2 }), [wait(1_000), ...commands]);
  expect(headlineAt(track, track.frameCount - 1)?.text).toMatch(expected);
});

test('a headline leaves out an ISR that has changed again', () => {
  const commands: Command[] = [crash(1), wait(11_000), { type: 'start', node: 1 }, wait(9_000)];
  const track = trackOf(configOf({ minIsr: 2 }), commands);
  expect(headlineAt(track, track.lastFrameOf(2), 0)?.text).toContain('The ISR is now {2, 3}');
  expect(headlineAt(track, track.frameCount - 1, 0)?.text).toMatch(
    /^Broker 2, [^.]* becomes the leader in epoch 1\. Broker 2 leads, and every replica is in the ISR\.$/,
  );
});

test('the state of a cluster names the partitions without writes', () => {
  const lesson = defined(scenarios.find(({ id }) => id === 'one-crash-many-partitions'));
  const track = trackOf(
    lesson.config,
    lesson.steps.map(({ command }) => command),
  );
  expect(clusterStateAt(track, 30).text).toMatch(
    /No write is succeeding in orders-0( and orders-1)?\./,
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
    return headlineAt(track, track.frameCount - 1)?.text;
  };
  expect(captionAfter(true)).toContain('Messages wait');
  expect(captionAfter(false)).not.toContain('Messages wait');
});
