import type { Translation } from '#i18n/messages';
import type { miniKafkaConfig as english } from './minikafka-config';

export const miniKafkaConfig: Translation<typeof english> = {
  lagOffsetsLabel: '偏移量上限',
  lagOffsetsHint: 'follower 最多可以落后多少个偏移量（含）。',
  lagTimeHint: 'follower 上次拉取最多可以是多久以前（含）。',
  fetchBytesHint: '一次拉取的字节预算；一个字母的记录占 75 字节。',
};
