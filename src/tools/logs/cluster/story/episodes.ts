/** Words an episode: a title, its effects, and one sentence on why. The rest is folded. */
import { capitalized, ended, inQuotes } from '../../../../i18n/words';
import type { Tone } from '../../explain/explanation';
import { LESSONS } from '../../explain/lessons';
import { logBrokers } from '../../explain/messages/log-brokers';
import { sameBrokers, without } from '../../explain/partition';
import { boundedLength, lengthText } from '../../explain/time';
import { isNarrow } from '../../history/bounds';
import { isEveryPartitionListed } from '../brokers';
import type { Cluster, Zones } from '../cluster';
import { groupsOf } from '../common-factor';
import type { Effect } from '../history/effects';
import { shrinksOf, type Episode } from '../history/episode';
import { consequences, diagnose, someBrokers, zoneOfAll, type Diagnosis } from './factors';
import type { Draft } from './item';
import { clusterEpisodes as t } from './messages/cluster-episodes';
import { commonFactors } from './messages/common-factors';
import { STEPS } from './steps';

const BROKER_OUTAGES: readonly Episode['kind'][] = ['fenced', 'sessionLost', 'shutdown', 'outage'];

/** The brokers of one batch stop within this time of each other. */
const BATCH_MS = 10_000;

/** In the order in which a sentence names them. */
const WORDED = [
  'lostReplica',
  'newLeader',
  'belowMinIsr',
  'offline',
  'mayBeOffline',
  'regainedLeader',
  'rejoined',
  'truncated',
  'deletedOffline',
  'deletedUnderReplicated',
] as const satisfies readonly Effect[];

/** `why` is the sentence among its details that gives the cause, and `checks` would confirm that. */
export function describeEpisode(
  episode: Episode,
  earlier: readonly Episode[],
  cluster: Cluster,
  zones: Zones,
): Draft & { readonly why: string | null; readonly checks: Diagnosis['steps'] } {
  const { kind, time, typical, lines, blockedTopics, hang, removals, shrinks } = episode;
  const { details, reasoning = [], ...advice } = diagnosisOf(episode, cluster, zones);
  const [why = null, ...more] = details;
  const effects = effectsOf(episode, earlier);
  const when = (condition: boolean, sentence: () => string) => (condition ? [sentence()] : []);
  return {
    kind,
    tone: toneOf(episode),
    time,
    isLatest: mayBeEarlier(episode),
    title: withLength(titleOf(episode), episode),
    why,
    checks: BROKER_OUTAGES.includes(kind) ? diagnoseOutage(episode).steps : [],
    details: [effects, why].filter((sentence) => sentence !== null),
    reasoning: [
      ...more,
      ...when(hang !== null, () =>
        hang?.isProven === true && hang.ms > 0 ? t().hung(lengthText(hang.ms)) : t().mayHang,
      ),
      ...when(kind === 'lag' && removals > shrinks.length / 3, () => t().removals(removals)),
      ...when(episode.leftTooEarly.length > 0 && isOneOutage(episode), () => t().wasShortAlready),
      ...consequences(blockedTopics),
      ...when(effects === null, () => t().noChanges),
      ...unseenIn(episode, earlier, cluster),
      ...when(episode.isInferred, () => t().someInferred),
      ...when(episode.isFromOutputs && time !== null, () => t().seenInOutput),
      ...reasoning,
    ],
    example: typical,
    lines,
    ...advice,
  };
}

/** Without a line about its broker, a change may show only in a much later line. */
const UNANNOUNCED: readonly Episode['kind'][] = [
  'departure',
  'rejoin',
  'leaderMove',
  'electionOutsideIsr',
];

function mayBeEarlier({ kind, outage, isFromOutputs }: Episode): boolean {
  if (UNANNOUNCED.includes(kind) || isFromOutputs || outage?.isUndated === true) return true;
  // A log can begin in the middle of an outage, so its first failed fetch need not be the first.
  return kind !== 'return' && outage?.hasExactBeginning === false && outage.symptoms.length > 0;
}

function toneOf({ kind, counts }: Episode): Tone {
  const isHarmful =
    counts.offline + counts.belowMinIsr + counts.deletedOffline + counts.truncatedCommitted > 0;
  if (isHarmful || kind === 'uncleanElection' || kind === 'logDirFailed') return 'bad';
  return [
    'fenced',
    'sessionLost',
    'outage',
    'brokenLink',
    'lag',
    'departure',
    'electionOutsideIsr',
    'truncation',
  ].includes(kind)
    ? 'warning'
    : 'neutral';
}

