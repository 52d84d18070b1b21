import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../k9-09-reassignment-target-is-down';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '重新分配等待一个已停止的 broker',
  summary:
    'Kafka 接受迁往已崩溃 broker 的请求，然后一直等待，没有超时。写入照常进行，分区也不算副本不足。',
  beats: {
    start: { name: '两个副本', text: '该分区的副本在 broker 1 和 2 上。broker 3 上没有副本。' },
    down: {
      name: 'broker 3 已停止',
      text: 'broker 3 崩溃，controller 将它隔离。它虽然已停止，却仍处于注册状态。',
    },
    accepted: {
      name: '请求被接受',
      text: '运维人员把 broker 2 的副本迁到 broker 3，controller 接受了请求。controller 只检查 broker 3 是否已注册，不检查它是否在运行。',
    },
    waiting: {
      name: '重新分配在等待',
      text: '一分钟后，重新分配仍在等待 broker 3，写入照常成功。broker 2 保留着副本，所以 UnderReplicatedPartitions 仍为 0。只有启动 broker 3、取消或再次重新分配才能结束等待。',
      question: {
        ask: 'broker 3 又停了一分钟。这时以 acks=all 写入“b”，会得到什么响应？',
        ifOnly: [null, '重新分配一开始，broker 2 就放弃它的副本', 'acks=all 会等待正在添加的副本'],
      },
    },
    complete: {
      name: 'broker 3 恢复',
      text: 'broker 3 重启，复制两条记录并加入 ISR，重新分配随即完成。直到这时，broker 2 才删除它的副本。',
    },
  },
};
