import type { Translation } from '#i18n/messages';
import type { drillsTool as english } from './drills-tool';

export const drillsTool: Translation<typeof english> = {
  homeworkTitle: '作业',
  submissionTitle: '提交的作业',
  gradeTitle: '批改作业',
  invitation: '在演练中找出隐藏的故障',
  summary: '告警响了，故障却看不见。找到它并修复。',
  title: '演练',
  homeworkSummary: '用一个链接给全班布置挑战和演练，再为交回的链接评分。',
  setHomework: '布置作业',
};
