import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../k0-01-replication-in-one-minute';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '一分钟看懂 Kafka 复制',
  summary: '一条记录被拉取并提交，一个 follower 掉出 ISR 又回来，被取代的 leader 的提议遭到拒绝。',
  beats: {
    start: { name: '拉取', text: 'follower 向 leader 请求新记录。' },
    fetched: { name: '复制', text: 'leader 追加“a”，两个 follower 都拉取到它。' },
    committed: { name: '提交', text: '等全部同步副本（ISR）都有了“a”，leader 就推进高水位。' },
    waiting: { name: '故障', text: 'broker 3 断开了，“b”要等整个 ISR。' },
    proposed: {
      name: '落后',
      text: 'broker 3 落后超过 10 秒时，leader 提议把它移出 ISR。',
    },
    shrunk: { name: 'ISR 收缩', text: 'controller 接受提议，ISR 收缩。' },
    confirmed: { name: '提交“b”', text: 'leader 收到响应后，不再等 broker 3，提交“b”。' },
    rejoined: {
      name: 'ISR 扩张',
      text: 'broker 3 追上了，leader 提议把它加回来，controller 接受。',
    },
    isolated: { name: '孤立', text: '现在 leader 被孤立，无法提交“c”。' },
    deposed: {
      name: '选举',
      text: 'broker 1 的心跳中断 9 秒后，controller 选举 broker 2，leader epoch 为 1。',
    },
    stale: { name: '过期的提议', text: 'broker 1 仍自认是 leader，提议收缩 ISR。' },
    fenced: {
      name: '拒绝',
      text: '链路单向恢复，但 controller 拒绝了提议，因为 epoch 0 已经过期。',
    },
  },
  conclusion: {
    takeaway:
      '整个 ISR 都有了一条记录后，它才能提交。只有 controller 能更改 ISR，而且它会拒绝过期的 leader epoch。',
  },
};
