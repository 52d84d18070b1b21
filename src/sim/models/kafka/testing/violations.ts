// The walks use two or three brokers, one partition and Kafka's default timeouts. Over seeds 1 to 10, the median
// number of walks to the first failure is between 2 and 1,154, and the largest is 4,422 (`brokerEpochCheck`). A
// shorter failure may exist. No invariant depends on `uncleanElectionSetting`, `epochEntryAtElection`,
// `epochBumpOnShrink` or `epochBumpOnProposal`, which exist to replay older versions.
//
// A change to the walk, to fast-check or to the model's timing finds other runs. Update these seeds and their
// scenarios together.

import type { Target } from './search';

/** A switch, the invariant that it is expected to break, and the shortest such break that walks found. */
export interface SwitchViolation extends Target {
  /** The seed whose first find shrinks best, and how many walks it takes to that find. */
  readonly seed: number;
  readonly walks: number;
  /** Id of the scenario that keeps the shrunk run. */
  readonly scenario: string;
}

/** From `npm run walks`: of each switch the fewest commands, and among these the fewest walks. */
export const VIOLATIONS: readonly SwitchViolation[] = [
  {
    switched: 'truncateByHighWatermark',
    invariant: 'noCommittedLoss',
    seed: 2,
    walks: 37,
    scenario: 'minimal-high-watermark-truncation',
  },
  {
    switched: 'epochInReply',
    invariant: 'logMatching',
    seed: 7,
    walks: 86,
    scenario: 'minimal-log-divergence',
  },
  {
    switched: 'epochStartCheck',
    invariant: 'isrHoldsCommitted',
    seed: 3,
    walks: 136,
    scenario: 'minimal-early-isr-expansion',
  },
  {
    switched: 'fetchEpochCheck',
    invariant: 'countsSameEpochOnly',
    seed: 6,
    walks: 59,
    scenario: 'minimal-cross-epoch-commit',
  },
  {
    switched: 'maximalIsr',
    invariant: 'quorumSuperset',
    seed: 10,
    walks: 2,
    scenario: 'minimal-commit-without-maximal-isr',
  },
  {
    switched: 'eligibilityCheck',
    invariant: 'registrationShape',
    seed: 4,
    walks: 9,
    scenario: 'minimal-fenced-broker-joins-the-isr',
  },
  {
    switched: 'brokerEpochCheck',
    invariant: 'isrHoldsCommitted',
    seed: 10,
    walks: 4_022,
    scenario: 'minimal-stale-broker-epoch',
  },
  {
    switched: 'strictMinIsr',
    invariant: 'highWatermarkNeedsMinIsr',
    seed: 6,
    walks: 1,
    scenario: 'minimal-commit-below-min-isr',
  },
  {
    switched: 'staleFetchGuard',
    invariant: 'isrHoldsCommitted',
    seed: 8,
    walks: 51,
    scenario: 'minimal-stale-fetch-response',
  },
  {
    switched: 'eligibleLeaderReplicas',
    invariant: 'noCommittedLoss',
    seed: 1,
    walks: 8,
    scenario: 'minimal-data-loss-without-elr',
  },
  {
    switched: 'lastKnownLeaderAlive',
    invariant: 'registrationShape',
    seed: 10,
    walks: 32,
    scenario: 'minimal-fenced-broker-election',
  },
];
