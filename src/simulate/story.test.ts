// The story of random runs, compared with their frames.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Command } from '#core/command';
import type { ClusterConfig } from '#core/config';
import { isOfRecords } from '#core/harms';
import { recordsBetween } from '#core/log';
import { defined } from '#core/testing/defined';
import { slice } from '#core/vector';
import type { ClusterView } from '#core/view';
import type { Frame } from '#engine/frame';
import { endLiveAt, playLive } from '#engine/live';
import { eachPartition } from '#engine/partitions/each-partition';
import { openTrackOf, type TrackHandle } from '#engine/track-handle';
import { braces, firstSentence, quoted, wordCount } from '#i18n/words';
import { kafka } from '#models/kafka/model';
import {
  anyOutageWalk,
  anyTopicsWalk,
  anyWalk,
  anyZoneWalk,
  walk,
} from '#models/kafka/testing/walk';
import { miniKafka } from '#models/minikafka/model';
import { anyRun } from '#models/minikafka/testing/arbitrary';
import { sampled } from '#testing/sweep';
import { commandsWith, messOf } from '#worker/debrief/testing/mess';
import { simulate, type RunFile } from './index';
import { storyOf } from './story';

interface Run {
  readonly modelId: string;
  readonly config: ClusterConfig;
  readonly commands: readonly Command[];
}

function played({ modelId, config, commands }: Run): TrackHandle {
  const track = modelId === 'kafka' ? openTrackOf(kafka, config) : openTrackOf(miniKafka, config);
  for (const command of commands) track.perform(command);
  return track;
}

const walking =
  (walks: ReturnType<typeof anyWalk>) =>
  (seed: number): Run => {
    const { config, wishes } = defined(fc.sample(walks, { seed, numRuns: 1 })[0]);
    return { modelId: 'kafka', config, commands: walk(config, wishes).commands };
  };

const RUNS: Record<string, (seed: number) => Run> = {
  'one partition': walking(anyWalk(30)),
  zones: walking(anyZoneWalk(20)),
  'several partitions': walking(anyTopicsWalk(12)),
  outages: walking(anyOutageWalk(12)),
  'busy clients'(seed) {
    const { config, faults, lengthMs } = messOf(seed);
    return { modelId: 'kafka', config, commands: commandsWith(faults, lengthMs) };
  },
  MiniKafka: (seed) => ({
    modelId: 'minikafka',
    ...defined(fc.sample(anyRun(60), { seed, numRuns: 1 })[0]),
  }),
};

/** What a text must say about a frame of one partition: in detail, or in a summary of several partitions. */
function demandsOf({ event, before, after }: Frame): readonly (readonly [RegExp, RegExp])[] {
  const [was, is] = [before.view.partition, after.view.partition];
  const literal = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  const demands: [RegExp, RegExp][] = [];
  if (was.leader !== is.leader || event.type === 'LeaderElected') {
    demands.push(
      is.leader === null
        ? [/loses its leader/, /No leader can be elected/]
        : [
            new RegExp(
              `Broker ${is.leader} (is elected|becomes the) leader in epoch ${is.leaderEpoch}`,
            ),
            /A new leader is elected/,
          ],
    );
  }
  if (was.isr.join() !== is.isr.join()) {
    const isr = is.isr.length === 0 ? '(empty|\\{\\})' : literal(braces(is.isr));
    demands.push([new RegExp(`ISR(, which \\w+ to| is now| is) ${isr}`), /ISR/]);
  }
  if (event.type === 'LogTruncated')
    demands.push([new RegExp(`Broker ${event.broker}[^.]*truncat`), /truncated/]);
  const harms = slice(after.history.harms.ended, before.history.harms.ended.size);
  if (harms.some(({ kind }) => kind === 'lost')) demands.push([/(is now|are) lost/, /are lost/]);
  if ('error' in event && event.error === 'FENCED_LEADER_EPOCH')
    demands.push([/FENCED_LEADER_EPOCH/, /FENCED_LEADER_EPOCH/]);
  return demands;
}

function checkCoverage(run: TrackHandle): number {
  const story = storyOf(run);
  story.forEach(({ fromFrame, toFrame }, at) => {
    expect(fromFrame).toBeGreaterThan(story[at - 1]?.toFrame ?? -1);
    expect(toFrame).toBeGreaterThanOrEqual(fromFrame);
  });
  let count = 0;
  for (const [partition, track] of eachPartition(run).entries()) {
    const name = run.partitionNames[partition];
    for (const frame of track.frames({ from: run.lastFrameOf(0) + 1, to: run.frameCount })) {
      for (const [detail, summary] of demandsOf(frame)) {
        count += 1;
        const step = story.find(
          (one) => one.fromFrame <= frame.index && frame.index <= one.toFrame,
        );
        const text = step?.text ?? `no step has frame ${frame.index}, ${frame.event.type}`;
        const isDetailed = name === undefined || text.startsWith(`${name}: `);
        expect(text).toMatch(isDetailed ? detail : summary);
        if (!isDetailed) expect(text).toMatch(new RegExp(`${name}|\\w+ partitions`));
      }
    }
  }
  return count;
}

