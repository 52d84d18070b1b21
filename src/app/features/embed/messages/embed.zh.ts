import type { embed as english } from './embed';
import type { Translation } from '#i18n/messages';

/** Chinese of embed.ts. */
export const embed: Translation<typeof english> = {
  openInIsrscope: '在 isrscope 中打开',
  newTabHint: '在新标签页中打开',
  embeddedScenario: '嵌入的场景',
  sentence: '解说句',
  why: '原因',
  steps: '步骤',
  stepCounter: (step, steps) => `${step} / ${steps}`,
  play: '播放（空格）',
  pause: '暂停（空格）',
  problem: (parameter, reason) => `请检查嵌入 URL 中的“${parameter}”：${reason}`,
  nothingToShow: '该地址没有指明可以显示的场景。',
  invalidChoice: (value, names) => `“${value}”不是下列之一：${names}`,
  repeatedParameter: '出现了不止一次；以第一个为准',
  unknownParameter: '不是嵌入页面的参数',
  invalidFrame: (value) => `“${value}”不是帧号；场景从头显示`,
  invalidStep: (value) => `“${value}”不是步骤的名称；场景从头显示`,
  overriddenByFrame: '与“frame”同时给出；以“frame”为准',
  invalidOrigin: (value) =>
    `“${value}”不是像 https://school.example 这样的源，因此所在的网页无法控制嵌入的场景`,
  onlyScenarios: '这个网址没有指明场景。要嵌入自己的运行，请使用“分享”给出的链接。',
  startsFromBeginning: (reason) => `${reason}；场景从头显示`,
  wrongModel: (value, model) => `“${value}”不是该场景的模型；以 ${model} 显示`,
};
