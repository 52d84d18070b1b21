import type { Translation } from '#i18n/messages';
import type { teach as english } from './teach';

export const teach: Translation<typeof english> = {
  lead: '这里的一切都不需要账号或服务器。',
  talks: '讲座',
  talksSummary: '放映 5 到 45 分钟的现成讲座（附讲者备注），或自己编排一场。',
  talksAction: '选择讲座',
  handout: '查看讲义',
  video: '视频',
  videoSummary: '把一节课做成带字幕的视频。',
  videoAction: '导出视频',
  showcase: '课堂视频：一分钟看懂 Kafka 复制',
  showcaseVideo: '保存视频',
  showcaseTranscript: '保存文字稿',
  lesson: '课程',
  lessonSummary: '复制一节课，修改它的步骤和问题。',
  lessonAction: '复制并编辑',
  embed: '嵌入',
  embedSummary: '让一节课在你的博客或 wiki 里播放。',
  embedAction: '获取 HTML',
  lessonFor: (use) => `用于“${use}”的课`,
};