function titleOf({
  kind,
  brokers,
  counts,
  outage,
  removals,
  shrinks,
  isFromOutputs,
  leftTooEarly,
}: Episode): string {
  const named = someBrokers(brokers);
  const subject = [capitalized(named), brokers.length] as const;
  switch (kind) {
    case 'fenced':
    case 'sessionLost':
    case 'outage':
    case 'brokenLink': {
      const { cause, observers = [], symptoms = [], hasRestarted } = outage ?? {};
      if (cause === 'crash' || cause === 'pause' || cause === 'network')
        return t()[cause](...subject);
      // The episode begins with the first failed fetch, which comes before the fencing.
      if (kind === 'fenced')
        return symptoms.length === 0 ? t().fenced(named) : t().failsAndIsFenced(...subject);
      if (outage?.isOnlyAbsent === true) return t().absent(...subject);
      if (kind === 'sessionLost') return t().sessionLost(...subject);
      if (symptoms.includes('noZooKeeper')) return t().noZooKeeper(...subject);
      if (hasRestarted === true || symptoms.length === 0) return t().goesDown(...subject);
      return t().cannotFetch(
        observers.length === 0 ? t().someFollower : capitalized(someBrokers(observers)),
        named,
      );
    }
    case 'logDirFailed':
      return t().logDirFailed(named, brokers.length === 1 ? (outage?.offlineLogs ?? 0) : 0);
    case 'rollingRestart':
      return (isHasty(outage) || leftTooEarly.length > 0 ? t().hastyRestart : t().rollingRestart)(
        named,
      );
    case 'shutdown':
    case 'uncleanElection':
    case 'departure':
    case 'rejoin':
      return t()[kind](...subject);
    case 'truncation':
      return brokers.length === 0 ? t().truncation(t().someReplica, 1) : t().truncation(...subject);
    case 'return':
      // A new process serves nothing until it is unfenced.
      if (
        outage?.hasRestarted === true &&
        outage.length.latest === Infinity &&
        counts.rejoined + counts.regainedLeader === 0
      )
        return t().startsAgain(...subject);
      if (brokers.length > 1) return t().beginToReturn(capitalized(named));
      return (outage?.hasRestarted === true ? t().returnsAfterRestart : t().returns)(
        capitalized(named),
      );
    case 'lag':
      if (counts.lostReplica === 0) return t().catchesUp(...subject);
      // Of several brokers, most must have left again.
      return removals / (shrinks.length / 3) > (brokers.length === 1 ? 1 : 1.5)
        ? t().flapping(...subject)
        : t().lag(named);
    case 'preferredElection':
      return (isFromOutputs ? t().backWithPreferred : t().preferredElection)(named);
    case 'leaderMove':
    case 'electionOutsideIsr':
    case 'reassignment':
    case 'deletion':
      return t()[kind];
  }
}

/** A restart in batches also has several brokers down at once, but each batch stops together. */
function isHasty(outage: Episode['outage']): boolean {
  return (
    outage !== null &&
    outage.atOnce.count > 1 &&
    outage.atOnce.ms + BATCH_MS < outage.length.earliest
  );
}

function withLength(title: string, { kind, outage, brokers }: Episode): string {
  if (outage === null || kind === 'return' || kind === 'logDirFailed') return title;
  const { earliest, latest } = outage.length;
  // An upper bound alone assumes that the logs cover the beginning.
  if (earliest === 0 && !outage.hasExactBeginning) return title;
  const isRange =
    brokers.length > 1 &&
    latest < Infinity &&
    !isNarrow(outage.length) &&
    outage.hasExactBeginning &&
    outage.cause === 'shutdown';
  const length = isRange
    ? t().between(lengthText(earliest), lengthText(latest))
    : boundedLength(outage.length);
  const isState =
    outage.cause === 'pause' ||
    outage.cause === 'network' ||
    kind === 'brokenLink' ||
    (kind === 'outage' && !outage.hasRestarted && outage.cause !== 'crash');
  return length === null ? title : (isState ? t().lasting : t().downFor)(title, length);
}

function effectsOf(
  { kind, counts, brokers, isInferred }: Episode,
  earlier: readonly Episode[],
): string | null {
  if (kind === 'reassignment') return t().reassigned(Math.max(counts.lostReplica, counts.rejoined));
  const clauses = WORDED.filter((effect) => counts[effect] > 0).map((effect, index) =>
    // An inference cannot know that a replica was out of the ISR already.
    t()[effect === 'lostReplica' && isInferred ? 'lacksReplica' : effect](
      counts[effect],
      index === 0,
    ),
  );
  const last = clauses.pop();
  if (last === undefined) return null;
  const all = clauses.length === 0 ? last : t().andClause(clauses.join(t().clauseComma), last);
  // Without their own lines, the replicas that a failed directory had taken offline cannot be told from the others.
  const before = earlier.findLast((other) => sameBrokers(other.brokers, brokers));
  const isShared = isInferred && counts.lostReplica > 0 && before?.kind === 'logDirFailed';
  return ended(isShared ? t().withDirectory(all) : all);
}

