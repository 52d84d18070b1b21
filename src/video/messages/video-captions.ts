import { messages, type Value } from '#i18n/messages';

/** The fixed texts in a video’s captions and transcript. */
export const videoCaptions = messages('video-captions', {
  answer: (letter: Value, text: Value) => `Answer ${letter}. ${text}`,
  frame: (index: Value, time: Value, sentence: Value) => `Frame ${index}, ${time}: ${sentence}`,
  sectionChapter: (section: Value, title: Value) => `${section}: ${title}`,
  takeaway: 'Takeaway',
  openPath: (path: Value) => `Try it in isrscope: /${path}`,
  courseTitle: 'The whole course',
  end: 'End',
  question: (ask: Value) => `**Question.** ${ask}`,
  transcriptAnswer: (letter: Value, label: Value) => `**Answer ${letter}:** ${label}`,
  transcriptSummary: (model: Value, summary: Value) => `${model}. ${summary}`,
});
