// The rules and statuses of generated runs, compared with their events and logs.
import * as fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/config';
import { recordsBetween } from '#sim/core/log';
import { defined } from '#sim/core/testing/defined';
import type { BrokerView, ClusterView } from '#sim/core/view';
import type { Frame } from '#sim/engine/frame';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import type { Check, Rule, Term } from '#sim/engine/rule/rule';
import type { BrokerStatus } from '#sim/engine/rule/status';
import {
  deciderText,
  labelText,
  statusText,
  valueTexts,
  verdictText,
} from '#sim/engine/rule/words';
import { STATES, stepsIn } from '#sim/engine/story/step';
import { openTrackOf, type TrackHandle } from '#sim/engine/track-handle';
import { loadLanguage } from '#base/i18n/load';
import { choose, ENGLISH } from '#base/i18n/texts';
import { kafka } from '#sim/models/kafka/model';
import {
  anyOutageWalk,
  anyTopicsWalk,
  anyWalk,
  anyZoneWalk,
  walk,
} from '#sim/models/kafka/testing/walk';
import { harmfulWalk } from '#sim/models/kafka/testing/walk-losses';
import { miniKafka } from '#sim/models/minikafka/model';
import { anyRun } from '#sim/models/minikafka/testing/arbitrary';
import { replayed } from '#content/testing/replayed';
import { seeds } from '#testing/random-cases';
import { commandsWith, messOf } from '../debrief/testing/mess';
import { frameData } from './frame-data';

function played(run: { config: ClusterConfig; commands: readonly Command[] }, isMini = false) {
  const track = isMini ? openTrackOf(miniKafka, run.config) : openTrackOf(kafka, run.config);
  for (const command of run.commands) track.perform(command);
  return track;
}

const walking = (walks: ReturnType<typeof anyWalk>) => async (seed: number) => {
  const { config, wishes } = defined((await fc.sample(walks, { seed, numRuns: 1 }))[0]);
  return played({ config, commands: walk(config, wishes).commands });
};

const RUNS: Record<string, (seed: number) => TrackHandle | Promise<TrackHandle>> = {
  'one partition': walking(anyWalk(30)),
  zones: walking(anyZoneWalk(20)),
  'several partitions': walking(anyTopicsWalk(12)),
  outages: walking(anyOutageWalk(12)),
  losses: async (seed) => played(await harmfulWalk(seed)),
  'busy clients'(seed) {
    const { config, faults } = messOf(seed);
    return played({ config, commands: commandsWith(faults, 60_000) });
  },
  MiniKafka: async (seed) =>
    played(defined((await fc.sample(anyRun(60), { seed, numRuns: 1 }))[0]), true),
};

const dataAt = (track: TrackHandle, index: number) =>
  frameData(track, track.frame(index), { columns: 4 });
const brokerIn = ({ brokers }: ClusterView, id: unknown): BrokerView =>
  defined(brokers.find(({ brokerId }) => brokerId === id));
const missing = (from: readonly number[], to: readonly number[]) =>
  from.filter((id) => !to.includes(id));

function isTrue(check: Check): boolean {
  if (!('operator' in check)) return true;
  // An unknown value is below every number, and equal to nothing.
  const [left, right] = [check.left.value ?? -Infinity, check.right.value ?? -Infinity];
  const isEqual = left === right && left !== -Infinity;
  const truths = {
    '<': left < right,
    '<=': left <= right,
    '=': isEqual,
    '!=': !isEqual,
    '>=': left >= right,
    '>': left > right,
  };
  return truths[check.operator];
}

/** The value that a term must have, for those that can be read from the frame. */
function valueIn(rule: Rule, { name, broker }: Term, { before, after }: Frame): unknown {
  const { view } =
    rule.verdict.kind === 'truncates' ||
    (rule.decider === 'cluster' && rule.frame !== null && rule.positions.length === 0)
      ? before
      : after;
  if (broker === undefined) return undefined;
  const own = brokerIn(view, broker);
  const leader = brokerIn(
    view,
    typeof rule.decider === 'number' ? rule.decider : (view.partition.leader ?? broker),
  );
  const known = leader.internals?.followers.find(({ brokerId }) => brokerId === broker);
  if (name === 'known position' || name === 'LEO')
    return known ? known.logEndOffset : own.log.endOffset;
  if (name === 'ms since caught up') return view.nowMs - defined(known).lastCaughtUpMs;
  if (name === 'lag') return leader.log.endOffset - own.log.endOffset;
  if (name === 'fetch age (ms)') return view.nowMs - defined(own.lastFetchMs);
  return name === 'own leader epoch' ? own.believes?.leaderEpoch : undefined;
}

