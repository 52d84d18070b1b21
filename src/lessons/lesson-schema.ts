import * as v from 'valibot';
import { ERROR_CODES } from '#core/error-codes';
import type { SimulationEvent } from '#core/event';
import { INTERNALS } from '#core/internals';
import { CLUSTER_STEP_MS_MAX, TITLE_LENGTH_MAX, VALUE_LENGTH_MAX } from '#core/limits';
import { jmxNamesOf } from '#core/metric-name';
import type { ClusterConfig } from '#core/model';
import { SCORE_COUNTS } from '#core/scoreboard';
import { METRIC_TILES_MAX, TOPICS } from '#core/subject';
import { brokerId, brokerList, list, recordValue, signed, text, whole } from '#input/schemas';
import type { Schema } from '#input/validate';
import { MODELS } from '#models/index';
import { anyCommand } from '#models/command-schema';
import {
  CHOICES_MAX,
  LESSON_COMMANDS_MAX,
  LESSON_LIST_MAX,
  LESSON_TEXT_MAX,
  PARTITION_NAME_MAX,
  SOLUTION_MOVES_MAX,
  STEP_NAME_MAX,
  TRY_COMMANDS_MAX,
  TRY_OPTIONS_MAX,
  TRY_REGIONS_MAX,
} from './lesson-limits';
import { MISCONCEPTION_IDS } from './misconception-ids';
import { CHAPTERS, PARTITION_COUNTS, WITHHOLDABLE } from './scenario';
import { SITUATIONS } from './situations';
import { MEASURE_NAMES } from './try-it/measure-names';
import { OPTION_VALUE } from '#input/try-position';
import { REGION_TONES, UNITS } from './try-it/try-it';

/**
 * The schema of a scenario, built in or written by a user. It validates lesson files, and the published JSON Schema is
 * generated from it. lesson-schema.test.ts does not compile unless its output is exactly the type `Scenario`.
 */

const optional = v.exactOptional;
const many = <Item extends v.GenericSchema>(item: Item) => list(item, LESSON_LIST_MAX);

const prose = text(LESSON_TEXT_MAX);
const name = text(TITLE_LENGTH_MAX, 1);
/** A short text that has a default while it is empty. */
const words = text(TITLE_LENGTH_MAX);
/** In a URL, digits alone name a frame. */
const label = v.pipe(text(STEP_NAME_MAX, 1), v.regex(/\D/));
const values = list(recordValue, LESSON_COMMANDS_MAX);
const byBroker = <Value extends v.GenericSchema>(value: Value) =>
  v.record(v.pipe(v.string(), v.regex(/^\d+$/)), value);

const PRODUCE_STATUSES = [
  'pending',
  'acknowledged',
  'refused',
  'fenced',
  'unknown',
  'unanswered',
  'lost',
] as const;

const simpleValue = v.union([signed, text(VALUE_LENGTH_MAX)]);
const probeValue = v.union([
  signed,
  text(VALUE_LENGTH_MAX),
  list(simpleValue, LESSON_COMMANDS_MAX),
]);

/** A topic's name, a hyphen and a number. */
const partitionName = text(PARTITION_NAME_MAX, 1);
const inPartition = { partition: optional(partitionName) };
const partitionCount = v.picklist(PARTITION_COUNTS);

const probe = v.variant('of', [
  v.strictObject({
    of: v.picklist([
      'isr',
      'highWatermark',
      'leader',
      'leaderEpoch',
      'partitionEpoch',
      'elr',
      'outcome',
      'produceResponse',
      'reply',
      'readValues',
    ]),
    ...inPartition,
  }),
  v.strictObject({
    of: v.picklist(['replicaHighWatermark', 'logStartOffset', 'logEndOffset', 'values']),
    broker: brokerId,
    ...inPartition,
  }),
  v.strictObject({
    of: v.picklist(['request', 'answer', 'offset']),
    sentAt: label,
    ...inPartition,
  }),
  v.strictObject({
    of: v.picklist(['callback', 'callbackOffset']),
    value: text(VALUE_LENGTH_MAX),
    ...inPartition,
  }),
  v.strictObject({
    of: v.literal('error'),
    in: v.picklist(['AlterPartitionAnswered', 'FetchAnswered']),
    ...inPartition,
  }),
  v.strictObject({ of: partitionCount }),
  v.strictObject({ of: v.literal('leaderCount'), broker: brokerId }),
  v.strictObject({ of: v.literal('recordPartition'), value: text(VALUE_LENGTH_MAX) }),
]);

