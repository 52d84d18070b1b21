import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '一个分区，两个 leader',
  summary: '已被替换的 leader 仍以为自己在任。它的请求结果如何，由 leader epoch 决定。',
  beats: {
    start: {
      name: '看似宕机的 leader',
      text: '网络故障期间，你的两个 broker 都自称是同一个分区的 leader。联系不上的 leader 可能被替换了还不自知，所以拉取请求和 AlterPartition 请求都带有发送方的 leader epoch。',
    },
    healthy: {
      name: '所有副本都存下“a”',
      text: '生产者发送“a”，三个副本都存下了它。它们都认为 broker 1 是 epoch 0 的 leader。',
    },
    partition: {
      name: '网络故障',
      text: '网络故障把 broker 1 与 controller、broker 2 隔开了。broker 1 追加了“b”，broker 3 也复制了它。但缺了 broker 2，这条记录无法提交。',
    },
    deposed: {
      name: '两个 broker 都自认是 leader',
      text: 'controller 选出 broker 2 作为 epoch 1 的 leader，但 broker 1 仍以为自己是 leader。broker 1 被隔离了，这只表示它的会话已过期。消息也迟迟没有传到 broker 3，所以它还在向 broker 1 拉取。',
    },
    proposed: {
      name: '旧 leader 发起提议',
      text: 'broker 1 想把真正的 leader broker 2 移出 ISR。在它看来，broker 2 只是一个滞后的 follower。请求仍被网络扣留。一旦成功，broker 1 就会确认“b”，而真正的 leader 并没有这条记录。',
    },
    fenced: {
      name: 'controller 拒绝提议',
      text: 'controller 以 FENCED_LEADER_EPOCH 拒绝了这个 AlterPartition 请求。请求携带的 leader epoch 是 0，而当前是 1。请求被隔离是因为 epoch 过期，而 broker 被隔离是因为与 controller 失联。',
      question: {
        ask: '网络现在放行了 broker 1 的 AlterPartition 请求。controller 会如何响应？',
        ifOnly: [
          null,
          'broker 1 仍是当前 epoch 的 leader',
          'controller 检查的是提议的 ISR 大小，而不是 epoch',
        ],
      },
    },
    'steps down': {
      name: '旧 leader 卸任',
      text: 'broker 1 得知 epoch 1，随即卸任。生产者的“b”得到的是 NOT_LEADER_OR_FOLLOWER，而不是虚假的确认，它可以重试。',
      question: {
        ask: 'broker 1 即将收到 controller 的消息。之后，生产者的“b”会得到什么响应？',
        ifOnly: [
          null,
          'acks=all 不必等待 broker 2（它在 ISR 中，却没有“b”）',
          'broker 1 会把等待中的请求转交给新的 leader',
        ],
      },
    },
    'stale fetch': {
      name: '过期的拉取被拒绝',
      text: 'broker 1 同样以 FENCED_LEADER_EPOCH 拒绝了 broker 3 的拉取。broker 3 还不知道 epoch 1，所以它的请求仍携带 epoch 0。收到这个错误后，broker 3 会暂停拉取，直到得知新的 leader。',
    },
    recovered: {
      name: '只剩一个 leader',
      text: '网络恢复，broker 1 和 3 都跟随 broker 2。它们都删除了从未提交的“b”。是 leader epoch 告诉它们该删什么。',
    },
  },
  tryIt: {
    question: '写到失联的 leader 上的记录会怎样？',
    explanation: '被罢免的 leader 无法提交任何记录，所以绝不会确认 acks=all 的写入。',
    slider: 'broker 1 失联的时长',
    regions: [
      {
        name: '仍是 leader',
        headline: '网络即将在选举之前恢复，所以不会丢失记录。',
      },
      {
        name: '被罢免，丢失记录',
        headline: 'controller 罢免了 broker 1，它确认过的 {outcome} 条记录丢失。',
      },
      {
        name: '被罢免，均未确认',
        headline: 'controller 罢免了 broker 1，它没有确认过任何一条记录。',
      },
    ],
  },
  conclusion: {
    takeaway:
      '两个 broker 可能都自认是 leader，但只有新 leader 能提交新的记录。controller 和 broker 都会拒绝携带旧 leader epoch 的请求。',
    task: '让 broker 2 在不知情的情况下失去 leader 身份，再试试它是否还能提交 acks=all 的记录。',
    hint: '让 broker 2 与集群断开，以 acks=all 发送一条记录，然后才运行时钟。',
    success:
      'broker 2 追加了这条 acks=all 记录，但始终没有确认它。新 leader 不会从旧 leader 拉取，而旧 leader 凭旧的 epoch 也无法缩小 ISR。',
  },
};
