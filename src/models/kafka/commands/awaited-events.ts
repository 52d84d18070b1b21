import type { EventData } from '#core/event';
import type { BrokerId } from '#core/ids';

/** Null unless the event is of this kind. Otherwise the brokers that it is about, which can be none. */
type EventTest = (event: EventData) => readonly BrokerId[] | null;

/** The events that `runUntil` can wait for. The reference shows the comment on each. */
export const AWAITED_EVENTS = {
  /** A broker appends records to its log, as the leader or as a follower. */
  append: (event) =>
    event.type === 'RecordsAppended' || event.type === 'FollowerFetched' ? [event.broker] : null,
  /** A write of `produce` or `send` is acknowledged to its producer. `broker` is the one that it was sent to. */
  acknowledgement: (event) =>
    event.type === 'ProduceAcknowledged' || event.type === 'RecordAcknowledged'
      ? [event.broker]
      : null,
  /**
   * A broker or the controller rejects a request with an error, or a write fails or times out, even if it is retried.
   * A client's request counts when the client learns of it. `broker` is either party, but a record that exceeds
   * `delivery.timeout.ms` or `max.block.ms` has none.
   */
  rejection: partiesToRejection,
  /** A broker truncates its log. */
  truncation: (event) => (event.type === 'LogTruncated' ? [event.broker] : null),
  /** A leader asks the controller to change the ISR. `broker` is the member to add or remove. */
  isrProposal: (event) =>
    event.type === 'IsrChangeProposed'
      ? (missing(event.isr, event.proposed) ?? missing(event.proposed, event.isr))
      : null,
  /** The controller's ISR loses a member, which is `broker`. */
  isrShrink: (event) =>
    event.type === 'PartitionChanged' ? missing(event.before?.isr ?? [], event.after.isr) : null,
  /** The controller's ISR gains a member, which is `broker`. */
  isrExpand: (event) =>
    event.type === 'PartitionChanged' ? missing(event.after.isr, event.before?.isr ?? []) : null,
  /** The controller makes a broker the leader. Unlike with `leaderChange`, losing the leader does not count. */
  election(event) {
    if (event.type !== 'PartitionChanged') return null;
    const { leader } = event.after;
    return leader === null || leader === event.before?.leader ? null : [leader];
  },
  /** A broker learns of a new leader epoch, and takes its role in it as the leader or as a follower. */
  roleChange: (event) =>
    event.type === 'BecameLeader' || event.type === 'BecameFollower' ? [event.broker] : null,
  /** The controller fences a broker, because its session has expired or it is shutting down. */
  fenced: (event) =>
    event.type === 'BrokerRegistrationChanged' && event.change === 'fenced' ? [event.broker] : null,
  /** The controller unfences a broker. */
  unfenced: (event) =>
    event.type === 'BrokerRegistrationChanged' && event.change === 'unfenced'
      ? [event.broker]
      : null,
  /** A broker completes a controlled shutdown. */
  shutdown: (event) =>
    event.type === 'NodeChanged' && event.change === 'stopped' && event.node !== 'controller'
      ? [event.node]
      : null,
} satisfies Record<string, EventTest>;

export type AwaitedKind = keyof typeof AWAITED_EVENTS;

/** An event to wait for. With `broker`, only an event about that broker counts. */
export interface AwaitedEvent {
  readonly kind: AwaitedKind;
  readonly broker?: BrokerId | undefined;
}

export const AWAITED_KINDS = Object.keys(AWAITED_EVENTS) as readonly AwaitedKind[];

export function isAwaitedEvent(until: { readonly kind: string }): until is AwaitedEvent {
  return Object.hasOwn(AWAITED_EVENTS, until.kind);
}

/** Whether a command's `topic` and `partition` narrow this kind of condition. */
export function isAboutPartition(kind: string): boolean {
  return !['time', 'settled', 'fenced', 'unfenced', 'shutdown'].includes(kind);
}

/** The members that `others` lacks, or null if it has them all. */
function missing(members: readonly BrokerId[], others: readonly BrokerId[]): BrokerId[] | null {
  const found = members.filter((member) => !others.includes(member));
  return found.length > 0 ? found : null;
}

/** `FetchFailed` and `AlterPartitionFailed` are left out, because they would count the same rejection again. */
function partiesToRejection(event: EventData): readonly BrokerId[] | null {
  switch (event.type) {
    case 'ProduceRejected':
    case 'ProduceFailed':
    case 'RecordRetried':
    case 'RegistrationRefused':
      return [event.broker];
    case 'ProduceAbandoned':
    case 'RecordFailed':
      return [];
    case 'FetchAnswered':
      return event.error === null ? null : [event.leader, event.follower];
    case 'AlterPartitionAnswered':
      return event.error === null ? null : [event.leader];
    case 'ClientAnswered':
    case 'DeleteRecordsAnswered':
      return event.error === null ? null : [event.broker];
    case 'ReadReplicaChanged':
      return event.reason === 'rejected' ? [event.broker] : null;
    case 'ElectionAnswered':
    case 'ReassignmentAnswered':
      return event.error === null ? null : [];
    default:
      return null;
  }
}