const question = v.strictObject({
  ask: prose,
  corrects: optional(v.picklist(MISCONCEPTION_IDS)),
  about: probe,
  choices: list(
    v.strictObject({ answer: probeValue, ifOnly: optional(prose), feedback: optional(prose) }),
    CHOICES_MAX,
  ),
});

const JMX_NAMES = MODELS.flatMap(({ metrics }) => jmxNamesOf(metrics));

const subject = v.strictObject({
  topics: optional(many(v.picklist(TOPICS))),
  brokers: optional(many(brokerId)),
  metrics: optional(list(v.picklist(JMX_NAMES), METRIC_TILES_MAX)),
});

const beat = v.strictObject({
  label,
  name: optional(text(STEP_NAME_MAX)),
  text: prose,
  subject: optional(subject),
});

const partitionExpectation = v.strictObject({
  isr: optional(brokerList),
  highWatermark: optional(signed),
  leader: optional(v.nullable(brokerId)),
  leaderEpoch: optional(signed),
  logEndOffset: optional(byBroker(signed)),
  values: optional(byBroker(values)),
  outcome: optional(v.picklist([...ERROR_CODES, 'acknowledged', 'waiting', 'done'])),
  readValues: optional(values),
  promises: optional(v.record(v.picklist(PRODUCE_STATUSES), whole(0))),
  requests: optional(v.record(label, v.picklist([...PRODUCE_STATUSES, ...ERROR_CODES]))),
  offsets: optional(v.record(label, v.nullable(signed))),
  answers: optional(v.record(label, probeValue)),
  callbacks: optional(v.record(text(VALUE_LENGTH_MAX), name)),
  scoreboard: optional(v.record(v.picklist(SCORE_COUNTS), whole(0))),
  positions: optional(v.record(name, v.nullable(signed))),
  readReplicas: optional(v.record(name, v.nullable(brokerId))),
  replicas: optional(brokerList),
  throttled: optional(v.boolean()),
  logStartOffset: optional(byBroker(signed)),
  partitionEpoch: optional(signed),
  elr: optional(brokerList),
  lastKnownLeader: optional(v.nullable(brokerId)),
  recovering: optional(v.boolean()),
  maximalIsr: optional(v.nullable(brokerList)),
  highWatermarks: optional(byBroker(signed)),
  beliefs: optional(
    byBroker(v.strictObject({ leader: optional(v.nullable(brokerId)), isr: optional(brokerList) })),
  ),
  fenced: optional(brokerList),
  inFlight: optional(many(name)),
});

const expectation = v.strictObject({
  ...partitionExpectation.entries,
  partitions: optional(v.record(partitionName, partitionExpectation)),
  counts: optional(v.record(partitionCount, whole(0))),
  leaderCounts: optional(byBroker(whole(0))),
});

/** Events have no schema. A field that no event has is harmless, because it never matches. */
const eventFields = v.record(
  name,
  v.nullable(v.union([signed, name, v.boolean()])),
) as unknown as Schema<Partial<SimulationEvent>>;

const milestone = v.variant('of', [
  v.strictObject({ of: v.literal('event'), event: eventFields, ...inPartition }),
  v.strictObject({ of: v.literal('state'), expect: expectation }),
  v.strictObject({ of: v.literal('shutDown'), broker: brokerId }),
  v.strictObject({ of: v.literal('lag'), broker: brokerId, records: whole(0), ...inPartition }),
  v.strictObject({ of: v.literal('outOfSync'), broker: brokerId, ...inPartition }),
  v.strictObject({ of: v.literal('removedByLeader'), broker: brokerId, ...inPartition }),
  v.strictObject({ of: v.literal('inSync'), broker: brokerId, ...inPartition }),
  v.strictObject({ of: v.literal('writeWaits'), ...inPartition }),
  v.strictObject({ of: v.literal('isrSize'), members: whole(0), ...inPartition }),
  v.strictObject({ of: v.literal('deposed'), broker: brokerId, ...inPartition }),
]);

const conclusion = v.strictObject({
  takeaway: prose,
  challenge: optional(
    v.strictObject({
      task: prose,
      hint: prose,
      success: prose,
      from: optional(label),
      waitMs: whole(0, CLUSTER_STEP_MS_MAX),
      goal: many(milestone),
      solution: optional(list(anyCommand, SOLUTION_MOVES_MAX)),
      avoid: optional(many(partitionCount)),
    }),
  ),
  related: optional(many(name), []),
});