/** Each statement of a text holds in some frame of its step. */
function checkStatements(run: TrackHandle): void {
  const written = new Set(run.commands.flatMap((one) => ('values' in one ? one.values : [])));
  const parts = storyOf(run).flatMap((step) => {
    expect(step.text.length).toBeGreaterThan(firstSentence(step.text).length);
    // A partition's name begins the sentences about that partition.
    return step.text.split(/(?<=\.) (?=\w+-\d+: )/).map((text, at) => ({ ...step, text, at }));
  });
  for (const { fromFrame, toFrame, text, at } of parts) {
    const partition = run.partitionNames.findIndex((name) => text.startsWith(`${name}: `));
    const tracks = partition === -1 ? eachPartition(run) : [run.inPartition(partition)];
    const frames = tracks.flatMap((one) => one.frames({ from: fromFrame, to: toFrame + 1 }));
    const expectTrue = (
      pattern: RegExp,
      holds: (view: ClusterView, words: string[], frame: Frame) => boolean,
    ) => {
      for (const [, ...words] of text.matchAll(pattern))
        expect(
          frames.some((frame) => holds(frame.after.view, words, frame)),
          `${pattern} in ${text}`,
        ).toBe(true);
    };
    const brokerIn = (view: ClusterView, id?: string) =>
      view.brokers.find(({ brokerId }) => `${brokerId}` === id);
    const inIsr = ({ partition: { isr } }: ClusterView, id?: string) => isr.includes(Number(id));

    expect(text).not.toMatch(/undefined|NaN|\?|\s\s/);
    if (!run.rows.brokers.includes(0)) expect(text).not.toMatch(/broker 0\b/);
    expectTrue(
      /(?:shrinks to|expands to|ISR is now) (\{.*?\})/g,
      (view, [isr]) => braces(view.partition.isr) === isr,
    );
    expectTrue(
      /Broker (\d) leaves the ISR/g,
      (view, [id], { before }) => inIsr(before.view, id) && !inIsr(view, id),
    );
    expectTrue(
      /Broker (\d) joins the ISR/g,
      (view, [id], { before }) => !inIsr(before.view, id) && inIsr(view, id),
    );
    expectTrue(/Broker (\d) is still in the ISR/g, (view, [id]) => inIsr(view, id));
    expectTrue(
      /so the high watermark has to wait/g,
      (view) => brokerIn(view, `${view.partition.leader}`)?.state === 'running',
    );
    expectTrue(/Broker (\d) is not in the ISR\./g, (view, [id]) => !inIsr(view, id));
    expectTrue(
      /(?:Broker (\d) stays the leader|broker (\d) is now the leader|The leader is broker (\d))/g,
      (view, ids) => ids.includes(`${view.partition.leader}`),
    );
    expectTrue(
      /Broker (\d) is elected leader in epoch (\d+)/g,
      ({ partition: own }, words) => words.join() === `${own.leader},${own.leaderEpoch}`,
    );
    expectTrue(
      /Broker (\d) still thinks that it leads/g,
      (view, [id]) =>
        brokerIn(view, id)?.internals?.role === 'leader' && `${view.partition.leader}` !== id,
    );
    expectTrue(
      /watermark (?:stalls at|advances to|advances again, to) (\d+)/g,
      (view, [offset]) => `${view.partition.highWatermark}` === offset,
    );
    expectTrue(
      /broker (\d) is paused/gi,
      (view, [id]) => text.includes('an earlier problem') || brokerIn(view, id)?.state === 'paused',
    );
    expectTrue(
      /broker (\d) has crashed/gi,
      (view, [id]) =>
        text.includes('an earlier problem') || brokerIn(view, id)?.state === 'crashed',
    );
    expectTrue(/no heartbeat from broker (\d)/g, (view, [id]) => {
      const registered = view.controller?.brokers.find(({ brokerId }) => `${brokerId}` === id);
      const timeoutMs = view.controller?.sessionTimeoutMs ?? 0;
      return view.nowMs - (registered?.lastContactMs ?? -Infinity) >= timeoutMs;
    });
    expectTrue(/Every replica in the ISR \{(.*?)\} now has/g, (view, [isr = '']) =>
      isr
        .split(', ')
        .every((id) => (brokerIn(view, id)?.log.endOffset ?? 0) >= view.partition.highWatermark),
    );
    expectTrue(/stalls at (\d+), so (“.*?”) is not/g, (view, [offset, record]) => {
      const log = defined(brokerIn(view, `${view.partition.leader}`)).log;
      const from = Number(offset);
      return (
        from < log.endOffset &&
        quoted(recordsBetween(log, { from, to: from + 1 }).map(({ value }) => value)) === record
      );
    });
    expectTrue(
      /Broker (\d) truncates (“.*?”) from its log/g,
      (_, [id, records], { event }) =>
        event.type === 'LogTruncated' &&
        `${event.broker}` === id &&
        quoted(event.removed.map(({ value }) => value)) === records,
    );
    expectTrue(
      /(“[^”]*”) was (?:acknowledged|counted as written), but/g,
      (_, [record], { after }) =>
        slice(after.history.harms.ended)
          .filter(isOfRecords)
          .some(({ kind, values }) => kind === 'lost' && quoted(values.slice(0, 1)) === record),
    );
    expectTrue(
      /request has epoch (\d+) and the receiver has epoch (\d+)/g,
      (view, [old, current]) =>
        Number(old) < Number(current) && Number(current) <= view.partition.leaderEpoch,
    );
    if (run.end.view.clients === undefined && !text.includes('…'))
      for (const [, value = ''] of text.matchAll(
        /(?<!consumer |producer )“(\w+)”(?! command| gets)/g,
      ))
        expect([...written], text).toContain(value);
    if (at === 0)
      expect(wordCount(firstSentence(text).replace(/\{.*?\}/g, 'set')), text).toBeLessThanOrEqual(
        partition === -1 ? 16 : 17,
      );
  }
}

