import type { videoCaptions as english } from './video-captions';
import type { Translation } from '#i18n/messages';

/** Chinese of video-captions.ts. */
export const videoCaptions: Translation<typeof english> = {
  answer: (letter, text) => `答案 ${letter}。${text}`,
  frame: (index, time, sentence) => `第 ${index} 帧，${time}：${sentence}`,
  sectionChapter: (section, title) => `${section}：${title}`,
  takeaway: '要点',
  openPath: (path) => `在 isrscope 中动手试试：/${path}`,
  courseTitle: '完整教程',
  end: '结尾',
  question: (ask) => `**问题。** ${ask}`,
  transcriptAnswer: (letter, label) => `**答案 ${letter}：** ${label}`,
  transcriptSummary: (model, summary) => `${model}。${summary}`,
};
