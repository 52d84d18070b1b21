import type { Translation } from '#i18n/messages';
import type { markdownErrors as english } from './markdown-errors';

export const markdownErrors: Translation<typeof english> = {
  openFrontMatter: '从这里开始的设置没有结束。请在最后一项设置之后加一行 ---',
  openFence: (fence) => `这个代码块没有结束。请在它的最后一行之后加一行 ${fence}`,
  unnamedBlock: '这个代码块没有名称。命令请写 ```run，问题请写 ```predict',
  secondBlock: (name) => `一个课程只能有一个“${name}”代码块。请删去一个`,
  secondTakeaway: '一个课程只能有一条要点。请合并它们，或把其中一条改为解说',
  secondPrediction: '一个步骤只能有一道预测题。请用标题开始另一个步骤',
  noCommands:
    '课程里没有命令。请写一个标题，再在下面写一个 ```run 代码块，其中有“produce a”这样的命令',
  needsHeading: '这一行针对的是一个步骤。请在它的代码块上方加一个标题，例如“## 第一次写入”',
  textWithoutStep: '带 {-} 的标题不是步骤，所以不能有解说。请删去 {-} 或这段文字',
  tooManyCommands: (most) => `一个课程最多有 ${most} 条命令。请把它分成两个`,
  tooManyLines: (most) => `一个课程最多有 ${most} 行。请把它分成两个`,
  longText: (most) => `这段文字超过了 ${most} 个字符。请缩短，或分到几个步骤里`,
  longLine: (most) => `这一行超过了 ${most} 个字符。请缩短`,

  notYaml: '这里应当是“名称: 值”这样的一行。同一列表或分组的各行要有相同的缩进，带冒号的值要加引号',
  inRunBlock: (example) => `这项设置由命令给出。请在 run 代码块中写“${example}”`,
  inFrontMatter: (example) => `这项设置应写作“${example}”`,
  tooFewBrokers: (count) => `${count} 个副本需要同样多的 broker。请写“brokers: ${count}”`,
  settingBesideConfig: '“config”包含全部配置，请把这项设置移到其中',
  baseOfOtherModel: '这个基础配置属于另一个模型。请删去“model”或“base”',

  commandUnknown: (name, advice) => `“${name}”不是命令。${advice}`,
  optionUnknown: (name, advice) => `这一行不接受“${name}=”。${advice}`,
  choiceUnknown: (name, advice) => `这里不能用“${name}”。${advice}`,
  settingUnknown: (name, advice) => `模拟器没有“${name}”这项设置。${advice}`,
  fieldUnknown: (name, advice) => `这里没有“${name}”。${advice}`,
  blockUnknown: (name, advice) => `课程中没有“${name}”代码块。${advice}`,
  mayMean: (name) => `你想写的可能是“${name}”`,
  chooseFrom: (names) => `请从以下名称中选择：${names}`,
  removeIt: '请删去它',

  missingWord: (usage) => `这一行不完整。请写“${usage}”`,
  missingChoice: (start, names) => `“${start}”之后应当是以下名称之一：${names}`,
  extraWord: (word, usage) => `这里不应有“${word}”。请写“${usage}”`,
  noValue: (name) => `“${name}=”没有值。请在它后面写一个值`,
  noName: '“=”前面需要名称，例如“acks=1”',
  openQuote: '这一行有一个引号没有闭合',
  notABroker: (word) => `“${word}”不是 broker。请写 broker 的编号，开始时 broker 1 是 leader`,
  noUnit: (number) => `时间需要单位。请写“${number}s”或“${number}ms”`,
  waitFor: '要等待某个事件，请写“wait until”，例如“wait until leaderChange”',
  givenTwice: (name) => `“${name}”出现了两次。请删去一个`,
  needsOneValue: (name) => `“${name}”只接受一个值。带逗号的文字要加引号`,
  needsPart: (name, example) => `“${name}”有多个部分，请指明其中一个，例如“${example}”`,
  hasNoParts: (name) => `“${name}”没有更小的部分，它后面必须是“=”`,

  predictionWithoutCommand: '预测题在命令之前提出，所以它的步骤需要一个 ```run 代码块',
  noQuestion: '预测题以问题开头，写在 ```predict 的下一行',
  tooFewChoices: '预测题至少需要两个选项，每个选项占一行，以“- ”开头',
  noAnswer: '选项先写答案，再写反馈，例如“- 2: leader 还在等待。”',
  notBrokers: (answer) => `“${answer}”不是 broker 列表。请写成“- 2, 3”，反馈写在冒号之后`,
  unknownCause:
    '“varies”接受一项设置，或“length of pause 1”“start of crash 1”“count of produce”这样的写法',
  noSuchCommand: (start) => `“试一试”的命令中没有以“${start}”开头的`,
};
