import type { Translation } from '#i18n/messages';
import type { comparisons as english } from './comparisons';

export const comparisons: Translation<typeof english> = {
  twoRuns: (one, other) => `“${one}”与“${other}”的比较`,
  changedRun: (title, changes) => `“${title}”与 ${changes} 的比较`,
  asConfigured: '原有配置',
  unknownComparison: (id) => `没有名为“${id}”的比较。`,
  unknownRun: (id) =>
    `这个浏览器里没有运行或场景“${id}”。你自己的运行只能在保存它们的浏览器里比较。`,
  unknownSetting: (name) => `这个运行没有设置“${name}”。`,
  unknownChoice: (value, setting, choices) =>
    `“${value}”不是 ${setting} 的取值。可选的值有 ${choices}。`,
  invalidValue: (setting, reason) => `${setting} 不能取这个值：${reason}。`,
  differentModels:
    'MiniKafka 的运行无法与 Kafka 的运行对齐。“MiniKafka 与 Kafka 对比”页面比较了这两个模型。',
  chooseAnother: '请打开一个运行，并在菜单中选择“与…比较”。',
};