const positions = list(whole(0), TRY_COMMANDS_MAX);
const measure = v.picklist(MEASURE_NAMES);

const cause = v.variant('of', [
  v.strictObject({ of: v.picklist(['length', 'start', 'count']), commands: positions }),
  v.strictObject({ of: v.literal('number'), commands: positions, field: name }),
  v.strictObject({ of: v.literal('setting'), name }),
]);

const shown = v.variant('at', [
  v.strictObject({ at: v.literal('measure'), measure }),
  v.strictObject({ at: v.picklist(['first', 'last']), event: eventFields }),
  v.strictObject({ at: v.literal('time'), ms: whole(0) }),
  v.strictObject({ at: v.picklist(['repair', 'end']) }),
]);

const picture = { shows: optional(shown), subject: optional(subject) };

const region = v.strictObject({
  name: words,
  headline: optional(prose, ''),
  tone: optional(v.picklist(REGION_TONES)),
  when: optional(
    list(
      v.strictObject({ measure, min: optional(whole(0)), max: optional(whole(0)) }),
      TRY_REGIONS_MAX,
    ),
  ),
  ...picture,
});

const switchOption = v.strictObject({
  value: v.pipe(text(20, 1), v.regex(OPTION_VALUE)),
  name: optional(name),
});

function tryIt(config: Schema<ClusterConfig>) {
  return v.strictObject({
    question: words,
    explanation: optional(prose),
    config: optional(config),
    commands: list(anyCommand, TRY_COMMANDS_MAX),
    slider: v.strictObject({
      label: words,
      varies: cause,
      unit: v.picklist(UNITS),
      from: whole(0),
      to: whole(0),
      step: whole(1),
      start: optional(whole(0)),
    }),
    switch: optional(
      v.strictObject({
        label: name,
        varies: cause,
        start: optional(switchOption.entries.value),
        options: list(switchOption, TRY_OPTIONS_MAX),
      }),
    ),
    outcome: measure,
    outcomeLabel: optional(name),
    regions: optional(list(region, TRY_REGIONS_MAX), []),
    ...picture,
  });
}

const source = v.variant('of', [
  v.strictObject({
    of: v.literal('case'),
    title: prose,
    // The page links to it, so it must not be a script.
    href: v.pipe(prose, v.regex(/^https?:\/\//)),
  }),
  v.strictObject({ of: v.literal('recording'), run: name }),
  v.strictObject({ of: v.literal('proposal'), id: name }),
]);

const narration = { beat: optional(beat), question: optional(question) };

/** The parts that the JSON Schema defines once and refers to. */
export const LESSON_PARTS = {
  beat,
  question,
  expectation,
  partitionExpectation,
  probeValue,
  command: anyCommand,
};

/** The fields of a lesson, in the order of a file. The schema of `config` depends on the model. */
export function lessonEntries(config: Schema<ClusterConfig>) {
  return {
    id: optional(name, 'lesson'),
    number: optional(text(12), ''),
    chapter: optional(v.picklist(CHAPTERS), 'My lessons'),
    title: name,
    summary: optional(prose, ''),
    level: optional(v.picklist(['beginner', 'intermediate', 'advanced'])),
    keywords: optional(many(name)),
    modelId: v.picklist(MODELS.map(({ id }) => id)),
    sources: optional(many(source)),
    internals: optional(many(v.picklist(INTERNALS))),
    withholds: optional(many(v.picklist(WITHHOLDABLE))),
    covers: optional(many(v.picklist(SITUATIONS))),
    config,
    opensAt: optional(label, 'start'),
    start: beat,
    steps: list(v.strictObject({ command: anyCommand, ...narration }), LESSON_COMMANDS_MAX),
    unplaced: optional(many(v.strictObject(narration))),
    afterEnd: optional(list(anyCommand, LESSON_COMMANDS_MAX)),
    tryIt: optional(tryIt(config)),
    conclusion: optional(conclusion),
    checks: optional(many(v.strictObject({ after: label, expect: expectation })), []),
    breaks: optional(many(v.strictObject({ invariant: name, at: label })), []),
  };
}

/** Leaves `config` to the model's own schema, which the reader applies once it knows the model. */
export const lessonSchema = v.strictObject(lessonEntries(v.any()));
