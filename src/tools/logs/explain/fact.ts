/** Explains what a partition's lines report beside its states. */
import { braces, brokersNamed, series } from '#base/i18n/words';
import { NO_LEADER, type Brokers, type PartitionFact } from '../evidence';
import type { Proposal } from '../history/proposals';
import type { Explanation } from './explanation';
import { lagOf } from './isr-change';
import { LESSONS } from './lessons';
import t from '#texts/log-facts';
import { without } from './partition';

type Fact<Kind> = Extract<PartitionFact, { kind: Kind }>;

/** The errors that tell a broker that its view of the partition is out of date. */
const OUT_OF_DATE = /STALE_ZK_VERSION|FENCED_LEADER_EPOCH|INVALID_UPDATE_VERSION|NOT_LEADER/;

export function explainFact(fact: PartitionFact): Explanation {
  switch (fact.kind) {
    case 'proposal':
      return explainProposal(fact);
    case 'rejectedProposal': {
      const { broker, error } = fact;
      const isIneligible = error === 'INELIGIBLE_REPLICA';
      const isOutOfDate = OUT_OF_DATE.test(error ?? '');
      const isNamed = error !== null && error !== 'STALE_ZK_VERSION';
      return {
        kind: 'rejectedProposal',
        tone: 'warning',
        headline: isNamed ? t().changeRejectedWith(broker, error) : t().changeRejected(broker),
        details: [
          isIneligible ? t().ineligible : isOutOfDate ? t().outOfDate(broker) : t().notAState,
        ],
        lesson: isIneligible ? LESSONS.ineligibleReplica : LESSONS.deposedLeader,
      };
    }
    case 'notEnoughReplicas':
      return {
        kind: 'rejectedWrite',
        tone: 'bad',
        headline: t().writesRejected,
        details: [t().tooFewReplicas(fact.isrSize, fact.minIsr)],
        lesson: LESSONS.minIsr,
      };
    case 'truncation':
      return explainTruncation(fact);
    case 'failedElection':
      return {
        kind: 'failedElection',
        tone: 'bad',
        headline: t().electionFails,
        details: [t().noCandidate],
        lesson: LESSONS.noLeader,
      };
    case 'restartBlocked':
      return {
        kind: 'restartBlocked',
        tone: 'warning',
        headline: fact.broker === null ? t().restartPostponed : t().restartOfPostponed(fact.broker),
        details: [t().restartWouldShrink],
        lesson: LESSONS.restartTooEarly,
      };
    case 'detailsChanged':
      return explainDetails(fact);
    case 'stale':
      return explainStale(fact);
    case 'gap': {
      const count = fact.to - fact.from - 1;
      const say = fact.counter === 'leaderEpoch' ? t().leaderEpochsMissing : t().changesMissing;
      return {
        kind: 'gap',
        tone: 'warning',
        headline: say(count),
        details: [
          (fact.counter === 'leaderEpoch' ? t().leaderEpochJumps : t().partitionEpochJumps)(
            fact.from,
            fact.to,
          ),
          t().fillTheGap,
        ],
        lesson: null,
      };
    }
    case 'contradiction':
      if (fact.reason === 'fetchFromOtherLeader') {
        return {
          kind: 'contradiction',
          tone: 'warning',
          headline: t().fetchFromOtherLeader(fact.observed.leader ?? NO_LEADER),
          details: [t().leaderMayHaveMoved],
          lesson: null,
        };
      }
      return {
        kind: 'contradiction',
        tone: 'warning',
        headline: t()[fact.reason],
        details: [t().cannotBothBeTrue],
        causes: {
          candidates: [t().causeTwoClusters, t().causeRecreated, t().causeEdited],
          check: t().checkTopicId,
        },
        lesson: null,
      };
    case 'topicDeleted':
      return {
        kind: 'topicDeleted',
        tone: 'neutral',
        headline: t().topicDeleted,
        details: [],
        lesson: null,
      };
  }
}

/** The brokers that a proposal would remove or add. */
export function proposedBrokers({ from, to }: Proposal): Brokers {
  return [...without(from, to), ...without(to, from)];
}

function explainProposal(fact: Proposal): Explanation {
  const { broker, change, answer } = fact;
  const named = brokersNamed(proposedBrokers(fact));
  if (answer === 'rejected') {
    return {
      kind: 'rejectedProposal',
      tone: 'warning',
      headline: (change === 'shrink' ? t().removalFails : t().additionFails)(broker, named),
      details: [t().outOfDate(broker)],
      lesson: LESSONS.deposedLeader,
    };
  }
  const causes = {
    candidates: [t().causeCommitNotShown, t().causeDeposed(broker)],
    check: t().checkCommit,
  };
  return {
    kind: 'proposal',
    tone: change === 'shrink' ? 'warning' : 'neutral',
    headline: (change === 'shrink' ? t().proposesRemoval : t().proposesAddition)(broker, named),
    details: [...lagOf(fact), ...(answer === 'unanswered' ? [t().outcomeUnknown] : [])],
    ...(answer === 'unanswered' ? { causes } : {}),
    lesson: change === 'shrink' ? LESSONS.shrink : LESSONS.rejoin,
  };
}

function explainTruncation({
  broker,
  offset,
  outcome,
  highWatermark,
}: Fact<'truncation'>): Explanation {
  const isBelow = outcome === 'belowHighWatermark' && highWatermark !== null;
  return {
    kind: 'truncation',
    tone: isBelow ? 'bad' : 'warning',
    headline: broker === null ? t().replicaTruncates(offset) : t().brokerTruncates(broker, offset),
    details: [isBelow ? t().belowHighWatermark(highWatermark) : t().recordsRemoved],
    lesson: isBelow ? LESSONS.uncleanElection : LESSONS.truncation,
  };
}

function explainDetails(fact: Fact<'detailsChanged'>): Explanation {
  const list = (brokers: Brokers): string => (brokers.length === 0 ? t().empty : braces(brokers));
  const fields = [
    'replicas',
    'addingReplicas',
    'removingReplicas',
    'elr',
    'lastKnownElr',
    'offlineReplicas',
  ] as const;
  const [headline = t().detailsChange, ...details] = fields.flatMap((field) => {
    const brokers = fact[field];
    return brokers === null
      ? []
      : t()[field](field === 'replicas' ? series(brokers) : list(brokers));
  });
  const isMove = fact.replicas !== null || fact.addingReplicas !== null;
  return {
    kind: 'details',
    tone: 'neutral',
    headline,
    details: [...details, t().leaderAndIsrStay],
    lesson: isMove ? LESSONS.reassignment : fact.elr === null ? null : LESSONS.eligibleLeader,
  };
}

function explainStale({ reason, observed: { leader, leaderEpoch } }: Fact<'stale'>): Explanation {
  if (reason === 'deposedLeader' && leader !== null && leader !== NO_LEADER) {
    return {
      kind: 'stale',
      tone: 'warning',
      headline: t().stillActsAsLeader(leader),
      details: [t().deposedRule],
      lesson: LESSONS.deposedLeader,
    };
  }
  const isOldEpoch = reason === 'olderLeaderEpoch' && leaderEpoch !== null;
  return {
    kind: 'stale',
    tone: 'neutral',
    headline: isOldEpoch ? t().reportsOldEpoch(leaderEpoch) : t().reportsOldState,
    details: [t().lateReport],
    lesson: null,
  };
}