function isOneOutage({ kind, brokers }: Episode): boolean {
  return BROKER_OUTAGES.includes(kind) && brokers.length === 1;
}

/** An outage affects every partition of its brokers, so the logs lack the lines of any others. */
function unseenIn(episode: Episode, earlier: readonly Episode[], cluster: Cluster): string[] {
  const { kind, brokers, counts } = episode;
  if (!BROKER_OUTAGES.includes(kind) || counts.lostReplica === 0) return [];
  const held = new Set(brokers.flatMap((broker) => cluster.partitionsOn(broker))).size;
  const outAlready = earlier
    .filter((other) => other.brokers.some((broker) => brokers.includes(broker)))
    .reduce((sum, other) => sum + other.counts.lostReplica - other.counts.rejoined, 0);
  const unseen = held - counts.lostReplica - Math.max(0, outAlready);
  return unseen > 0 ? [t().unseen(unseen)] : [];
}

function diagnosisOf(episode: Episode, cluster: Cluster, zones: Zones): Diagnosis {
  const { kind, brokers, outage, typical } = episode;
  const zone = zoneOfAll(brokers, zones);
  const look = typical === null ? STEPS.describeAll() : STEPS.describeTopic(typical.topic);
  const waiting = [STEPS.underReplicated()];
  switch (kind) {
    case 'fenced':
    case 'sessionLost':
    case 'outage': {
      const { why } = diagnoseOutage(episode);
      return {
        details: [...(zone === null ? [] : [commonFactors().absentInZone(inQuotes(zone))]), why],
        steps: [STEPS.liveBrokers(), ...waiting],
        lesson: zone === null ? LESSONS.brokerCrash : LESSONS.zoneFailure,
      };
    }
    case 'brokenLink':
      return {
        details: [t().fitsLink(capitalized(someBrokers(brokers)))],
        steps: [...fetcherSteps(episode), ...waiting],
        lesson: LESSONS.shrink,
      };
    case 'truncation': {
      const isCommitted = episode.counts.truncatedCommitted > 0;
      return {
        details: [isCommitted ? t().belowHighWatermark : t().uncommitted],
        steps: [STEPS.consumerGroups(), STEPS.truncatedLines()],
        lesson: isCommitted ? LESSONS.uncleanElection : LESSONS.truncation,
      };
    }
    case 'logDirFailed':
      return {
        details: [logBrokers().logDirRule],
        reasoning: outage?.hasStopped
          ? [t().halts(capitalized(someBrokers(brokers)), brokers.length)]
          : [],
        steps: [STEPS.logDirectories(brokers)],
        lesson: LESSONS.diskFailure,
      };
    case 'shutdown':
      return { details: [], steps: waiting, lesson: LESSONS.clusterRestart };
    case 'rollingRestart': {
      const { counts, leftTooEarly: early } = episode;
      const why =
        early.length > 0
          ? t().stoppedTooEarly(capitalized(someBrokers(early)), early.length)
          : t().tooFewReplicas;
      const { count = 0, ms = 0 } = outage?.atOnce ?? {};
      const details = [
        ...(isHasty(outage) ? [t().downAtOnce(count, lengthText(ms))] : []),
        ...(counts.offline + counts.belowMinIsr > 0 ? [why] : []),
      ];
      return { details, steps: waiting, lesson: LESSONS.clusterRestart };
    }
    case 'return':
      return { details: [], steps: waiting, lesson: LESSONS.rejoin };
    case 'rejoin':
      return {
        details: [],
        reasoning: unseenReassignment(episode, cluster),
        steps: waiting,
        lesson: LESSONS.rejoin,
      };
    case 'departure':
      return {
        details: [
          t().causeUnknown,
          t().addLogs,
          ...(removedSince(episode, cluster) ?? unseenReassignment(episode, cluster)),
        ],
        steps: [STEPS.liveBrokers(), ...waiting],
        lesson: LESSONS.brokerCrash,
      };
    case 'lag':
      return diagnoseLag(episode, cluster, zones);
    case 'preferredElection':
      return {
        details: [],
        reasoning: [episode.isFromOutputs ? t().preferredOrFailover : t().fitsPreferred],
        steps: [look],
        lesson: LESSONS.preferredElection,
      };
    case 'leaderMove':
      return { details: [t().causeUnknown, t().addLogs], steps: [look], lesson: LESSONS.failover };
    case 'uncleanElection':
    case 'electionOutsideIsr':
      return {
        details: [kind === 'uncleanElection' ? t().uncleanLoses : t().outsideIsrLoses],
        reasoning: [t().copyOldLog],
        steps: [
          STEPS.consumerGroups(),
          STEPS.truncatedLines(),
          ...(typical ? [STEPS.topicSettings(typical.topic)] : []),
        ],
        lesson: LESSONS.uncleanElection,
      };
    case 'reassignment': {
      const hasTwoIds = cluster.evidence.doubts.some(
        (doubt) => doubt.kind === 'severalIds' && doubt.topic === typical?.topic,
      );
      const details = hasTwoIds ? [t().fitsNewTopic] : [];
      return { details, steps: [STEPS.reassignments()], lesson: LESSONS.reassignment };
    }
    case 'deletion':
      return {
        details: [],
        reasoning: [t().startsEmpty],
        steps: [STEPS.describeAll()],
        lesson: LESSONS.noLeader,
      };
  }
}