/** Whether the verdict follows from the values, and is what happened in the deciding frame. */
function agrees(rule: Rule, { event, before, after }: Frame): boolean {
  const { verdict, checks, positions, decider, settings } = rule;
  const [was, is] = [before.view.partition, after.view.partition];
  const allMet = checks.length > 0 && checks.every(({ isMet }) => isMet);
  const signs = checks.map((check) => ('operator' in check ? check.operator : check.isMet)).join();
  const least = Math.min(...positions.map(({ value }) => value ?? -1));
  const decides = () => brokerIn(after.view, decider === 'cluster' ? is.leader : decider);
  const isOfLag = settings.includes('replica.lag.time.max.ms');
  const same = (one: readonly number[], other: readonly number[]) =>
    one.length > 0 && one.join() === other.join();
  switch (verdict.kind) {
    case 'highWatermark':
      return least === verdict.offset && decides().highWatermark === least;
    case 'notRecomputed':
      return least > verdict.offset && decides().highWatermark === verdict.offset;
    case 'stays': {
      const reason = isOfLag ? '<=' : settings.includes('min.insync.replicas') && '<';
      const isHeld = positions.length > 0 ? least < verdict.offset : signs === reason;
      return isHeld && decides().highWatermark === verdict.offset;
    }
    case 'proposesRemoval':
    case 'proposesAddition': {
      const { isr, proposal } = defined(decides().internals);
      const asked = defined(proposal).isr;
      return verdict.kind === 'proposesRemoval'
        ? isOfLag && /^>(,>)*$/.test(signs) && same(verdict.brokers, missing(isr, asked))
        : /^>=(,>=)?$/.test(signs) && same(verdict.brokers, missing(asked, isr));
    }
    case 'removes':
    case 'adds': {
      const changed = verdict.kind === 'adds' ? missing(is.isr, was.isr) : missing(was.isr, is.isr);
      const follows =
        decider !== 'cluster' || (checks.length === 3 && allMet === (verdict.kind === 'adds'));
      return (
        follows && verdict.brokers.length > 0 && missing(verdict.brokers, changed).length === 0
      );
    }
    case 'qualifies':
    case 'doesNotQualify':
      return isOfLag && checks.length === 3 && allMet === (verdict.kind === 'qualifies');
    case 'assigns':
      return same(verdict.brokers, is.replicas) && !same(was.replicas, is.replicas);
    case 'elects':
      return is.leader === verdict.broker && is.leaderEpoch > was.leaderEpoch;
    case 'noLeader':
      return is.leader === null && !allMet && (rule.frame === null || signs.startsWith('false'));
    case 'keepsLeader':
      return (
        is.leader === verdict.broker &&
        signs === '<=' &&
        brokerIn(after.view, is.leader).state !== 'running'
      );
    case 'notServing':
      return (
        is.leader === verdict.broker &&
        !(decides().state === 'running' && decides().internals?.role === 'leader')
      );
    case 'deposed':
      return (
        signs === '<' &&
        is.leader !== verdict.broker &&
        brokerIn(after.view, verdict.broker).internals?.role === 'leader'
      );
    case 'stepsDown':
      return signs === '>' && decides().internals?.role !== 'leader';
    case 'halts':
      return allMet && event.type === 'LogDirWentOffline' && event.dir === 0;
    case 'truncates':
      return signs === '>' && decides().log.endOffset === verdict.offset;
    case 'restartsLog':
      return allMet && decides().logStartOffset === verdict.offset;
    case 'lost':
      return verdict.count > 0 && after.history.harms.ended.size > before.history.harms.ended.size;
    case 'copies': {
      const logs = after.view.brokers.map(({ log }) =>
        recordsBetween(log, { from: 0, to: log.endOffset }),
      );
      const copies = logs.map(
        (log) => log.filter(({ value }) => 'value' in event && value === event.value).length,
      );
      return signs === '>' && copies.includes(verdict.count);
    }
    case 'reads':
      return (
        verdict.count ===
          ('records' in event ? [event.records].flat() : 'values' in event ? event.values : [])
            .length && allMet === verdict.count > 0
      );
    case 'rejects':
      return (
        (event.type === 'LeaderDiscovered'
          ? signs === '<'
          : Object.values(event).includes(verdict.error)) &&
        (!allMet || verdict.error === 'ELECTION_NOT_NEEDED')
      );
    case 'fails':
      return 'exception' in event && event.exception === verdict.error;
    case 'acknowledges':
      return event.type.endsWith('Acknowledged') && allMet;
    // Only the stage decides this, for a request that is being checked.
    case 'accepts':
      return false;
    case 'retries':
      return event.type === 'RecordRetried' && allMet;
    case 'resetsPosition':
      return event.type === 'PositionChanged' && !allMet;
    case 'hasQuorum':
    case 'noQuorum':
      return signs === (verdict.kind === 'noQuorum' ? '<' : '>=');
    default:
      return verdict satisfies never;
  }
}

