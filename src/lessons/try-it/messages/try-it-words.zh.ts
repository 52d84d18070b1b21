import type { Translation } from '#i18n/messages';
import type { tryItWords as english } from './try-it-words';

export const tryItWords: Translation<typeof english> = {
  atLeast: (time) => `至少 ${time}`,
  result: (name, outcome) => `${name}：${outcome}。`,
  resultStep: '结果',
  defaultQuestion: '拖动时会发生什么变化？',
  defaultLabel: '数值：',
  defaultRegion: (number) => `区域 ${number}`,
  sameCause: '滑块和开关改变的是同一项，请为其中一个另选一项',
  noTryIt: '这节课没有“试一试”',
  noSwitch: '这个“试一试”没有开关',
  noSuchOption: (option, options) => `开关没有“${option}”这个值，只有 ${options}`,
  noSuchValue: (value, from, to, step) =>
    `滑块没有 ${value} 这个值：它从 ${from} 到 ${to}，步长为 ${step}`,
  labelTaken: (label) => `链接用“${label}”表示“试一试”，请给那个步骤换一个标签`,
  tooFewValues: '滑块至少需要两个值，请提高终点或减小步长',
  tooManyValues: (count, most) => `范围内有 ${count} 个值，上限是 ${most}，请加大步长或缩小范围`,
  tooFewOptions: '开关至少需要两个选项，且值各不相同',
  runTooLong: (minutes) => `“试一试”的运行最长 ${minutes} 分钟，请缩短运行或范围`,
  noSuchCommand: (count) => `请用位置指定“试一试”中的命令，位置从 0 起且小于 ${count}`,
  valueOutOfRange: (value, most) => `${value} 不是 0 到 ${most} 之间的整数`,
};