function diagnoseOutage(episode: Episode): { why: string; steps: Diagnosis['steps'] } {
  const { brokers, outage } = episode;
  const { cause = 'unknown', symptoms = [], hasRestarted = false } = outage ?? {};
  if (cause === 'crash' || cause === 'likelyCrash')
    return {
      why:
        cause === 'likelyCrash'
          ? t().fitsCrash
          : symptoms.length > 1
            ? t().provesCrash
            : t().fitsCrashOrDisk,
      steps: [STEPS.outOfMemory(brokers)],
    };
  if (cause === 'pause' || cause === 'pauseOrNetwork')
    return {
      why: cause === 'pause' ? t().provesPause : t().fitsPauseOrNetwork,
      steps: [STEPS.gcPauses(brokers)],
    };
  if (cause === 'network') return { why: t().provesNetwork, steps: fetcherSteps(episode) };
  if (hasRestarted && episode.kind === 'outage') return { why: t().fitsRestart, steps: [] };
  if (symptoms.includes('noConnection')) return { why: t().fitsNoConnection, steps: [] };
  if (outage?.isOnlyAbsent === true) return { why: t().fitsAbsence, steps: [] };
  return {
    why: symptoms.includes('noResponse')
      ? t().fitsNoResponse
      : episode.kind === 'outage'
        ? t().fitsAnyStop
        : t().fitsAnyOutage,
    steps: [],
  };
}

function fetcherSteps({ brokers: [leader], outage }: Episode): Diagnosis['steps'] {
  const [follower] = outage?.observers ?? [];
  return leader === undefined || follower === undefined
    ? []
    : [STEPS.fetcherLines(follower, leader)];
}

/** A reassignment that only removes replicas can end at once (RA-4, RA-5), and its lines then show just a smaller ISR. */
function removedSince({ typical, brokers }: Episode, { layout }: Cluster): string[] | null {
  if (typical === null) return null;
  const replicas = layout.partitions.find(
    ({ topic, partition }) => partition === typical.partition && topic === typical.topic,
  )?.replicas;
  const removed = without(brokers, replicas ?? null);
  return removed.length > 0 ? [t().fitsRemoval(someBrokers(removed))] : null;
}

/** A leader's own lines give only the ISR. */
function unseenReassignment(
  { isFromOutputs }: Episode,
  { evidence: { families } }: Cluster,
): string[] {
  const showsMoves = families.includes('stateChangeLog') || families.includes('metadataDump');
  return isFromOutputs || showsMoves ? [] : [t().fitsReassignment];
}

function diagnoseLag(episode: Episode, cluster: Cluster, zones: Zones): Diagnosis {
  const followers = [...shrinksOf(episode)].flatMap(({ partition: position, leader, follower }) => {
    const partition = cluster.layout.partitions[position];
    return partition === undefined ? [] : { partition, leader, broker: follower };
  });
  const groups = groupsOf(followers, cluster, zones);
  const diagnoses = groups.map((group) => {
    // Logs may list only one leader's partitions, which says nothing about the follower's others.
    const [{ leader }, ...others] = group.followers;
    const isOneLink =
      group.kind === 'follower' &&
      others.length > 0 &&
      others.every((each) => each.leader === leader) &&
      !isEveryPartitionListed(cluster);
    const {
      details: [fact, suggestion, ...rest],
      steps,
      lesson,
    } = diagnose(isOneLink ? { ...group, kind: 'pair' } : group, zones);
    const details = [suggestion, fact, ...rest].filter((sentence) => sentence !== undefined);
    const size = new Set(group.followers.map(({ partition }) => partition)).size;
    return {
      steps,
      lesson,
      details: groups.length > 1 ? [...details, t().shareCause(size)] : details,
    };
  });
  return {
    details: diagnoses.flatMap(({ details }) => details),
    steps: [...diagnoses.flatMap(({ steps }) => steps), STEPS.underReplicated()],
    lesson: diagnoses[0]?.lesson ?? LESSONS.rejoin,
  };
}
