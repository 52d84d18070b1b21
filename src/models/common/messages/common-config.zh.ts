import type { Translation } from '#i18n/messages';
import type { commonConfig as english } from './common-config';

export const commonConfig: Translation<typeof english> = {
  brokersLabel: 'broker 列表',
  brokersHint: '最多六个 broker id。只有一个分区时，第一个是初始 leader。',
  minIsrHint: 'acks=all 所需的最小 ISR，leader 也算在内。',
  startLabel: '起始时钟（ms）',
};
