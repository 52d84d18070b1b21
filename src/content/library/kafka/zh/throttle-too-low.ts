import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../k9-08-throttle-too-low';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '限流的重新分配永远无法完成',
  summary: '限流速率高于写入速率，新副本却越落越远，因为同步副本的复制流量也占用限流额度。',
  beats: {
    start: {
      name: '持续写入的生产者',
      text: '生产者每 4 秒向 broker 1 和 2 写入一条记录。这里每条记录按 1 MB 计算，也就是 250 kB/s。',
    },
    started: {
      name: '限流为 300 kB/s',
      text: '运维人员把 broker 2 的副本迁到 broker 3，限流为 300 kB/s。这高于生产者的写入速率，按理 broker 3 会慢慢追上。',
    },
    behind: {
      name: 'broker 3 越落越远',
      text: 'broker 3 越落越远，重新分配永远无法完成。leader 发给 broker 2 的数据不会被延迟，却要计入限流额度，留给 broker 3 的太少了。',
      question: {
        ask: 'broker 3 已经复制了六条记录中的一条。接下来的 40 秒内，生产者再写十条，而 300 kB/s 足够复制十二条。broker 3 的日志末端偏移量会是多少？',
        ifOnly: [null, '只有新副本的流量计入限流额度', '重新分配没有限流'],
      },
    },
    raised: {
      name: '调高限流速率',
      text: '运维人员把限流调高到 5 MB/s，重新分配随即完成。leader 的限流速率必须高于写入速率乘以新旧 follower 的总数。',
    },
  },
};
