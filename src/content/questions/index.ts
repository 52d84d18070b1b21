import type { QuestionGroup } from './entry';
import { miniKafkaQuestions } from './minikafka';
import { leavingQuestions } from './leaving-the-isr';
import { rejoiningQuestions } from './rejoining-the-isr';
import { operatingQuestions } from './operating';
import { monitoringQuestions } from './monitoring';

/** All questions in page order: leaving the ISR, rejoining it, metrics, symptoms and settings, and how MiniKafka differs. */
export const questionGroups: readonly QuestionGroup[] = [
  ...leavingQuestions,
  ...rejoiningQuestions,
  ...monitoringQuestions,
  ...operatingQuestions,
  ...miniKafkaQuestions,
];
