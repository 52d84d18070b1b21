import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../k1-07-failed-log-dir-stalls-writes';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'follower 的日志目录故障让 acks=all 停顿',
  summary:
    'follower 的磁盘损坏，它立即掉出 ISR。尽管仍满足 min.insync.replicas，acks=all 的写入还是会超时。',
  beats: {
    start: {
      name: '两块磁盘',
      text: 'broker 3 有两块磁盘，这个副本在磁盘 1 上。主题设置了 min.insync.replicas=2，按理可以容忍失去一个副本。',
    },
    offline: {
      name: '目录离线',
      text: 'broker 3 的目录损坏，controller 把这个副本移出 ISR。broker 靠另一个目录继续运行，所以没有被隔离。',
    },
    timeout: {
      name: '写入超时',
      text: '尽管 ISR 的两个成员都有这条记录，“a”的写入还是超时了。只要一个副本没有被隔离，并且在 replica.lag.time.max.ms 之内追上过，高水位就会等它。broker 3 仍然符合这个条件。',
      question: {
        ask: 'ISR 是 {1, 2}，两个 broker 都很健康。以 acks=all 写入“a”，超时时间为 5 秒，会得到什么响应？',
        ifOnly: [null, 'broker 3 像崩溃之后那样被隔离了', 'ISR 低于 min.insync.replicas'],
      },
    },
    'lag limit': {
      name: '滞后时限已过',
      text: '30 秒的滞后时限过去了，但“a”仍未提交。broker 3 不再拖住高水位，可是还没有任何事件让 leader 重新计算它。',
    },
    recovered: {
      name: '下一次写入成功',
      text: '下一次写入推进了高水位，“b”得到确认。“a”也随之提交，尽管它的生产者收到的是错误。',
    },
  },
};
