import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '滚动重启：稳妥与过快',
  summary: 'broker 逐个重启。如果上一个还没回到 ISR 就停掉下一个，写入就会被拒绝。',
  beats: {
    start: {
      name: '只能少一个 broker',
      text: '你的升级脚本准备处理下一个 broker，可每个分区都副本不足。每个分区有三个副本，min.insync.replicas=2，所以集群恰好只能少一个 broker。',
    },
    shutdown: {
      name: 'broker 1 关闭',
      text: 'broker 1 正常关闭，并先交出 leader 身份。它向 controller 提出请求，controller 一次就把它移出所有 ISR。与崩溃不同，谁都不必等待超时。',
    },
    writes: {
      name: '写入照常进行',
      text: 'broker 1 停机期间，“a”得到了确认。三个分区都副本不足，但两个同步副本已经够用。再少一个 broker 就不行了。',
    },
    rejoined: {
      name: 'broker 1 重新同步',
      text: 'broker 1 重启，拉取“a”，并重新加入所有 ISR。不再有副本不足的分区。这就是可以停止下一个 broker 的信号。',
    },
    starting: {
      name: 'broker 2 正在启动',
      text: 'broker 2 已经关闭过，它的新进程正在启动，但还不在任何 ISR 中。只检查进程的脚本，这时就会转向 broker 3。',
    },
    'too fast': {
      name: 'broker 3 停得太早',
      text: 'controller 允许 broker 3 关闭，所有分区都低于 min.insync.replicas。受控关闭不会检查这个下限，这要靠运维人员自己把关。',
      question: {
        ask: 'broker 2 还没有重新加入，脚本就要求 broker 3 关闭。会有几个分区低于 min.insync.replicas？',
        ifOnly: [
          null,
          'controller 会把关闭推迟到安全的时候',
          '只有以 broker 3 为 leader 的分区受影响',
        ],
      },
    },
    rejected: {
      name: '写入被拒绝',
      text: 'leader 以 NOT_ENOUGH_REPLICAS 拒绝“b”，生产者不断重试。没有分区接受 acks=all 的写入。真实的 broker 可能要很多分钟才能追上，故障也就持续那么久。',
    },
    recovered: {
      name: 'broker 2 重新加入',
      text: 'broker 2 重新加入所有 ISR，“b”重试成功。没有数据丢失，因为 min.insync.replicas 挡住了那些只会有一份副本的写入。',
    },
    done: {
      name: '重启完成',
      text: 'broker 3 归来，所有分区恢复健康。但 broker 1 现在是全部三个分区的 leader。下一课解释原因，以及如何恢复均衡。',
    },
  },
  tryIt: {
    question: 'broker 1 正在启动。多久之后可以停 broker 2？',
    explanation: '启动时间各不相同，所以固定的间隔都不安全。要等到没有分区副本不足。',
    slider: '停止 broker 2 之前等待',
    switch: { label: 'broker 1 启动耗时', options: ['3 s', '8 s'] },
    regions: [
      { name: '太早', headline: 'broker 1 尚未同步，所以 3 个分区中有 {outcome} 个拒绝写入。' },
      { name: '安全', headline: 'broker 1 已回到每个 ISR，所以所有分区都继续接受写入。' },
    ],
  },
  conclusion: {
    takeaway:
      '你的脚本太心急了：broker 在运行，不等于已经同步。等到没有分区副本不足，再关闭下一个。',
    task: '先关闭并重启 broker 1，再关闭并重启 broker 2。任何分区都不得低于 min.insync.replicas。',
    hint: '正常关闭 broker 1，然后重启它，每步之后都运行时钟。等所有分区恢复健康，再对 broker 2 做同样的操作。',
    success:
      '两个 broker 都已重启，每个分区始终至少有两个同步副本。broker 2 停止之前，broker 1 已经回到所有 ISR。',
  },
};
