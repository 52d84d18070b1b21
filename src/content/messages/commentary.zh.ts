import type { Translation } from '#i18n/messages';
import type { commentary as english } from './commentary';

export const commentary: Translation<typeof english> = {
  decidesTitle: '谁来决定',
  decidesText:
    '一个 follower 掉出同步副本集合（ISR），后来又回来。这由谁决定，其他节点又怎么知道？这件事是分工完成的。只有 leader 会收到 follower 的拉取请求，所以由它发现落后并提议新的 ISR。controller 检查每个提议，在它接受之前 ISR 不会改变。follower 没有发言权。',
  decidesToday:
    'controller 不只是保存 ISR。如果一个 broker 不再发送心跳或者正在关闭，controller 会自行把它移出 ISR。',
  leavesTitle: 'follower 如何掉出 ISR',
  leavesText:
    '每次拉取都带着 follower 需要的下一个 offset，leader 由此知道它的进度。leader 记下每个 follower 最近一次追上的时间，并与 replica.lag.time.max.ms 比较，每个这样的周期比较两次。默认值是 30 秒，这个集群用的是 10 秒。如果有 follower 超过上限，leader 就向 controller 发送 AlterPartition 请求，提议更小的 ISR。',
  leavesToday:
    '沉默本身不算落后。拥有 leader 全部记录的 follower 总能通过这项检查，无论它上次拉取是多久以前。',
  spreadsTitle: '变更如何传播',
  spreadsText:
    'controller 把新的 ISR 写入元数据日志，并响应 leader。leader 得知之前，仍然等待旧 ISR 的全部成员，因为其中任何一个都还可能当选。',
  spreadsToday:
    'controller 不再发送 LeaderAndIsr 请求，那属于使用 ZooKeeper 的集群。每个 broker 按自己的节奏拉取元数据日志。',
  writesTitle: '更小的 ISR 对写入意味着什么',
  writesText:
    '高水位现在取决于更少的副本。acks=all 的写入又能成功了，但已提交记录的副本变少了。如果 ISR 小于 min.insync.replicas，leader 会以 NOT_ENOUGH_REPLICAS 拒绝新的 acks=all 写入。',
  writesToday:
    '低于下限时，高水位不再推进。因此已经在等待的写入会超时，除非有足够的副本及时回来。在 Kafka 3.7 之前，它会以 NOT_ENOUGH_REPLICAS_AFTER_APPEND 失败。',
  rejoinsTitle: 'follower 如何回到 ISR',
  rejoinsText:
    'follower 从不申请回来，它只是继续拉取。当某次拉取表明它的进度已经足够时，leader 用同一种请求提议更大的 ISR，写入也重新等待这个 follower。',
  rejoinsToday:
    'follower 不必追到 leader 日志的末尾。它必须达到高水位，以及当前 leader epoch 的起点。',
  fencingTitle: '被取代的 leader 为什么改不了 ISR',
  fencingText:
    '被孤立的 leader 只看到 follower 不再拉取，于是试图移除它们。而此时其中一个可能已经是真正的 leader。所以每次选举都会提高 leader epoch，每个提议都带着发送者所知的 epoch。controller 以 FENCED_LEADER_EPOCH 拒绝较旧的 epoch。',
  fencingToday:
    'leader epoch 只是检查之一。提议还必须带有当前的分区 epoch，ISR 变更提高的正是这个数。',
  metricsTitle: '哪些指标会变化',
  metricsText:
    'broker 1 把移除 broker 3 计入 IsrShrinksPerSec，把它的回归计入 IsrExpandsPerSec。在这两者之间，它的 UnderReplicatedPartitions 是 1。UnderMinIsrPartitionCount 保持为 0，因为两个副本满足这个主题的下限。它大于 0 就表示 acks=all 的写入正被拒绝。',
  metricsToday:
    '这两个速率只统计 leader 提议的变更，而且响应必须先于元数据到达 leader。controller 在选举中移除 broker 1 时，两者都不变。',
  flappingTitle: 'follower 反复进出时',
  flappingText:
    '反复停顿的 follower 每次都会走完这整个过程，所以两个速率通常一直大于零。请从磁盘、网络或垃圾回收中找原因，leader 上也要查。调高落后上限能减少移除，但写入等待停顿的 follower 的时间也会更长。',
  flappingToday:
    '低于 min.insync.replicas 时还有另一个原因。高水位停在原处，慢的 follower 很容易达到它而回到 ISR，随后又被下一次检查移除。',
  diesTitle: '如果 leader 在收缩过程中宕机',
  diesText:
    'controller 从自己日志里的 ISR 中选举 leader。如果提议没有到达，这个 ISR 仍然包含落后的 follower。选它是安全的，因为旧 leader 没有在缺少它的情况下提交过任何记录。如果提议已被接受，controller 就从更小的 ISR 中选择。',
  diesToday:
    '从 Kafka 4.1 起，新集群还会记录合格的 leader 副本（ELR）。如果 ISR 中没有成员了，即使禁用了 unclean 选举，controller 也会从中选举。万不得已时选举最后已知的 leader，它可能已经丢失了记录。',
};
