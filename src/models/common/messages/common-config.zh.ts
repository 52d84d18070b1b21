import type { Translation } from '../../../i18n/messages';
import type { commonConfig as english } from './common-config';

export const commonConfig: Translation<typeof english> = {
  brokersLabel: 'broker 列表',
  brokersHint: 'id 列表，最多六个；列在最前的在开始时当 leader。',
  minIsrHint: 'acks=all 所需的最小 ISR，leader 也算在内。',
  startLabel: '起始时钟（ms）',
};