/** There are several checks for each frame, and `expect` with a ready message would take longer than the frames. */
function demand(holds: boolean, what: string, about: () => string): void {
  if (!holds) expect.fail(`It is not true that ${what}, in ${about()}`);
}

/** A replica is called available only if the partition changes at once, or waits for the periodic unclean election. */
function checkCandidates(run: TrackHandle, frame: Frame, rule: Rule, about: () => string): void {
  const { nowMs, controller, partition } = frame.after.view;
  const track = defined(eachPartition(run)[rule.partition]);
  const { view } = track.frame(run.rows.nowMs.lastIndexOf(nowMs)).after;
  const isCalledAvailable = defined(rule.checks[0]).isMet;
  if (!isCalledAvailable || controller?.uncleanLeaderElection === true) return;
  const registrations = [view.controller, controller].map((each) => JSON.stringify(each?.brokers));
  const isElected = view.partition.leaderEpoch > partition.leaderEpoch;
  demand(isElected || new Set(registrations).size > 1, 'an available replica is elected', about);
}

function checkRule(run: TrackHandle, index: number, rule: Rule): void {
  const frame = defined(eachPartition(run)[rule.partition]).frame(rule.frame ?? index);
  const about = () => `frame ${index}, ${frame.event.type}: ${JSON.stringify(rule)}`;
  demand(frame.index <= index, 'the rule is already decided', about);
  demand(rule.checks.every(isTrue), 'the comparisons hold', about);
  demand(agrees(rule, frame), 'the verdict agrees with the event', about);
  if (rule.verdict.kind === 'noLeader') checkCandidates(run, frame, rule, about);
  for (const term of [
    ...rule.positions,
    ...rule.checks.flatMap((one) => ('left' in one ? one.left : [])),
  ]) {
    const value = valueIn(rule, term, frame);
    demand(
      value === undefined || term.value === value,
      `${term.name} has the frame’s value`,
      about,
    );
  }
}

/** What the events so far say about a broker. */
interface Known {
  process: string;
  leads: boolean;
  follows: number | null;
}

function learn(known: Map<number, Known>, { event, after }: Frame): void {
  if (event.type === 'ClusterClosed') for (const own of known.values()) own.process = 'stopped';
  if (event.type === 'ClusterOpened') for (const own of known.values()) own.process = 'running';
  if (event.type === 'NodeChanged' && typeof event.node === 'number') {
    const own = defined(known.get(event.node));
    if (['crashed', 'stopped', 'paused'].includes(event.change)) own.process = event.change;
    if (['started', 'resumed'].includes(event.change)) own.process = 'running';
    if (event.change === 'started') Object.assign(own, { leads: false, follows: null });
  }
  if (event.type === 'BecameLeader')
    Object.assign(defined(known.get(event.broker)), { leads: true, follows: null });
  if (event.type === 'BecameFollower')
    Object.assign(defined(known.get(event.broker)), { leads: false, follows: event.follows });
  if (event.type === 'ReplicaDeleted')
    Object.assign(defined(known.get(event.broker)), { leads: false, follows: null });
  // The opening event names only the first partition's leader.
  const { leader } = after.view.partition;
  if (event.type === 'LeaderElected' || event.type === 'ClusterOpened')
    for (const [id, own] of known) Object.assign(own, { leads: id === leader, follows: leader });
}

