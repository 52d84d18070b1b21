import type { scenario } from '../02-three-predicates';
import type { LabelOf } from '../../../../lessons/scenario';
import type { ScenarioTexts } from '../../../../i18n/lesson-texts';

/** Scenario 6.2 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'MiniKafka 中加入 ISR 的三个条件',
  summary: 'follower 必须滞后小、最近拉取过，并拥有每条已提交的记录。每个条件都在临界点上演示。',
  beats: {
    start: {
      name: '三个条件',
      text: 'ISR 刷新对每个 follower 检查三个条件。这里 broker 2 最多可以落后一条记录，距上次拉取不能超过 10 秒，而且日志必须到达高水位。',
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
      text: 'broker 2 落后两条记录，离开 ISR。ISR 中只剩 leader，高水位跳到 2，尽管其他 broker 都没有这些记录。',
    },
    back: {
      name: 'broker 2 追上',
      text: 'broker 2 拉取两条记录并回到 ISR。每轮拉取最后都会刷新 ISR，而 broker 2 又满足了全部三个条件。',
    },
    'on time': {
      name: '10 秒没有拉取',
      text: '恰好 10 秒没有拉取，broker 2 仍留在 ISR 中。等于上限同样是允许的。MiniKafka 只在刷新 ISR 时检查时间。',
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
      text: '一条命令把 broker 2 移出 ISR。broker 2 仍满足全部三个条件，此刻刷新一次，不用拉取就能让它回来。',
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
};