/** All steps of a shorter run but its newest are those of the whole run. */
function expectPrefix(shorter: TrackHandle, whole: ReturnType<typeof storyOf>): void {
  const closed = storyOf(shorter).slice(0, -1);
  expect(closed).toEqual(whole.slice(0, closed.length));
}

const SEEDS = Array.from({ length: 120 }, (_, seed) => seed + 1);

describe.each(Object.entries(RUNS))('in random runs with %s', (_, runOf) => {
  const seeds = sampled(SEEDS, 15);

  test('each ISR change, election, truncation, loss and fenced request lies in one step that names it', () => {
    const counts = seeds.map((seed) => checkCoverage(played(runOf(seed))));
    expect(counts.reduce((sum, count) => sum + count)).toBeGreaterThan(seeds.length);
  });

  test('every broker, record and number in a text agrees with the frames', () => {
    for (const seed of seeds) checkStatements(played(runOf(seed)));
  });

  test('every prefix has the same closed steps', () => {
    for (const seed of seeds) {
      const run = runOf(seed);
      const whole = storyOf(played(run));
      const growing = played({ ...run, commands: [] });
      for (const command of run.commands) {
        growing.perform(command);
        expectPrefix(growing, whole);
      }
    }
  });
});

test('live play has the same closed steps wherever it is trimmed, and after it has gone on', () => {
  for (const seed of sampled(SEEDS, 30)) {
    const { config, faults } = messOf(seed);
    const run = { modelId: 'kafka', config, commands: faults.map(({ command }) => command) };
    const [once, trimmed] = [played(run), played(run)];
    const startMs = once.end.view.nowMs;
    const until = (ms: number) => ({ nowMs: startMs + ms, frames: Infinity });
    playLive(once, until(50_000));
    for (let ms = 3_000; ms < 50_000; ms += 3_700) {
      playLive(trimmed, until(ms + 2_500));
      endLiveAt(trimmed, { nowMs: startMs + ms });
      expectPrefix(trimmed, storyOf(once));
    }
    playLive(trimmed, until(50_000));
    expect(storyOf(trimmed)).toEqual(storyOf(once));
  }
});

describe('a step agrees with the steps around it', () => {
  const wait = (ms: number) => ({ type: 'advanceClock', ms });
  const on = (type: string, node: number | string, more = {}) => ({ type, node, ...more });
  const textsOf = (acks: string, ...commands: object[]) => {
    const producers = [{ client: 'producer', intervalMs: 2_000, config: { acks } }];
    const config = { minInsyncReplicas: 1, clients: { producers } };
    const { story } = simulate({ config, commands: [wait(5_000), ...commands] } as RunFile);
    return story.map(({ text }) => text).join('\n');
  };

  test('if the leader waits for a follower outside the ISR', () => {
    const texts = textsOf(
      '1',
      ...[on('disconnect', 1), wait(17_156), on('reconnect', 1), wait(441)],
      ...[on('disconnect', 2, { peer: 1 }), wait(8_000)],
    );
    expect(texts).toMatch(
      /stalls at 3.*waits for brokers 2 and 3.*acks=1, the leader acknowledges/,
    );
    expect(texts).toMatch(/“d” was lost, because acks=1 .* while broker 1 was disconnected/);
    expect(texts).toMatch(/stalls at 4.*about to join the ISR/);
    expect(texts).not.toContain('does not wait');
  });

  test('if the controller’s pause has outlasted every session', () => {
    const texts = textsOf(
      'all',
      on('pause', 'controller'),
      wait(20_000),
      on('resume', 'controller'),
      wait(1_000),
    );
    expect(texts).toMatch(/controller resumes.*even the sessions of healthy brokers have expired/);
    expect(texts).toContain('The cause was an earlier problem: the controller is paused.');
  });

  test('if a repair is overtaken by a fault in the same ms', () => {
    const texts = textsOf(
      'all',
      on('disconnect', 1),
      wait(3_000),
      on('reconnect', 1),
      on('crash', 1),
    );
    expect(texts).toMatch(/\nBroker 1 crashes\. Broker 1 is reconnected[^\n]*$/);
  });
});
