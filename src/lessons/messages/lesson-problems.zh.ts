import type { Translation } from '#i18n/messages';
import type { lessonProblems as english } from './lesson-problems';

export const lessonProblems: Translation<typeof english> = {
  noRightChoice: (question, answer) =>
    `问题“${question}”没有正确选项，因此会被跳过。模型的答案是 ${answer}。`,
  questionAboutMissingStep: (question, label) =>
    `问题“${question}”涉及的步骤“${label}”已不存在，因此会被跳过。`,
  questionAboutMissingPartition: (question, partition) =>
    `问题“${question}”涉及的分区 ${partition} 不在这次运行中，因此会被跳过。`,
  goalAboutMissingPartition: (partition) =>
    `挑战的目标涉及的分区 ${partition} 不在这次运行中，因此挑战无法完成。`,
  checkOfMissingStep: (label) => `有一项预期引用了已不存在的步骤“${label}”。`,
  checkFails: (step, field, got, expected) =>
    `步骤“${step}”之后，${field} 是 ${got}，但课程预期为 ${expected}。`,
  unplacedStep: (step) => `步骤“${step}”的命令已被删除，因此该步骤会被跳过。`,
  opensAtMissingStep: (label) => `指向本课程的链接会打开步骤“${label}”，但该步骤已不存在。`,
  challengeAtMissingStep: (label) => `挑战从步骤“${label}”开始，但该步骤已不存在，因此会被跳过。`,
  undeclaredViolation: (invariant, label) =>
    `运行到步骤“${label}”时违反了不变量 ${invariant}，而课程没有这项预期。`,
  absentViolation: (invariant, label) =>
    `课程预期在步骤“${label}”首次违反不变量 ${invariant}，但那里并未发生。`,
  wrongSolution: '挑战的解法无法达到目标，或者目标无需任何操作即可达到。请重新选择目标。',
};
