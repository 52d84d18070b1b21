import type { Translation } from '#i18n/messages';
import type { ownLessons as english } from './own-lessons';

export const ownLessons: Translation<typeof english> = {
  theLesson: '该课程',
  problemAtLine: (file, line, problem) => `${file} 第 ${line} 行：${problem}`,
  problemInField: (file, field, problem) => `${file} 的 ${field}：${problem}`,
  neverCame: '这一行等待的事件始终没有发生。',
  waitAdvice: '这一行之前的事件不算数。要等得更久，请加上 limit=5min。',
  solutionAdvice:
    '这个解法达不到目标，或者不用它也能达到目标。挑战从最后一步开始，除非用“from:”指定另一个步骤的标签。',
  expectAdvice: 'expect 在所在代码块的最后一条命令之后检查；要更早检查，请另起一个步骤。',
  copyTitle: (title) => `${title}（副本）`,
  startName: '开始',
  startCaption: '集群启动。',
  tooManyCommands: (count, limit) => `此运行有 ${count} 条命令，而一节课程最多只能有 ${limit} 条。`,
  branchEarlier: '请在更早的位置创建分支，再把该分支转为课程。',
  proposingSteps: '正在生成建议的步骤…',
  acknowledgedName: '写入已确认',
  timeName: (time) => `${time} 时`,
  findingSolution: '正在检查挑战是否可解…',
  task: '让集群达到以下状态。',
  success: '集群已达到目标。',
  goalBeforeStart: '目标必须在挑战的起点之后。请把播放头移到更晚的时刻。',
  goalAlreadyMet:
    '学习者无需任何操作就能得到这些 leader 和 ISR。请把播放头移到命令已改变它们的时刻，或另选起点。',
  goalOutOfReach: (most) =>
    `学习者无法用课程中至多 ${most} 条命令达到此状态。它可能转瞬即逝，或取决于时机。请选择一个持续的状态，或另选起点。`,
};
