import type { Translation } from '../../i18n/messages';
import type { transitions as english } from './transitions';

export const transitions: Translation<typeof english> = {
  'leader-and-followers':
    '在 follower 复制一条记录之前，一次崩溃就可能让它丢失。那么 Kafka 什么时候才认为一条记录是安全的？',
  'how-a-record-is-committed':
    '消费者总是等待提交。生产者可以选择是否等待，这个选择决定了它可能丢失什么。',
  'acks-and-min-isr':
    '使用 acks=all 时，写入要等待整个 ISR。如果不把卡住的 follower 移除，它就会永远阻塞这个分区。',
  'follower-leaves-the-isr':
    '写入恢复了，但少了一个副本。只有 follower 回到 ISR，分区才能找回这个副本。',
  'follower-rejoins-the-isr':
    '到目前为止，出故障的都是 follower。当 leader 出故障时，controller 根据 ISR 决定谁可以接替。',
  'leader-failover':
    '这个 leader 确实崩溃了。但 controller 只能看到心跳缺失，所以它也可能替换一个仍在运行的 leader。',
  'deposed-leader-is-fenced':
    '被罢免的 leader 可能留有新 leader 从未收到的记录。它必须先删除这些记录，才能作为 follower 继续复制。',
  'log-truncation':
    '截断只删除了未提交的记录，因为新 leader 来自 ISR。但有时已经没有 ISR 成员可以当选。',
  'unclean-leader-election':
    '你已经看到了丢失已确认记录的两种方式。相反的情况也会发生：看似失败的写入可能被保存两次。',
  'retries-and-idempotence':
    '以上就是一个分区的复制过程。第二部分把同样的规则用于集群，其中许多分区共用每个 broker。',
  'topic-across-brokers':
    '一个 broker 是某些分区的 leader，又是另一些分区的 follower，所以一次崩溃会同时造成几种不同的故障。',
  'one-crash-many-partitions': '崩溃是意外。更多时候是你主动停止 broker，这时的节奏由你掌握。',
  'restarting-a-cluster': '安全的重启能保证写入不中断，却不能保证负载均衡。',
  'leader-imbalance':
    '到目前为止，每块磁盘都正常。一块磁盘出故障时，broker 可能继续运行，却失去一部分副本。',
  'disk-failure':
    '为了应对整个可用区的故障，你会把每个副本放在不同的可用区。这样更安全，但跨可用区的流量要花钱。',
  'reading-from-a-follower':
    '每个副本一直留在创建它的 broker 上。最后一课要迁移一个副本，用的仍是同样的拉取和同样的 ISR。',
  'moving-a-replica':
    '课程到此结束。follower 拉取数据，高水位跟随最慢的 ISR 成员，controller 决定谁是 leader、谁处于同步状态。现在看看这些规则对你自己的集群意味着什么。',
};
