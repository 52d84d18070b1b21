import type { scenario } from '../02-three-predicates';
import type { LabelOf } from '#lessons/scenario';
import type { ScenarioTexts } from '#i18n/lesson-texts';

/** Scenario 6.2 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'MiniKafka 中加入 ISR 的三个条件',
  summary: 'follower 必须滞后小、最近拉取过，并拥有每条已提交的记录。每个条件都在临界点上演示。',
  beats: {
    start: {
      name: '三个条件',
      text: '你的 follower 还在运行，却掉出了 ISR。ISR 刷新检查三个条件，图中用三盏灯表示：follower 的滞后、它上次拉取的时间，以及它的日志末端偏移量（LEO）是否到达高水位（HW）。',
    },
    near: {
      name: '滞后恰好等于上限',
      text: 'broker 2 留在 ISR 中，因为滞后等于上限是允许的。它的日志仍是空的，所以高水位停在 0。',
      question: {
        ask: 'broker 2 落后一条记录，滞后上限是 1。刷新之后哪些 broker 在 ISR 中？',
        ifOnly: [null, '滞后必须严格小于上限'],
      },
    },
    far: {
      name: '滞后超过上限',
      text: 'broker 2 落后两条记录，离开 ISR。ISR 中只剩 leader，高水位跳到 2。Kafka 只按时间衡量滞后，所以暂时会留下 broker 2。',
    },
    back: {
      name: 'broker 2 追上',
      text: 'broker 2 拉取两条记录并回到 ISR。每轮拉取最后都会刷新 ISR，而 broker 2 又满足了全部三个条件。在 Kafka 中，每次 ISR 变更都要经 controller 接受。',
    },
    'on time': {
      name: '10 秒没有拉取',
      text: '恰好 10 秒没有拉取，broker 2 仍留在 ISR 中。等于上限同样是允许的。MiniKafka 只在刷新 ISR 时检查时间，而 Kafka 的 leader 会定期检查。',
    },
    late: {
      name: '超过时限',
      text: '一毫秒之后，broker 2 离开 ISR，尽管它拥有每一条记录。MiniKafka 只看 follower 上次何时拉取，Kafka 看的是它上次何时追上。',
      question: {
        ask: 'broker 2 拥有每一条记录，但距上次拉取已比时限多 1 ms。刷新之后哪些 broker 在 ISR 中？',
        ifOnly: ['时限更长，或者只看日志的内容', null],
      },
    },
    visit: {
      name: '空拉取就够了',
      text: '一次没有返回记录的拉取之后，broker 2 回到 ISR。没有可复制的内容，但这次拉取更新了它的上次拉取时间。',
    },
    removed: {
      name: '手动移除 broker 2',
      text: '一条命令把 broker 2 移出 ISR。broker 2 仍满足全部三个条件，此刻刷新一次，不用拉取就能让它回来。在 Kafka 中，follower 只有拉取才能回来。',
    },
    uncovered: {
      name: '落后于高水位',
      text: 'broker 2 的日志末端低于高水位，所以仍在 ISR 之外。它的滞后和拉取时间都没有超限。但 leader 独自提交了“c”，而每个 ISR 成员都必须拥有每条已提交的记录。',
      question: {
        ask: 'broker 2 最近拉取过，落后一条记录。它的日志末端是 2，高水位是 3。刷新之后哪些 broker 在 ISR 中？',
        ifOnly: ['刷新时高水位还是 2', null],
      },
    },
    covering: {
      name: '三个条件都满足',
      text: 'broker 2 拉取“c”并回到 ISR。仅仅滞后小还不够，follower 还需要拥有每条已提交的记录。',
    },
  },
  tryIt: {
    question: 'broker 2 停止拉取。刷新什么时候会移除它？',
    explanation: '只要有一个条件不满足就会被移除。恰好等于上限仍算满足。',
    slider: '刷新发生在',
    switch: { label: '它缺少的记录数', options: ['0', '1', '2'] },
    regions: [
      { name: '留在 ISR 中', headline: '{value} 之后，broker 2 满足全部三个条件，留在 ISR 中。' },
      { name: '落后太多', headline: 'broker 2 落后两条记录，所以刷新移除了它。' },
      { name: '太久没有拉取', headline: 'broker 2 已有 {value} 没有拉取，所以刷新移除了它。' },
    ],
  },
  conclusion: {
    takeaway: 'follower 只有足够接近、最近拉取过，并且拥有每条已提交的记录，刷新才会保留或接纳它。',
  },
};
