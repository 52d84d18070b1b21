import type { BrokerId } from '#core/ids';
import { inQuotes } from '#i18n/words';
import type { AwaitedRecord } from '#lessons/awaited-record';
import { CHOICES_MAX } from '#lessons/lesson-limits';
import { sameValue } from '#lessons/probe';
import {
  PARTITION_COUNTS,
  type Probe,
  type ProbeValue,
  type Question,
  type Scenario,
} from '#lessons/scenario';
import { modelOf } from '#models/index';
import { targets } from '#models/common/messages/targets';
import { editor as t } from './messages/editor';

const VALUE_SHOWN = 40;

/** Something that a prediction can ask about, with a question to start from. */
export interface Topic {
  readonly name: string;
  readonly ask: string;
  readonly about: Probe;
}

/**
 * The topics for a step. The response to a write is among them only if the step has an `awaited` record. `partitions`
 * has the names of a run's partitions if it has several.
 */
export function topicsOf(
  { modelId, config }: Scenario,
  awaited: AwaitedRecord | null,
  partitions: readonly string[] = [],
): readonly Topic[] {
  if (partitions.length > 0) {
    return [
      ...clusterTopics(config.brokers),
      ...responseTopics(awaited),
      ...partitions.flatMap(partitionTopics),
    ];
  }
  const { controller, network } = modelOf(modelId).capabilities;
  const elr: Topic = { name: t().elrTopic, ask: t().elrQuestion, about: { of: 'elr' } };
  const outcome: Topic = {
    name: t().outcomeTopic,
    ask: t().outcomeQuestion,
    about: { of: 'outcome' },
  };
  return [
    { name: t().leaderTopic, ask: t().leaderQuestion, about: { of: 'leader' } },
    { name: t().isrTopic, ask: t().isrQuestion, about: { of: 'isr' } },
    { name: t().watermarkTopic, ask: t().watermarkQuestion, about: { of: 'highWatermark' } },
    { name: t().epochTopic, ask: t().epochQuestion, about: { of: 'leaderEpoch' } },
    ...(network ? responseTopics(awaited) : [outcome]),
    { name: t().readTopic, ask: t().readQuestion, about: { of: 'readValues' } },
    ...(controller ? [elr] : []),
    ...config.brokers.flatMap((broker): Topic[] => [
      { name: t().logTopic(broker), ask: t().logQuestion(broker), about: { of: 'values', broker } },
      {
        name: t().endOffsetTopic(broker),
        ask: t().endOffsetQuestion(broker),
        about: { of: 'logEndOffset', broker },
      },
    ]),
  ];
}

function clusterTopics(brokers: readonly BrokerId[]): readonly Topic[] {
  return [
    ...PARTITION_COUNTS.map((of) => ({
      name: t()[`${of}Topic`],
      ask: t()[`${of}Question`],
      about: { of },
    })),
    ...brokers.map((broker): Topic => ({
      name: t().leaderCountTopic(broker),
      ask: t().leaderCountQuestion(broker),
      about: { of: 'leaderCount', broker },
    })),
  ];
}

function partitionTopics(partition: string): readonly Topic[] {
  const topics = [
    ['leader', t().leaderTopic, t().leaderQuestion],
    ['isr', t().isrTopic, t().isrQuestion],
    ['highWatermark', t().watermarkTopic, t().watermarkQuestion],
    ['leaderEpoch', t().epochTopic, t().epochQuestion],
  ] as const;
  return topics.map(([of, name, ask]) => ({
    name: targets().about(partition, name),
    ask: targets().about(partition, ask),
    about: { of, partition },
  }));
}

function responseTopics(awaited: AwaitedRecord | null): readonly Topic[] {
  if (awaited === null) return [];
  const { values, about } = awaited;
  // A batch has one response, so its first record names it.
  const record = inQuotes(String(values[0]).slice(0, VALUE_SHOWN));
  const ask = about.of === 'callback' ? t().callbackQuestion(record) : t().responseQuestion(record);
  return [{ name: t().responseTopic(record), ask, about }];
}

/** Adds the first of some answers that a question does not offer yet. In a full question it replaces the last choice. */
export function withNextAnswer(question: Question, answers: readonly ProbeValue[]): Question {
  const { choices } = question;
  const answer = answers.find((each) => !choices.some((choice) => sameValue(choice.answer, each)));
  if (answer === undefined) return question;
  return { ...question, choices: [...choices.slice(0, CHOICES_MAX - 1), { answer }] };
}
