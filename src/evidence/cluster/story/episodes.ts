/** Words an episode. */
import { capitalized, inQuotes } from '../../../i18n/words';
import type { Tone } from '../../explain/explanation';
import { LESSONS } from '../../explain/lessons';
import { logBrokers } from '../../explain/messages/log-brokers';
import { without } from '../../explain/partition';
import { lengthText } from '../../explain/time';
import type { Cluster, Zones } from '../cluster';
import { groupsOf } from '../common-factor';
import { shrinksOf, type Episode } from '../history/episode';
import { consequences, diagnose, someBrokers, zoneOfAll, type Diagnosis } from './factors';
import type { Draft } from './item';
import { clusterEpisodes as t } from './messages/cluster-episodes';
import { commonFactors } from './messages/common-factors';
import { STEPS } from './steps';

const BROKER_OUTAGES: readonly Episode['kind'][] = ['fenced', 'sessionLost', 'shutdown'];

export function describeEpisode(
  episode: Episode,
  { earlier, hidesReturns }: { earlier: readonly Episode[]; hidesReturns: boolean },
  cluster: Cluster,
  zones: Zones,
): Draft {
  const { kind, time, typical, lines, blockedTopics } = episode;
  const { details, ...advice } = diagnosisOf(episode, cluster, zones);
  return {
    kind,
    tone: toneOf(episode),
    time,
    title: titleOf(episode),
    details: [
      ...effectsOf(episode),
      ...(episode.leftTooEarly.length > 0 && isOneOutage(episode) ? [t().wasShortAlready] : []),
      ...(hidesReturns ? endOf(episode) : []),
      ...unseenIn(episode, earlier, cluster),
      ...(episode.isFromOutputs && time !== null ? [t().seenInOutput] : []),
      ...consequences(blockedTopics),
      ...details,
    ],
    example: typical,
    lines,
    ...advice,
  };
}

function toneOf({ kind, counts }: Episode): Tone {
  const isHarmful = counts.offline + counts.belowMinIsr + counts.deletedOffline > 0;
  if (isHarmful || kind === 'uncleanElection' || kind === 'logDirFailed') return 'bad';
  return ['fenced', 'sessionLost', 'lag', 'departure', 'electionOutsideIsr'].includes(kind)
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
}: Episode): string {
  const named = someBrokers(brokers);
  const subject = [capitalized(named), brokers.length] as const;
  switch (kind) {
    case 'fenced':
    case 'logDirFailed':
    case 'rollingRestart':
      return t()[kind](named);
    case 'sessionLost':
    case 'shutdown':
    case 'departure':
    case 'rejoin':
      return t()[kind](...subject);
    case 'return':
      return (outage?.hasRestarted === true ? t().returnsAfterRestart : t().returns)(...subject);
    case 'lag':
      if (counts.lostReplica === 0) return t().catchesUp(...subject);
      // Of several brokers, most must have left again.
      return removals / (shrinks.length / 3) > (brokers.length === 1 ? 1 : 1.5)
        ? t().flapping(...subject)
        : t().lag(named);
    case 'preferredElection':
      return (isFromOutputs ? t().backWithPreferred : t().preferredElection)(named);
    case 'leaderMove':
    case 'uncleanElection':
    case 'electionOutsideIsr':
    case 'reassignment':
    case 'deletion':
      return t()[kind];
  }
}

