/**
 * The fields of `isrscope-incident/1`. Writing passes through this schema too, and drops whatever it does not list, so
 * the only free text that can leave the browser is the name of a topic or a zone.
 */
import * as v from 'valibot';
import { list, signed, text, whole } from '#base/input/schemas';
import { DOUBT_KINDS, FAMILY_OF_FORM, SYMPTOM_KINDS, type LineForm } from '../evidence';
import { LIMITS } from '../limits';

const ITEMS_MAX = 1_000_000;
/** Kafka's own limit. */
export const TOPIC_LENGTH_MAX = 249;

/** A field that is left out when it is unknown. */
function known<Schema extends v.GenericSchema>(schema: Schema) {
  return v.nullish(schema, null);
}

function many<Item extends v.GenericSchema>(item: Item) {
  return v.optional(list(item, ITEMS_MAX), []);
}

const broker = whole(-1);
const brokers = list(whole(0), 200);
const offset = v.number();
const epoch = whole(-2);
const flag = v.optional(v.boolean(), false);
const change = v.picklist(['shrink', 'expand']);

const sourced = {
  /** Milliseconds since 1970. */
  time: known(signed),
  /** The kinds of line that prove it, on which its explanation depends. */
  forms: many(v.picklist(Object.keys(FAMILY_OF_FORM) as LineForm[])),
  /** A line number, which orders events that have no time. */
  order: known(whole(0)),
};

const details = {
  replicas: known(brokers),
  elr: known(brokers),
  lastKnownElr: known(brokers),
  addingReplicas: known(brokers),
  removingReplicas: known(brokers),
  offlineReplicas: known(brokers),
};

const observed = {
  /** -1 for none. */
  leader: known(broker),
  leaderEpoch: known(epoch),
  partitionEpoch: known(epoch),
  isr: known(brokers),
};

const state = v.object({
  ...observed,
  ...details,
  ...sourced,
  observers: known(brokers),
  highWatermark: known(offset),
  offsets: many(v.object({ broker, endOffset: offset, highWatermark: known(offset) })),
  unclean: known(v.boolean()),
  previousLeader: known(broker),
  underMinIsr: known(v.boolean()),
  /** A broker held this state, but may no longer have been the leader. */
  believed: flag,
  timeInherited: flag,
  /** `time` is only the earliest at which an output showed the state. */
  isSeenLater: v.optional(v.literal(true)),
  orderUnknown: flag,
  /** The state began before the known min.insync.replicas held. */
  predatesMinIsr: v.optional(v.literal(true)),
});

const toolOutput = v.object({
  leader: known(broker),
  isr: known(brokers),
  replicas: known(brokers),
  elr: known(brokers),
  addingReplicas: known(brokers),
  lastKnownElr: known(brokers),
  offlineReplicas: known(brokers),
  takenAt: known(signed),
  isUtc: flag,
  /** Dropped, because it names a file. */
  source: v.fallback(v.null(), null),
  observers: known(brokers),
});

function fact<const Kind extends string, const Fields extends v.ObjectEntries>(
  kind: Kind,
  fields: Fields,
) {
  return v.object({ kind: v.literal(kind), afterState: whole(-1), ...sourced, ...fields });
}

const anyFact = v.variant('kind', [
  fact('proposal', {
    change,
    broker,
    from: brokers,
    to: brokers,
    highWatermark: known(offset),
    endOffset: known(offset),
    outOfSync: many(v.object({ broker, endOffset: offset, lastCaughtUpTime: known(v.number()) })),
    answer: v.picklist(['committed', 'assumed', 'rejected', 'unanswered']),
  }),
  fact('rejectedProposal', {
    broker,
    change: known(change),
    isr: known(brokers),
    error: v.fallback(known(v.pipe(v.string(), v.regex(/^[A-Z_]{1,60}$/))), null),
  }),
  fact('notEnoughReplicas', {
    broker: known(broker),
    isr: known(brokers),
    isrSize: whole(0),
    minIsr: whole(0),
    lastTime: known(signed),
  }),
  fact('truncation', {
    outcome: v.picklist(['attempted', 'removed', 'noEffect', 'belowHighWatermark']),
    broker: known(broker),
    leader: known(broker),
    offset,
    highWatermark: known(offset),
    endOffset: v.optional(offset),
  }),
  fact('failedElection', { strategy: v.fallback(v.null(), null) }),
  fact('restartBlocked', { broker: known(broker), minIsr: known(whole(0)) }),
  fact('detailsChanged', details),
  fact('stale', {
    reason: v.picklist(['olderLeaderEpoch', 'olderPartitionEpoch', 'deposedLeader']),
    observed: v.object(observed),
  }),
  fact('gap', { counter: v.picklist(['leaderEpoch', 'partitionEpoch']), from: epoch, to: epoch }),
  fact('contradiction', {
    reason: v.picklist([
      'twoLeadersInEpoch',
      'twoIsrsInPartitionEpoch',
      'leaderOutsideIsr',
      'isrOutsideReplicas',
      'fetchFromOtherLeader',
    ]),
    observed: v.object(observed),
  }),
  fact('topicDeleted', {}),
]);

