/** What a whole run came to, in English. Each sentence is left out if it has nothing to report. */
import { stuckMsAt, type RecordHarm } from '#sim/core/harms';
import type { BrokerId, Ms } from '#base/ids';
import type { RecordValue } from '#sim/core/log';
import {
  recordHarmsOf,
  storedFailuresOf,
  undoneLossesOf,
  vanishedRecordsOf,
} from '#sim/core/scoreboard-of';
import { slice } from '#sim/core/vector';
import { effectiveMinIsrOf, type ProduceStatus } from '#sim/core/view';
import { eachPartition, partitionNameOf } from '#sim/engine/partitions/each-partition';
import { finalScoreboard } from '#sim/engine/partitions/totals';
import type { TrackHandle } from '#sim/engine/track-handle';
import { oneLine } from '#base/i18n/user-text';
import { brokersNamed, capitalized, inQuotes, roundedDuration, series } from '#base/i18n/words';
import { outcomesIn, recordsOf } from '#analysis/debrief/outcomes';
import { raisedValuesOf } from '#worker/runs/raised-values';
import { deviationsOf } from './deviations';

/** Records that are listed by value. */
const VALUES_MAX = 10;

const ALL_CLEAR =
  'No record was lost, duplicated or reordered, no write failed or waited longer than 1 s, and no consumer was stuck.';

export function summaryOf(run: TrackHandle) {
  const partitions = eachPartition(run);
  const { acknowledged, failed, lost, duplicated, reordered } = finalScoreboard(run);
  const deviations = deviationsOf(run);
  const isSentOnly = partitions.some(({ end }) => end.view.clients?.includesAcksZero === true);
  const facts = [
    ...counted(acknowledged, 'record', isSentOnly ? 'counted as written' : 'acknowledged'),
    ...counted(recordsIn(run, 'unanswered'), 'record', 'sent with acks=0, which gets no response'),
    ...partitions.flatMap((track) => about(track, replicaChange(track))),
  ];
  const troubles = [
    ...recordTroubles(run),
    ...partitions.flatMap((track) =>
      about(track, [
        ...waits(track),
        ...leaderlessTimes(track),
        ...passedOver(track),
        ...isrTroubles(track),
      ]),
    ),
    ...consumerJumps(run),
    ...lastingFaults(run),
    ...violations(run),
    ...raisedValuesOf(run),
    ...deviations.map(({ sentence }) => sentence),
  ];
  const isAllClear = troubles.length === 0;
  return {
    isAllClear,
    records: { acknowledged, failed, lost, duplicated, reordered },
    commands: deviations.map(({ position, kind }) => ({ position, kind })),
    // A control character from a file must not reach the terminal.
    sentences: [...facts, ...troubles, ...(isAllClear ? [ALL_CLEAR] : [])].map(oneLine),
  };
}

function about(track: TrackHandle, sentences: readonly string[]): readonly string[] {
  const name = partitionNameOf(track);
  return sentences.map((sentence) => (name === null ? sentence : `${name}: ${sentence}`));
}

function counted(count: number, noun: string, predicate: string, end = '.'): readonly string[] {
  if (count === 0) return [];
  return [`${count} ${count === 1 ? `${noun} was` : `${noun}s were`} ${predicate}${end}`];
}

function named(values: readonly RecordValue[], noun: string, predicate: string): readonly string[] {
  const names = values.slice(0, VALUES_MAX).map((one) => (one === null ? 'null' : inQuotes(one)));
  const end = values.length > VALUES_MAX ? `, starting with ${names[0]}.` : `: ${series(names)}.`;
  return counted(values.length, noun, predicate, end);
}

/** How many records the hand-made requests with this status have. */
function recordsIn(run: TrackHandle, status: ProduceStatus): number {
  return eachPartition(run)
    .flatMap(({ end }) => slice(end.history.produceRequests.promises))
    .reduce((sum, request) => sum + (request.status === status ? request.values.length : 0), 0);
}

