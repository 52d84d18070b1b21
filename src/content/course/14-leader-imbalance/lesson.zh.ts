import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'Leader 不均衡',
  summary: '几次重启之后，一个 broker 成了所有分区的 leader。首选副本选举让 leader 重新分散。',
  beats: {
    start: {
      name: '首选 leader',
      text: '你为升级停掉一个 broker，另一个的负载就翻了一倍。分区副本列表中的第一个 broker 是它的首选 leader。Kafka 创建主题时会把它们均匀分开，所以起初每个 broker 都是一个分区的 leader。',
    },
    shutdown: {
      name: 'broker 2 关闭',
      text: 'broker 2 关闭，broker 1 接手 orders-1。controller 选的是该分区列表（2、1、3）中下一个同步副本，不考虑那个 broker 已经是多少分区的 leader。',
    },
    returns: {
      name: 'broker 2 只当 follower',
      text: 'broker 2 重新加入所有 ISR，但不是任何分区的 leader。broker 归来时，只有没有 leader 的分区才会举行选举。',
      question: {
        ask: 'broker 2 重启。重新加入所有 ISR 之后，它会是几个分区的 leader？',
        ifOnly: [null, '首选 leader 一同步就会接任'],
      },
    },
    imbalanced: {
      name: 'leader 全在 broker 1 上',
      text: 'broker 3 也重启了，现在 broker 1 是全部三个分区的 leader。每个分区都很健康，所以副本不足的告警发现不了这种不均衡。',
    },
    load: {
      name: '一个 broker 承担全部写入',
      text: '“a”、“b”和“c”进入三个分区，却都要经过 broker 1。它要服务所有生产者和 follower，默认还要服务所有消费者。',
    },
    preferred: {
      name: '首选副本选举',
      text: '首选副本选举把分区还给各自的 broker。首选 leader 已经同步，所以不需要复制任何记录。运维人员用 kafka-leader-election.sh 发起这种选举。',
    },
    waiting: {
      name: 'broker 3 又成为 follower',
      text: 'broker 3 又重启了一次，这次没有运维人员介入。broker 1 接手了 orders-2。默认情况下，controller 每五分钟也会自动举行一次首选副本选举。',
    },
    automatic: {
      name: '定期选举',
      text: 'controller 的定期选举把 orders-2 还给它的首选 leader，即 broker 3。如果 auto.leader.rebalance.enable=false，不均衡会一直持续到有人处理。',
      question: {
        ask: '没有人操作集群。controller 下一次定期选举之后，哪个 broker 会是 orders-2 的 leader？',
        ifOnly: [
          null,
          'auto.leader.rebalance.enable 被关闭了',
          'controller 让各个副本轮流担任 leader',
        ],
      },
    },
    'too early': {
      name: '选举需要同步副本',
      text: 'broker 3 再一次关闭，这时为 orders-2 发起的首选副本选举失败了。首选 leader 是 broker 3，它不在 ISR 中。运维人员收到 PREFERRED_LEADER_NOT_AVAILABLE，分区仍归 broker 1。',
    },
  },
  tryIt: {
    question: '两个 broker 重启了。它们何时再当 leader？',
    explanation:
      '除非关闭该功能，controller 每五分钟检查一次是否失衡。首选副本选举可以立即做到同样的事。',
    slider: '重启之后经过的时间：',
    regions: [
      {
        name: '失衡',
        headline: '{value} 后每个副本都已同步，但 broker 1 仍是全部 {outcome} 个分区的 leader。',
      },
      { name: '均衡', headline: 'controller 的定期检查已把每个分区交还给首选 leader。' },
    ],
  },
  conclusion: {
    takeaway:
      '流量全压在一个 broker 上，是因为重启后的 broker 都成了 follower。首选副本选举把 leader 移回去，可以手动发起，也会每五分钟自动进行。',
    task: 'broker 3 已经关闭。不要等五分钟，让每个分区都恢复首选 leader。',
    hint: '先重启 broker 3 并运行时钟，让它回到 ISR。再从 controller 的菜单发起首选副本选举。',
    success:
      '每个分区都恢复了首选 leader。broker 3 必须先回到 ISR，而且只有选举才能把 leader 身份还给它。',
  },
};
