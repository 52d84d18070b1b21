import type { Translation } from '#i18n/messages';
import type { notes as english } from './notes';

export const notes: Translation<typeof english> = {
  noNotes: '这次运行没有备注：它是手工操作得到的，或设置与场景不同。它的命令列在“事件”中。',
  persistenceHeading: '会保留什么',
  persistenceNote: (title) =>
    `重新加载页面不会改变任何东西：运行、分支和播放头都保存在这个浏览器里。浏览器可能删除这些数据，Safari 会在七天未访问后删除，因此请把重要的运行存为文件。重启集群是模型的一条命令：${title} 会重新计算 ISR 和高水位，而等待中的请求不会再有人响应。`,
  sourcesHeading: '出处',
  newTabSuffix: '，在新标签页打开',
  recordingSource: (run) => `真实集群的录制运行 ${run}`,
  kipSource: (id) => `${id}，见 Kafka 的提案列表`,
};