function fits(status: BrokerStatus, own: Known, { after: { view } }: Frame): boolean {
  const { kind, broker: id } = status;
  const { leader, isr, replicas } = view.partition;
  const broker = brokerIn(view, id);
  const disk = broker.logDirs?.[broker.logDir ?? 0];
  if (own.process !== 'running')
    return (
      kind === own.process ||
      (kind === 'halted' && own.process === 'crashed' && broker.logDirs?.[0]?.isOffline === true)
    );
  if (kind === 'starting') return !own.leads && own.follows === null;
  if (kind === 'diskOffline') return disk?.isOffline === true;
  if (own.leads && id !== leader) return kind === 'deposed';
  if (kind === 'diskSlow') return defined(disk).delayMs > 0;
  if (kind === 'diskFull' || kind === 'diskFailed')
    return disk?.fault === (kind === 'diskFull' ? 'full' : 'failed');
  if (id === leader) return kind === (own.leads ? 'leader' : 'elected');
  if (!replicas.includes(id)) return kind === 'noReplica';
  const registered = view.controller?.brokers.find(({ brokerId }) => brokerId === id);
  const leaderLog = view.brokers.find(({ brokerId }) => brokerId === leader)?.log ?? broker.log;
  const behind = leaderLog.endOffset - broker.log.endOffset;
  switch (status.kind) {
    case 'stillFollows':
      return status.leader === own.follows && own.follows !== leader;
    case 'lags':
      return isr.includes(id) && status.ms === view.nowMs - defined(broker.lastCaughtUpMs);
    case 'idle':
      return isr.includes(id) && status.ms === view.nowMs - defined(broker.lastFetchMs);
    case 'fenced':
    case 'shuttingDown':
      return defined(registered)[status.kind];
    case 'notFetching':
      return broker.internals?.fetchFailed === true;
    case 'diverged': {
      const end = Math.min(leaderLog.endOffset, broker.log.endOffset);
      const [one, other] = [leaderLog, broker.log].map((log) =>
        JSON.stringify(recordsBetween(log, { from: 0, to: end })),
      );
      return one !== other;
    }
    case 'outsideIsr':
      return !isr.includes(id);
    case 'behind':
      return isr.includes(id) && status.count === behind;
    default:
      return kind === 'follower' && isr.includes(id) && behind <= 1;
  }
}

function checkRun(run: TrackHandle): void {
  for (const track of eachPartition(run)) {
    const known = new Map<number, Known>(
      run.rows.brokers.map((id) => [id, { process: 'running', leads: false, follows: null }]),
    );
    const truncatedTo = new Map<number, number>();
    for (let index = 0; index < run.frameCount; index += 1) {
      const frame = track.frame(index);
      const { event, after } = frame;
      learn(known, frame);
      if (event.type === 'LogTruncated') truncatedTo.set(event.broker, event.to);
      const { rule, statuses } = dataAt(track, index);
      checkRule(run, index, rule);
      const about = () =>
        `frame ${index}, ${event.type}: ${JSON.stringify([statuses, [...known]])}`;
      demand(rule.partition === (track.partition ?? 0), 'the rule is of this partition', about);
      const brokers = statuses.map(({ broker }) => broker);
      demand(brokers.join() === run.rows.brokers.join(), 'each broker has a status', about);
      for (const status of statuses) {
        const isRight =
          status.kind === 'truncates'
            ? truncatedTo.get(status.broker) === brokerIn(after.view, status.broker).log.endOffset
            : fits(status, defined(known.get(status.broker)), frame);
        demand(isRight, `the status of broker ${status.broker} is right`, about);
      }
    }
  }
  checkSteps(run);
}