function effectsOf({ kind, counts, time, endTime, removals, shrinks }: Episode): string[] {
  const { lostReplica, newLeader, offline, belowMinIsr, rejoined, regainedLeader } = counts;
  const { deletedOffline, deletedUnderReplicated } = counts;
  if (Object.values(counts).every((count) => count === 0)) return [t().noChanges];
  if (kind === 'reassignment') return [t().reassigned(Math.max(lostReplica, rejoined))];
  const ms = kind !== 'return' || time === null || endTime === null ? 0 : endTime - time;
  const when = (condition: boolean, sentence: () => string) => (condition ? [sentence()] : []);
  return [
    ...when(lostReplica > 0 && newLeader > 0, () => t().lostAndNewLeader(lostReplica, newLeader)),
    ...when(lostReplica > 0 && newLeader === 0, () => t().lostReplica(lostReplica)),
    ...when(lostReplica === 0 && newLeader > 0, () => t().newLeader(newLeader)),
    ...when(kind === 'lag' && removals > shrinks.length / 3, () => t().removals(removals)),
    ...when(offline > 0, () => t().offline(offline)),
    ...when(belowMinIsr > 0, () => t().belowMinIsr(belowMinIsr)),
    ...when(deletedOffline > 0, () => t().deletedOffline(deletedOffline)),
    ...when(deletedUnderReplicated > 0, () => t().deletedUnderReplicated(deletedUnderReplicated)),
    ...when(regainedLeader > 0, () => t().regainedLeader(regainedLeader)),
    ...when(rejoined > 0, () =>
      ms > 0 ? t().rejoinedWithin(rejoined, lengthText(ms)) : t().rejoined(rejoined),
    ),
  ];
}

function isOneOutage({ kind, brokers }: Episode): boolean {
  return BROKER_OUTAGES.includes(kind) && brokers.length === 1;
}

/** Without this, a broker whose return is not listed would seem to be down still. */
function endOf({ kind, outage }: Episode): string[] {
  const ms = kind === 'return' || kind === 'rollingRestart' ? undefined : outage?.ms?.longest;
  return ms === undefined ? [] : [t().endsAfter(lengthText(ms))];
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
    case 'sessionLost': {
      const fitsCrash = outage?.hasRestarted === true && !outage.hasShutDown;
      return {
        details: [
          ...(zone === null ? [] : [commonFactors().absentInZone(inQuotes(zone))]),
          ...(fitsCrash ? [t().fitsCrash] : []),
        ],
        reasoning: [fitsCrash ? t().signsOfCrash : t().fitsAnyOutage],
        steps: [STEPS.liveBrokers(), ...waiting],
        lesson: zone === null ? LESSONS.brokerCrash : LESSONS.zoneFailure,
      };
    }
    case 'logDirFailed':
      return {
        details: [],
        reasoning: [logBrokers().logDirRule],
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
      const details = counts.offline + counts.belowMinIsr > 0 ? [why] : [];
      return { details, steps: waiting, lesson: LESSONS.clusterRestart };
    }
    case 'return':
      return { details: [], steps: waiting, lesson: LESSONS.rejoin };
    case 'rejoin':
      return {
        details: unseenReassignment(episode, cluster),
        steps: waiting,
        lesson: LESSONS.rejoin,
      };
    case 'departure':
      return {
        details: [
          t().causeUnknown,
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
      return { details: [t().moveUnknown], steps: [look], lesson: LESSONS.failover };
    case 'uncleanElection':
    case 'electionOutsideIsr':
      return {
        details: [kind === 'uncleanElection' ? t().uncleanLoses : t().outsideIsrLoses],
        steps: [...(typical ? [STEPS.topicSettings(typical.topic)] : []), STEPS.consumerGroups()],
        lesson: LESSONS.uncleanElection,
      };
    case 'reassignment': {
      const hasTwoIds = cluster.evidence.doubts.some((doubt) => doubt.kind === 'severalIds');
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
    const { details, steps, lesson } = diagnose(group, zones);
    const size = new Set(group.followers.map(({ partition }) => partition)).size;
    return {
      steps,
      lesson,
      details: groups.length > 1 ? [t().shareCause(size), ...details] : details,
    };
  });
  return {
    details: diagnoses.flatMap(({ details }) => details),
    steps: [...diagnoses.flatMap(({ steps }) => steps), STEPS.underReplicated()],
    lesson: diagnoses[0]?.lesson ?? LESSONS.rejoin,
  };
}
