/** Words what missing followers have in common, what that suggests, and what else would fit. */
import { inQuotes, brokersNamed, capitalized } from '../../../i18n/words';
import type { Brokers } from '../../evidence';
import { LESSONS } from '../../explain/lessons';
import type { Zones } from '../cluster';
import { directoryOf, type Follower, type Group } from '../common-factor';
import { usersOf } from '../known-topics';
import type { Item } from './item';
import { commonFactors as t } from './messages/common-factors';
import { STEPS } from './steps';

export type Diagnosis = Pick<Item, 'details' | 'steps' | 'lesson'>;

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
    case 'pair':
      return {
        details: [
          brokers.length === 1 ? t().pair(leader, broker) : t().pairBothWays(brokersNamed(brokers)),
          t().pairSuggests(broker, leader),
          t().pairOtherwise(broker),
        ],
        steps: [STEPS.fetcherLines(broker, leader), STEPS.underReplicated()],
        lesson: LESSONS.shrink,
      };
    case null:
      return {
        details: [missing, t().nothingInCommon],
        steps: [STEPS.underReplicated(), STEPS.reassignments()],
        lesson: LESSONS.shrink,
      };
  }
}

/** For brokers that are in no ISR at all. */
export function diagnoseAbsence(
  brokers: Brokers,
  zones: Zones,
  isListedOffline: boolean,
): Diagnosis {
  const [zone, ...otherZones] = new Set(brokers.map((broker) => zones.get(broker)));
  const isZone = zone !== undefined && otherZones.length === 0 && brokers.length > 1;
  return {
    details: [
      t().absent(capitalized(someBrokers(brokers)), brokers.length),
      ...(isZone ? [t().absentInZone(inQuotes(zone))] : []),
      isListedOffline ? t().absentAndOffline : t().absentSuggests(brokers.length),
    ],
    steps: [STEPS.liveBrokers(), STEPS.underReplicated()],
    lesson: isZone ? LESSONS.zoneFailure : LESSONS.brokerCrash,
  };
}