/** A step in which something is decided shows that decision, and any other step still has values to show. */
function checkSteps(run: TrackHandle): void {
  for (const { from, to, keyEvents, main } of stepsIn(run.story)) {
    const { index, rule, statuses, cluster, group } = dataAt(run, to);
    checkRule(run, group?.last ?? index, rule);
    const about = `frames ${from} to ${to}: ${JSON.stringify(rule)}`;
    const isDecided = keyEvents.some(
      ({ kind, event, rejection, harm }) =>
        !['stall', ...STATES].includes(kind) &&
        ((rejection !== undefined && event.type !== 'LeaderDiscovered') ||
          harm !== undefined ||
          ['LogTruncated', 'IsrChangeProposed', 'LeaderElected'].includes(event.type) ||
          (event.type === 'PartitionChanged' &&
            event.before?.isr.join() !== event.after.isr.join())),
    );
    if (isDecided) expect(rule.frame ?? -1, about).toBeGreaterThanOrEqual(from);
    if (main.event.type === 'HighWatermarkAdvanced' && ['commit', 'advance'].includes(main.kind)) {
      const track = defined(eachPartition(run)[main.partition ?? 0]);
      expect(dataAt(track, main.frame).rule.verdict).toEqual({
        kind: 'highWatermark',
        offset: main.event.to,
      });
    }
    const isBareError = 'error' in rule.verdict;
    expect(isBareError || rule.checks.length + rule.positions.length > 0, about).toBe(true);
    for (const status of statuses) {
      if (status.kind !== 'leads') continue;
      expect(status.count).toBe(
        defined(cluster).partitions.filter(({ leader }) => leader === status.broker).length,
      );
    }
  }
}

describe.each(Object.entries(RUNS))('%s', (_, runOf) => {
  test.each(seeds(1))('the rules and statuses of seed %i agree with its events', async (seed) => {
    checkRun(await runOf(seed));
  });
});

describe('the scenarios', () => {
  afterEach(() => {
    choose(ENGLISH);
  });

  test.each(scenarios)(
    '$id has true rules, and words for them in both languages',
    async (scenario) => {
      const run = await replayed(scenario.id);
      checkRun(run);
      const frames = stepsIn(run.story).map(({ to }) => dataAt(run, to));
      const wordsOf = () =>
        frames.flatMap(({ rule }) => [
          deciderText(rule),
          ...('error' in rule.verdict ? [] : [verdictText(rule.verdict)]),
          ...rule.checks.flatMap((one) =>
            'left' in one ? [one.left, one.right].map(labelText) : labelText(one),
          ),
        ]);
      const english = wordsOf();
      for (const status of frames.flatMap(({ statuses }) => statuses))
        expect(statusText(status).split(' ').length).toBeLessThanOrEqual(3);
      choose(await loadLanguage('zh'));
      const untranslated = wordsOf().filter((text, at) => text === english[at]);
      expect(
        untranslated.filter(
          (text) => !/^(leader|broker|(leader|partition|producer) epoch|ms)$/.test(text),
        ),
      ).toEqual([]);
    },
  );
});

test('a follower’s lag grows on the rule card until the leader proposes to remove the follower', async () => {
  const track = (await replayed('leader-and-followers')).upTo(0);
  track.perform({ type: 'configureProducer', client: 'producer', config: {}, intervalMs: 2_000 });
  track.perform({ type: 'advanceClock', ms: 3_000 });
  track.perform({ type: 'disconnect', node: 3, peer: 1 });
  const from = track.frameCount;
  track.perform({ type: 'advanceClock', ms: 60_000 });
  const proposedAt = track.rows.kinds.indexOf('IsrChangeProposed');
  const lags = Array.from({ length: proposedAt - from }, (_, at) => dataAt(track, from + at).rule)
    .flatMap(({ checks }) => checks)
    .flatMap((check) =>
      'left' in check && check.left.broker === 3 ? (check.left.value ?? []) : [],
    );
  expect(new Set(lags).size).toBeGreaterThan(3);
  expect(lags).toEqual(lags.toSorted((one, other) => one - other));

  const { rule, statuses } = dataAt(track, proposedAt);
  expect([deciderText(rule), verdictText(rule.verdict), ...rule.settings]).toEqual([
    'The leader proposes',
    'Remove broker 3 from the ISR',
    'replica.lag.time.max.ms',
  ]);
  expect(statuses.map(({ kind }) => kind)).toEqual(['leader', 'follower', 'lags']);
});

test('rounding never makes a lag that is over its limit read as equal to it', () => {
  const ms = (value: number): Term => ({ name: '', value, unit: 'ms' });
  const over = (lag: number) =>
    valueTexts({ left: ms(lag), operator: '>', right: ms(10_000), isMet: true });
  expect(over(10_240)).toEqual(['10.2 s', '10 s']);
  expect(over(10_002)).toEqual(['10.002 s', '10 s']);
});