function setting<Value extends v.GenericSchema>(value: Value) {
  return v.object({
    value,
    source: v.picklist(['enforced', 'topic', 'dynamic', 'static']),
    certain: flag,
  });
}

const topicSettings = {
  /** min.insync.replicas. A partition can have its own value. */
  minIsr: known(setting(whole(0))),
  /** unclean.leader.election.enable. A partition can have its own value. */
  uncleanElection: known(setting(v.boolean())),
};

export const incidentSchema = v.object({
  /** The partitions. Here and below, a missing field is unknown. */
  partitions: v.pipe(
    v.array(
      v.object({
        topic: text(TOPIC_LENGTH_MAX, 1),
        partition: whole(0),
        replicas: known(brokers),
        fromMetadataDump: flag,
        /** The input gave the topic's id, which rules out a Kafka before 2.8. The id itself is not shared. */
        hadTopicId: v.optional(v.literal(true)),
        omittedStates: v.optional(whole(0), 0),
        ...topicSettings,
        /** The states, in order. */
        states: many(state),
        /**
         * The leader, ISR and lists of replicas in the describe or kcat row that was given last. Restart advice needs
         * it.
         */
        lastOutput: known(toolOutput),
        rivalOutputs: many(toolOutput),
        lateOutages: v.optional(brokers, []),
        hasLateTrouble: flag,
        /** Other events. `afterState` is the index of the state before each. */
        facts: many(anyFact),
      }),
    ),
    v.minLength(1),
  ),
  /** What happened to these partitions' brokers, in time order. */
  brokerEvents: many(
    v.object({
      kind: v.picklist([
        'fenced',
        'unfenced',
        'controlledShutdown',
        'stopped',
        'zkSessionLost',
        'logDirFailed',
        'registered',
        'restarted',
      ]),
      broker,
      sessionExpired: known(v.boolean()),
      ...sourced,
    }),
  ),
  /** Failed fetches, pauses and other signs of trouble with those brokers, with their first and last times. */
  symptoms: many(
    v.object({
      kind: v.picklist(SYMPTOM_KINDS),
      broker,
      observer: known(broker),
      from: signed,
      until: signed,
      ...sourced,
    }),
  ),
  /** The broker.rack of these partitions' brokers, where it is known. */
  zones: v.optional(
    list(v.object({ broker: whole(0), zone: text(LIMITS.zoneCharacters, 1) }), LIMITS.brokers),
  ),
  ...topicSettings,
  /** What the input lacked. A file without this field gives no yes for a restart. */
  doubts: v.optional(
    list(
      v.object({
        kind: v.picklist(DOUBT_KINDS),
        topic: v.optional(text(TOPIC_LENGTH_MAX, 1)),
        absent: v.optional(whole(0)),
        expected: v.optional(whole(0)),
        cutOff: v.optional(whole(0)),
      }),
      100,
    ),
    [{ kind: 'unchecked' }],
  ),
  /** replica.lag.time.max.ms. */
  lagTimeMs: known(setting(whole(0))),
  /** Only the numbers, since a vendor's suffix could name anything. */
  version: v.fallback(
    known(setting(v.pipe(v.string(), v.regex(/^[\d.]{1,20}(?:-ccs|-ce)?$/)))),
    null,
  ),
  mode: known(v.picklist(['kraft', 'zookeeper'])),
});
