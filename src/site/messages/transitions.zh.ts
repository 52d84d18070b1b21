import type { Translation } from '../../i18n/messages';
import type { transitions as english } from './transitions';

export const transitions: Translation<typeof english> = {
  'leader-and-followers':
    'follower 可能落后，所以记录到了 leader 还不算安全。Kafka 需要一条规则来判断它何时安全。',
  'how-a-record-is-committed':
    '消费者总是等待提交。生产者可以选择是否等待，这个选择决定了它可能丢失什么。',
  'acks-and-min-isr':
    '使用 acks=all 时，写入要等待整个 ISR。如果不把卡住的 follower 移除，它就会永远阻塞这个分区。',
  'follower-leaves-the-isr':
    '写入恢复了，但少了一个副本。只有 follower 回到 ISR，分区才能找回这个副本。',
  'follower-rejoins-the-isr':
    '到目前为止，出故障的都是 follower。如此小心地维护 ISR，是为了应对 leader 出故障的那一天。',
  'leader-failover':
    '这个 leader 确实崩溃了。但 controller 只能看到心跳缺失，所以它也可能替换一个仍在运行的 leader。',
  'deposed-leader-is-fenced':
    '最后，两个 broker 删除了一条新 leader 没有的记录。它们怎么知道该删什么？被删的会不会是已确认的记录？',
  'log-truncation':
    '截断只删除了未提交的记录，因为新 leader 来自 ISR。但有时已经没有 ISR 成员可以当选。',
  'unclean-leader-election':
    '使用 acks=all 且不进行 unclean 选举时，故障会让生产者收到错误，然后重试。重试本身也有风险。',
  'retries-and-idempotence':
    '以上就是一个分区的复制过程。第二部分把同样的规则用于集群，其中许多分区共用每个 broker。',
  'topic-across-brokers':
    '每个 broker 在各个分区中的角色不同，所以一次崩溃会同时造成几种不同的故障。',
  'one-crash-many-partitions': '崩溃是意外。更多时候是你主动停止 broker，这时的节奏由你掌握。',
  'restarting-a-cluster': '重启之后，每个分区都很健康，但它们的 leader 全在同一个 broker 上。',
  'leader-imbalance':
    '到目前为止，broker 要么在运行，要么已停止。有多块磁盘的 broker 还可能只坏一部分。',
  'disk-failure': '副本用来应对故障。当它们位于不同的可用区时，还能帮你省钱。',
  'reading-from-a-follower':
    '每个副本一直留在创建它的 broker 上。最后一课要迁移一个副本，用的仍是同样的拉取和同样的 ISR。',
  'moving-a-replica':
    '课程到此结束。follower 拉取数据，高水位跟随最慢的 ISR 成员，controller 决定谁是 leader、谁处于同步状态。现在看看这些规则对你自己的集群意味着什么。',
};
