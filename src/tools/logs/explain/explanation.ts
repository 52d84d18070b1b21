import type { Brokers, Setting, Sourced } from '../evidence';
import type { Change } from '../history/change';
import type { Lesson } from './lessons';

export type Tone = 'neutral' | 'good' | 'warning' | 'bad';

/** One statement of a summary. */
export interface Finding {
  readonly tone: Tone;
  readonly text: string;
  readonly lesson: Lesson | null;
}

export type EventKind =
  | 'firstState'
  | 'sameState'
  /** What follows a state that has no place in time. */
  | 'orderUnknown'
  | 'newEpoch'
  | 'leaderShrink'
  | 'controllerRemoval'
  /** A shrink for which the lines do not tell who made it. */
  | 'shrink'
  | 'rejoin'
  | 'isrChange'
  | 'reassignment'
  | 'cleanElection'
  | 'eligibleElection'
  | 'uncleanElection'
  /** An election that the lines prove neither clean nor unclean. */
  | 'election'
  | 'noLeader'
  | 'proposal'
  | 'rejectedProposal'
  | 'rejectedWrite'
  | 'truncation'
  | 'failedElection'
  | 'restartBlocked'
  | 'details'
  | 'stale'
  | 'gap'
  | 'contradiction'
  | 'topicDeleted'
  | 'fenced'
  | 'unfenced'
  | 'shutdown'
  | 'sessionLost'
  | 'logDirFailed'
  | 'start';

export interface Explanation {
  readonly kind: EventKind;
  readonly tone: Tone;
  readonly headline: string;
  /** Whole sentences. */
  readonly details: readonly string[];
  /** Present where the evidence allows several causes. `check` says which log would tell them apart. */
  readonly causes?: { readonly candidates: readonly string[]; readonly check: string };
  readonly lesson: Lesson | null;
}

/** What the lines say about a broker that is not serving. No line proves that a broker stays up. */
export type BrokerStatus = 'fenced' | 'shuttingDown' | 'stopped' | 'sessionLost' | 'offline';

/** What is known about a partition at one event. Null is unknown. */
export interface Situation {
  readonly leader: number | null;
  readonly leaderEpoch: number | null;
  readonly partitionEpoch: number | null;
  readonly isr: Brokers | null;
  readonly replicas: Brokers | null;
  readonly elr: Brokers | null;
  readonly observers: Brokers | null;
  readonly minIsr: Pick<Setting<number>, 'value' | 'certain'> | null;
  readonly belowMinIsr: boolean | null;
  /** Only the broker itself reports that it leads. */
  readonly believed: boolean;
  readonly isDeleted: boolean;
  /** Without a list of replicas, the brokers that a later reassignment adds, or that only another topic of this name has. */
  readonly unprovenReplicas: Brokers;
  readonly statuses: ReadonlyMap<number, BrokerStatus>;
}

/** Whether the broker is known to have no replica of the partition. */
export function lacksReplica(
  { isDeleted, replicas, leader, isr }: Situation,
  broker: number,
): boolean {
  if (broker === leader || isr?.includes(broker) === true) return false;
  return isDeleted || replicas?.includes(broker) === false;
}

/** The offsets that an event's lines print for one broker. */
export interface PrintedOffsets {
  readonly broker: number;
  readonly endOffset: number | null;
  readonly highWatermark: number | null;
}

export interface ExplainedEvent extends Explanation, Sourced {
  /** Whether `time` is only that of a line further up. */
  readonly timeInherited: boolean;
  /** The index of the state that begins here. Null for any other event, whose situation is the one last seen. */
  readonly stateIndex: number | null;
  /** The index in `incarnationsOf` of the topic that it belongs to. */
  readonly incarnation: number;
  /** The entries of the partition's history that it shows. A broker's event has those that are inferred from it. */
  readonly changes: readonly Change[];
  readonly situation: Situation;
  readonly offsets: readonly PrintedOffsets[];
  /** The brokers that left and joined the ISR, and those for which a change was only proposed. */
  readonly removed: Brokers;
  readonly added: Brokers;
  readonly proposed: Brokers;
}
