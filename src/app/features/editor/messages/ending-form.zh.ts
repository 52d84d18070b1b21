import type { Translation } from '#i18n/messages';
import type { endingForm as english } from './ending-form';

export const endingForm: Translation<typeof english> = {
  endingTab: '结尾',
  playsOn: '运行在最后一个步骤之后仍会继续，且没有说明。',
  endAtLastStep: '在最后一个步骤结束课程',
  restIsKept: '课程到此结束。运行的其余部分已保存，但不会播放。',
  restoreRest: '恢复运行的其余部分',
  takeawayLabel: '要点',
  takeawayPlaceholder: '学习者应该记住什么？',
  challengeHeading: '挑战',
  challengeHint: '把播放头移到学习者需要达到的状态。编辑器会检查课程自身的命令能否达到它。',
  newGoalHeading: '更换目标',
  newGoalHint: '新目标也会替换解法。',
  stateLabel: '要达到的状态',
  atPlayhead: '播放头处',
  startLabel: '起点',
  nearestStart: '自动',
  stepOption: (name, time) => `${name}（${time}）`,
  makeGoal: '将此状态设为目标',
  goal: (goal) => `目标：${goal}。`,
  startsAt: (step) => `学习者从步骤“${step}”开始。`,
  taskLabel: '任务',
  hintLabel: '解法（按需显示）',
  successLabel: '完成后显示的文字',
  removeChallenge: '删除挑战',
};
