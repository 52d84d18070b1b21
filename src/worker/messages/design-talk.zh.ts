import type { Translation } from '#i18n/messages';
import type { designTalk as english } from './design-talk';

export const designTalk: Translation<typeof english> = {
  sandboxTitle: '沙盒，我的设计',
  title: (day) => `我的设计：${day}`,
  choicesHeading: '七个设计选择',
  choicesNote: '请听众猜一猜，这个设计能挺过哪些故障。',
  outcomesHeading: (count, total) => `${total} 天中挺过 ${count} 天`,
  outcomesNote: '每个结果都由模拟器算出，链接会打开这个设计。',
  morningName: '事发之前',
  morning: '商店已经保存了三个订单。商店就是生产者，每个订单是一条记录。',
  writingHeading: '订单如何保存',
  recoveryHeading: '集群如何恢复',
  daysHeading: '这个设计在每一天的表现',
  row: (name, value) => `${name}：${value}`,
  outcomeName: '结果',
  earlier: (events) => `在此之前：${events}`,
};
