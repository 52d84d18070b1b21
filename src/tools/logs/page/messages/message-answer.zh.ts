import type { Translation } from '#i18n/messages';
import type { messageAnswer as english } from './message-answer';

export const messageAnswer: Translation<typeof english> = {
  partitionLabel: '分区',
  meaningLabel: '含义',
  harmlessLabel: '是否无害？',
  harmlessYes: '无害。',
  harmlessNo: '有害。',
  harmlessWhen: '视情况而定。',
  checkLabel: '先检查',
  methodLabel: '查找原因',
  methodLink: '从告警到原因',
  sourceLabel: '源码',
  sourceLink: (file, version) => `Kafka ${version} 中的 ${file}`,
  scenarioLabel: '场景',
  scenarioLink: '看看它是怎样发生的',
};