function recordTroubles(run: TrackHandle): readonly string[] {
  const ends = eachPartition(run).map(({ end }) => end);
  const all = ends.flatMap(recordHarmsOf).sort((one, other) => one.fromMs - other.fromMs);
  const of = (kind: RecordHarm['kind']) =>
    recordsOf({ harms: all.filter((harm) => harm.kind === kind) });
  const isSentOnly = all.some(({ kind, isAcknowledged }) => kind === 'lost' && !isAcknowledged);
  const vanished = ends.flatMap(vanishedRecordsOf);
  const pending = (run.end.view.clients?.producers ?? []).reduce(
    (sum, producer) => sum + producer.pending,
    recordsIn(run, 'pending'),
  );
  return [
    ...(isSentOnly
      ? named(of('lost'), 'record', 'counted as written and then lost')
      : named(of('lost'), 'acknowledged record', 'lost')),
    ...named(vanished, 'written record', 'wiped from every broker'),
    ...(vanished.length === 0 ? [] : ['That counts as a loss once a leader takes over.']),
    ...named(
      recordsOf({ harms: ends.flatMap(undoneLossesOf) }),
      'record',
      'missing for a while, and restored by a later leader',
    ),
    ...named(of('duplicated'), 'record', 'duplicated'),
    ...named(of('reordered'), 'record', 'reordered'),
    ...named(
      of('failed'),
      'record',
      'not acknowledged, because the write failed or got no response',
    ),
    ...named(
      recordsOf({ harms: ends.flatMap(storedFailuresOf) }),
      'such record',
      'stored all the same',
    ),
    ...counted(pending, 'record', 'still without an outcome at the end'),
  ];
}

function waits(track: TrackHandle): readonly string[] {
  const { view, history } = track.end;
  const pauses = outcomesIn(track, track.partition ?? 0, 'paused');
  const pausedMs = pauses.reduce((sum, { ms }) => sum + ms, 0);
  const still = pauses.some(({ isOpen }) => isOpen) ? ', and are still waiting' : '';
  const stuckMs = stuckMsAt(history.harms, view.nowMs);
  return [
    ...(pausedMs === 0 ? [] : [`Writes waited ${roundedDuration(pausedMs)} in all${still}.`]),
    ...(stuckMs === 0 ? [] : [`A consumer was stuck for ${roundedDuration(stuckMs)} in all.`]),
    ...(view.clients?.consumers ?? []).flatMap(({ name, exception }) =>
      exception === null ? [] : `The consumer ${inQuotes(name)} stopped with ${exception}.`,
    ),
  ];
}

/** A consumer that cannot go on at its position skips records, or has read some that are gone. */
function consumerJumps(run: TrackHandle): readonly string[] {
  const sentences = run.rows.kinds.flatMap((kind, index) => {
    if (kind !== 'PositionChanged') return [];
    const { event, before, after } = run.frame(index);
    const isJump = event.type === kind && ['outOfRange', 'truncated'].includes(event.reason);
    return isJump ? `At frame ${index}: ${run.sentenceOf(event, before.view, after.view)}` : [];
  });
  return [
    ...sentences.slice(0, 1),
    ...counted(Math.max(0, sentences.length - 1), 'further position', 'reset or moved back'),
  ];
}

/** The controller goes on naming a leader that has crashed until its session expires, even if it has restarted. */
function leaderlessTimes({ rows, end }: TrackHandle): readonly string[] {
  let [offlineMs, downMs]: [Ms, Ms] = [0, 0];
  let endedEpoch = -1;
  for (const [frame, leader] of rows.leaders.entries()) {
    const ms = (rows.nowMs[frame + 1] ?? end.view.nowMs) - (rows.nowMs[frame] ?? 0);
    const epoch = rows.leaderEpochs[frame] ?? 0;
    const isIn = (masks: readonly number[]): boolean =>
      leader !== null && ((masks[frame] ?? 0) & (1 << rows.brokers.indexOf(leader))) !== 0;
    if (isIn(rows.crashedMasks) || isIn(rows.stoppedMasks)) endedEpoch = epoch;
    if (leader === null) offlineMs += ms;
    else if (epoch === endedEpoch || isIn(rows.pausedMasks)) downMs += ms;
  }
  const still = end.view.partition.leader === null ? ', and still has none' : '';
  return [
    ...(downMs === 0
      ? []
      : [`The leader was down, paused or still starting for ${roundedDuration(downMs)} in all.`]),
    ...(offlineMs === 0 && still === ''
      ? []
      : [`The partition had no leader for ${roundedDuration(offlineMs)}${still}.`]),
  ];
}

