import { CHOICES_MAX } from '../../../lessons/lesson-limits';
import { sameValue } from '../../../lessons/probe';
import type { Probe, ProbeValue, Question, Scenario } from '../../../lessons/scenario';
import { modelOf } from '../../../models';
import { editor as t } from './messages/editor';

/** Something that a prediction can ask about, with a question to start from. */
export interface Topic {
  readonly name: string;
  readonly ask: string;
  readonly about: Probe;
}

export function topicsOf({ modelId, config }: Scenario): readonly Topic[] {
  const { controller, network } = modelOf(modelId).capabilities;
  const elr: Topic = { name: t().elrTopic, ask: t().elrQuestion, about: { of: 'elr' } };
  return [
    { name: t().leaderTopic, ask: t().leaderQuestion, about: { of: 'leader' } },
    { name: t().isrTopic, ask: t().isrQuestion, about: { of: 'isr' } },
    { name: t().watermarkTopic, ask: t().watermarkQuestion, about: { of: 'highWatermark' } },
    { name: t().epochTopic, ask: t().epochQuestion, about: { of: 'leaderEpoch' } },
    network
      ? { name: t().responseTopic, ask: t().responseQuestion, about: { of: 'produceResponse' } }
      : { name: t().outcomeTopic, ask: t().outcomeQuestion, about: { of: 'outcome' } },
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

/** Adds the first of some answers that a question does not offer yet. In a full question it replaces the last choice. */
export function withNextAnswer(question: Question, answers: readonly ProbeValue[]): Question {
  const { choices } = question;
  const answer = answers.find((each) => !choices.some((choice) => sameValue(choice.answer, each)));
  if (answer === undefined) return question;
  return { ...question, choices: [...choices.slice(0, CHOICES_MAX - 1), { answer }] };
}
