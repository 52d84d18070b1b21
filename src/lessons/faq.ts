import type { QuestionGroup } from './faq-entry';
import { miniKafkaQuestions } from './faq/minikafka';
import { leavingQuestions } from './faq/leaving-the-isr';
import { rejoiningQuestions } from './faq/rejoining-the-isr';
import { monitoringQuestions } from './faq/monitoring';

/** All questions in page order: leaving the ISR, rejoining it, metrics, and how MiniKafka differs. */
export const questionGroups: readonly QuestionGroup[] = [
  ...leavingQuestions,
  ...rejoiningQuestions,
  ...monitoringQuestions,
  ...miniKafkaQuestions,
];
