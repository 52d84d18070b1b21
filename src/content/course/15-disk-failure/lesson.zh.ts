import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '磁盘故障',
  summary:
    'broker 的两块磁盘坏了一块，只有那块盘上的副本离线。唯一的磁盘写满时，broker 会直接退出。',
  beats: {
    start: {
      name: '两块磁盘',
      text: '一块磁盘刚刚坏了，你的 broker 却都在运行，也都同步。broker 2 有两块磁盘，每块盘上有一个日志目录，这种部署叫作 JBOD。orders-1 在磁盘 1，其余副本在磁盘 0。',
    },
    fails: {
      name: '一块磁盘损坏',
      text: '磁盘 1 损坏了。broker 2 仍是 orders-1 的 leader，因为它要到下次使用这块盘时才会发现故障。',
    },
    offline: {
      name: '一个副本离线',
      text: '写入“a”失败，于是 broker 2 让磁盘 1 离线，并通知 controller。broker 1 立即接手 orders-1。生产者收到 KAFKA_STORAGE_ERROR，重试后成功。',
      question: {
        ask: 'broker 2 即将把“a”写入损坏的磁盘。之后会有几个分区副本不足？',
        ifOnly: [null, '损坏的磁盘让整个 broker 停止运行', 'broker 会自动在另一块盘上重建副本'],
      },
    },
    others: {
      name: '另一块磁盘照常工作',
      text: 'orders-0 在健康的磁盘上，所以 broker 2 照常复制其中的“b”。这个 broker 没有被隔离，仍留在 orders-0 和 orders-2 的 ISR 中。',
    },
    repaired: {
      name: '只修磁盘还不够',
      text: '磁盘恢复正常了，但上面的副本仍然离线，没有收到“c”。broker 不会重试已经离线的磁盘，它只在启动时打开日志目录。',
      question: {
        ask: '运维人员修好了磁盘，broker 2 一直在运行，这时生产者向 orders-1 发送“c”。10 秒之后，它的 ISR 是什么？',
        ifOnly: [null, '运行中的 broker 会重试离线的磁盘'],
      },
    },
    restarted: {
      name: '重启之后恢复',
      text: 'broker 2 重启，磁盘 1 重新上线。它的 orders-1 副本复制了“a”和“c”，重新加入 ISR。如果换了新磁盘，要先用 Kafka 的存储工具格式化，否则 broker 无法启动。',
    },
    halts: {
      name: '磁盘写满，broker 3 退出',
      text: 'broker 3 唯一的磁盘写满了，broker 直接退出。写入“d”时报错 No space left on device，Kafka 把它当作普通的磁盘故障处理，不会执行受控关闭。',
    },
    fenced: {
      name: '所有分区都受影响',
      text: 'controller 隔离 broker 3，三个分区全都副本不足。和崩溃时一样，“d”必须等到这个 broker 的 9 秒会话过期。',
    },
  },
  tryIt: {
    question: '修复磁盘需要 20 秒。broker 该何时启动？',
    explanation:
      'broker 只在启动时才会重新检查故障的日志目录，所以要先修复，再重启。新换的磁盘还要先用 Kafka 的存储工具格式化。',
    slider: 'broker 2 再次启动前等待',
    regions: [
      {
        name: '仍然离线',
        headline: 'broker 2 在修复之前启动，所以它的 orders-1 副本之后仍然离线。',
      },
      {
        name: '恢复',
        headline: 'broker 2 带着修好的磁盘启动，orders-1 在 {outcome} 后恢复全部副本。',
      },
    ],
  },
  conclusion: {
    takeaway:
      '磁盘损坏或写满后，上面的副本会一直离线，直到你修好磁盘并重启 broker。新换的磁盘要先运行 kafka-storage.sh format。如果故障的是唯一的磁盘或元数据日志所在的磁盘，broker 会直接退出。',
    task: 'broker 3 已经退出，磁盘仍然是满的。让它回到每个分区的 ISR。',
    hint: '带着写满的磁盘启动，broker 会再次退出。先从 broker 3 的菜单修复磁盘，再重启它。',
    success: '没有分区副本不足了。broker 3 两步都需要：先有一块能写入的磁盘，然后重启。',
  },
};
