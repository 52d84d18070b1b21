/** Words what missing followers have in common, what that suggests, and what else would fit. */
import { inQuotes, brokersNamed, capitalized } from '../../../../i18n/words';
import type { Brokers } from '../../evidence';
import { LESSONS } from '../../explain/lessons';
import type { Cluster, Zones } from '../cluster';
import { directoryOf, type Follower, type Group } from '../common-factor';
import { usersOf } from '../known-topics';
import type { Draft } from './item';
import { commonFactors as t } from './messages/common-factors';
import { STEPS } from './steps';

export type Diagnosis = Pick<Draft, 'details' | 'reasoning' | 'steps' | 'lesson'>;

const BROKERS_NAMED = 6;

/** `brokers 1, 2 and 3`, or `40 brokers`. */
export function someBrokers(brokers: Brokers): string {
  return brokers.length > BROKERS_NAMED ? t().manyBrokers(brokers.length) : brokersNamed(brokers);
}

export function brokersIn(followers: readonly Follower[]): Brokers {
  return [...new Set(followers.map(({ broker }) => broker))].sort((one, other) => one - other);
}

/** What users notice when these topics cannot be written. */
export function consequences(topics: Iterable<string>): string[] {
  return usersOf(topics).map((users) => t()[users]);
}

export function diagnose({ kind, followers }: Group, zones: Zones): Diagnosis {
  const [first] = followers;
  const { broker, leader, partition } = first;
  const brokers = brokersIn(followers);
  const missing = t().missingFollowers(someBrokers(brokers), brokers.length);
  switch (kind) {
    case 'follower':
      return {
        details: [t().follower(broker), t().followerSuggests(broker), t().followerOtherwise],
        steps: [STEPS.logDirectories([broker]), STEPS.underReplicated()],
        lesson: LESSONS.shrink,
      };
    case 'leader':
      return {
        details: [t().leader(leader), t().leaderSuggests(leader), t().leaderOtherwise],
        steps: [STEPS.logDirectories([leader]), STEPS.fetcherLines(broker, leader)],
        lesson: LESSONS.slowLeader,
      };
    case 'zone':
      return {
        details: [
          t().zone(inQuotes(zones.get(broker) ?? ''), someBrokers(brokers)),
          t().zoneSuggests,
          t().zoneOtherwise,
        ],
        steps: [STEPS.liveBrokers(), STEPS.underReplicated()],
        lesson: LESSONS.zoneFailure,
      };
    case 'topic':
      return {
        details: [
          t().topic(inQuotes(partition.topic)),
          missing,
          t().topicSuggests,
          t().topicOtherwise,
        ],
        steps: [STEPS.topicSettings(partition.topic), STEPS.reassignments()],
        lesson: LESSONS.throttle,
      };
    case 'directory':
      return {
        details: [
          t().directory(inQuotes(directoryOf(first) ?? ''), broker),
          t().directorySuggests,
          t().directoryOtherwise,
        ],
        steps: [STEPS.logDirectories([broker])],
        lesson: LESSONS.diskFailure,
      };
    case 'link':
    case 'pair':
      if (brokers.length > 1) {
        return {
          details: [
            t().pairBothWays(brokersNamed(brokers)),
            t().pairBothWaysSuggests,
            t().pairBothWaysOtherwise,
          ],
          steps: [STEPS.fetcherLines(broker, leader), STEPS.fetcherLines(leader, broker)],
          lesson: LESSONS.shrink,
        };
      }
      return {
        details: [
          t().pair(leader, broker),
          t().pairSuggests(broker, leader),
          t().pairOtherwise(broker),
        ],
        steps: [STEPS.fetcherLines(broker, leader), STEPS.underReplicated()],
        lesson: LESSONS.shrink,
      };
    case 'unrelated':
    case 'unsearched':
      return {
        details: kind === 'unrelated' ? [missing, t().nothingInCommon] : [missing],
        steps: [STEPS.underReplicated(), STEPS.reassignments()],
        lesson: LESSONS.shrink,
      };
  }
}

/** What shows that a broker is away: its last log line, replicas listed as offline, or only that no ISR has it. `returned` is one of several that are back, but not in all their ISRs. */
export type Absence = 'logged' | 'logDirFailed' | 'listedOffline' | 'inNoIsr' | 'returned';

export function diagnoseAbsence(
  absence: Absence,
  followers: readonly Follower[],
  cluster: Cluster,
  zones: Zones,
): Diagnosis {
  const brokers = brokersIn(followers);
  const named = someBrokers(brokers);
  if (absence === 'returned') {
    return {
      details: [t().notCaughtUp(capitalized(named)), t().notCaughtUpOtherwise],
      steps: [STEPS.underReplicated(), STEPS.logDirectories(brokers)],
      lesson: LESSONS.clusterRestart,
    };
  }
  if (absence === 'logDirFailed') {
    const [directory, ...others] = new Set(followers.map(directoryOf));
    const [broker = 0] = brokers;
    const isOne = directory !== undefined && others.length === 0 && brokers.length === 1;
    const failed = cluster.evidence.failedDirectories
      .filter((each) => brokers.includes(each.broker))
      .slice(0, BROKERS_NAMED)
      .map((each) => t().listedAsFailed(inQuotes(each.directory), each.broker));
    return {
      details: [
        t().missingAfterDiskFailure(named),
        ...(failed.length === 0 && isOne ? [t().directory(inQuotes(directory), broker)] : failed),
      ],
      steps: [STEPS.logDirectories(brokers)],
      lesson: LESSONS.diskFailure,
    };
  }
  const zone = zoneOfAll(brokers, zones);
  return {
    details: [
      absence === 'logged'
        ? t().absentInLogs(named)
        : t().absent(capitalized(named), brokers.length),
      ...(zone === null ? [] : [t().absentInZone(inQuotes(zone))]),
      ...(absence === 'listedOffline' ? [t().absentAndOffline] : []),
      ...(absence === 'inNoIsr' ? [t().absentSuggests(brokers.length)] : []),
    ],
    steps: [STEPS.liveBrokers(), STEPS.underReplicated()],
    lesson: zone === null ? LESSONS.brokerCrash : LESSONS.zoneFailure,
  };
}

/** The zone that several brokers share, unless it is the only one. */
export function zoneOfAll(brokers: Brokers, zones: Zones): string | null {
  const [zone, ...others] = new Set(brokers.map((broker) => zones.get(broker)));
  const isShared = zone !== undefined && others.length === 0 && brokers.length > 1;
  return isShared && new Set(zones.values()).size > 1 ? zone : null;
}
