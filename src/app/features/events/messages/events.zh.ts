import type { Translation } from '#i18n/messages';
import type { events as english } from './events';

export const events: Translation<typeof english> = {
  loading: '正在加载事件…',
  visibleRange: (first, last, value) =>
    `共 ${value} 帧，这里是播放头附近的第 ${first} 到 ${last} 帧。`,
  idleSuffix: (duration) => `，此前 ${duration} 没有事件`,
  transcriptLink: '整个运行的文字版',
};
