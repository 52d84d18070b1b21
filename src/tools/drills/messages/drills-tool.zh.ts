import type { Translation } from '../../../i18n/messages';
import type { drillsTool as english } from './drills-tool';

export const drillsTool: Translation<typeof english> = {
  title: '值班演练',
  homeworkTitle: '作业',
  submissionTitle: '提交的作业',
  gradeTitle: '批改作业',
  question: '要值班了？',
  invitation: '在值班演练中找出隐藏的故障',
  summary: '告警响了，故障却看不见。找到它并修复。',
};