/** The replicas that a partition without a leader would have elected, had its controller heeded the topic's setting. */
function passedOver({ end: { view } }: TrackHandle): readonly string[] {
  const { controller, partition } = view;
  if (partition.leader !== null || controller?.state !== 'running') return [];
  if (!controller.uncleanLeaderElection || controller.heedsUncleanSetting) return [];
  const { replicas, inOfflineLogDir = [] } = partition;
  const ids = controller.brokers
    .flatMap(({ brokerId, fenced, shuttingDown }) => (fenced || shuttingDown ? [] : brokerId))
    .filter((id) => replicas.includes(id) && !inOfflineLogDir.includes(id));
  return ids.length === 0
    ? []
    : [
        `The controller did not elect ${brokersNamed(ids)}, because before Kafka 3.9, KRaft holds an unclean election only when an operator asks for one.`,
      ];
}

function replicaChange(track: TrackHandle): readonly string[] {
  const [from, to] = [track.frame(0).after, track.end].map(({ view }) =>
    view.partition.replicas.join(', '),
  );
  return from === to ? [] : [`The replicas changed from [${from}] to [${to}].`];
}

function isrTroubles({ end: { view } }: TrackHandle): readonly string[] {
  const { replicas, isr, leader, adding = [], removing = [] } = view.partition;
  const missing = replicas.filter((id) => !isr.includes(id));
  const [given, used] = [view.settings.minInsyncReplicas, effectiveMinIsrOf(view)];
  const isCapped = used < given && !view.brokers.some((one) => one.internals?.uncappedMinIsr);
  const below =
    isr.length < (isCapped ? used : given)
      ? ['The ISR is still smaller than min.insync.replicas.']
      : [];
  return [
    ...(adding.length + removing.length > 0
      ? [
          `The reassignment to [${replicas.filter((id) => !removing.includes(id)).join(', ')}] is still in progress.`,
        ]
      : []),
    ...(leader === null || missing.length === 0
      ? []
      : [`The ISR still lacks ${brokersNamed(missing)}.`]),
    ...(leader === null ? [] : below),
    ...view.brokers.flatMap(({ brokerId, isDroppedByFetcher }) =>
      isDroppedByFetcher === true ? `Broker ${brokerId} has stopped fetching the partition.` : [],
    ),
    ...(isCapped
      ? [`min.insync.replicas=${given} counts as ${used}, the number of replicas.`]
      : []),
  ];
}

function lastingFaults({ end: { view }, rows }: TrackHandle): readonly string[] {
  const { brokers, controller, links, quorum } = view;
  const sentencesOf = (words: string, states: readonly string[]): readonly string[] => {
    const ids = brokers.flatMap(({ brokerId, state }) => (states.includes(state) ? brokerId : []));
    const verb = ids.length === 1 ? 'is' : 'are';
    return [
      ...(ids.length === 0 ? [] : [capitalized(`${brokersNamed(ids)} ${verb} still ${words}.`)]),
      ...(controller && states.includes(controller.state)
        ? [`The controller is still ${words}.`]
        : []),
    ];
  };
  const lastChangeOf = (broker: BrokerId) =>
    rows.changes.findLast(
      (change, at) =>
        rows.subjects[at] === broker && (change === 'stopping' || change === 'started'),
    );
  const hasDiskFault = brokers.some(({ logDirs }) =>
    logDirs?.some(({ fault, delayMs, isOffline }) => fault !== null || delayMs > 0 || isOffline),
  );
  return [
    ...sentencesOf('down', ['crashed', 'stopped']),
    ...sentencesOf('paused', ['paused']),
    ...brokers.flatMap(({ brokerId, state }) =>
      state === 'running' && lastChangeOf(brokerId) === 'stopping'
        ? `Broker ${brokerId} is still shutting down.`
        : [],
    ),
    ...(quorum?.voters ?? []).flatMap(({ id, broker, state }) =>
      broker === null && state !== 'connected' ? `Controller voter ${id} is still ${state}.` : [],
    ),
    ...(links.some(({ state }) => state !== 'open') ? ['A network fault is still in effect.'] : []),
    ...(links.some(({ state }) => state === 'open') ? ['A link still has its own delay.'] : []),
    ...(hasDiskFault ? ['A log directory is still faulty, slow or offline.'] : []),
  ];
}

function violations({ breaks, invariants }: TrackHandle): readonly string[] {
  const [first] = breaks.toSorted((one, other) => one.frame - other.frame);
  const statement = invariants.find(({ id }) => id === first?.invariant)?.statement();
  if (first === undefined || statement === undefined) return [];
  const { size } = new Set(breaks.map(({ invariant }) => invariant));
  const end = `${size === 1 ? '' : ', the first'} at frame ${first.frame}: “${statement}”`;
  return counted(size, 'invariant', 'violated', end);
}
