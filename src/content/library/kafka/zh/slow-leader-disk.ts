import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../k2-11-slow-leader-disk';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '磁盘慢的 leader 移除健康的 follower',
  summary:
    'leader 的磁盘很慢，迟迟不能响应拉取。leader 却归咎于 follower，把 ISR 收缩到只剩自己，并继续担任 leader。',
  beats: {
    start: {
      name: '三个副本都已同步',
      text: '三个副本都已同步，replica.lag.time.max.ms 为 10 秒。在整个场景中，follower 和网络始终正常。',
    },
    reading: {
      name: 'leader 的磁盘变慢',
      text: 'leader 的磁盘变慢，为 follower 读取“a”需要 25 秒。两个 follower 都在等待响应，收到之前无法再次拉取。',
    },
    alone: {
      name: '两个 follower 都被移除',
      text: 'leader 把两个健康的 follower 都移出了 ISR。它的 ISR 检查只看到它们已有 10 秒没有追上，并不知道原因在自己的磁盘。',
      question: {
        ask: '只有 broker 1 有故障。follower 等待超过 10 秒之后，ISR 是什么？',
        ifOnly: [
          null,
          'leader 在磁盘变慢时会主动让位',
          '像 KIP-501 提议的那样，未完成的拉取能让 follower 保持同步',
        ],
      },
    },
    rejected: {
      name: '写入被拒绝',
      text: 'leader 以 NOT_ENOUGH_REPLICAS 拒绝“b”，并继续担任 leader。它的心跳照常到达，所以 controller 看不到故障。所有 follower 同时掉出 ISR 时，应当先怀疑 leader。',
    },
    recovered: {
      name: '磁盘恢复',
      text: '磁盘恢复正常，两个 follower 复制了“a”并重新加入 ISR。只是变慢的磁盘不会离线，所以不需要重启。',
    },
  },
};
