import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '迁移副本',
  summary: '重新分配先把副本复制到新的 broker，再移除旧副本。限流控制复制的速度。',
  beats: {
    start: {
      name: '新 broker 是空的',
      text: '你加了一个 broker 来分担负载，它却一直是空的。这里新加入的是 broker 4。Kafka 从不自动迁移副本，必须有人发起重新分配。',
    },
    data: {
      name: '要迁移三条记录',
      text: '你想把 broker 3 上的副本迁到 broker 4。它有三条记录，这里每条按 1 MB 计算，真实的副本可能有几百 GB。',
    },
    adding: {
      name: '重新分配开始',
      text: '运维人员发起重新分配，限流为 250 kB/s。broker 4 成为第四个副本，暂时不在 ISR 中。broker 3 仍然保留，所以分区的副本数不会减少。',
    },
    copying: {
      name: '限流让复制变慢',
      text: 'broker 4 大约每 4 秒复制一条记录。如果不限流，它会全速复制，与客户端争抢 leader 的磁盘和网络。',
    },
    write: {
      name: '写入不必等待',
      text: '“d”立即得到确认，不需要 broker 4。使用 acks=all 时，leader 只等待 ISR。限流限制的是正在追赶的副本，而不是已经同步的副本。',
      question: {
        ask: 'broker 4 还在复制，这时生产者以 acks=all 发送“d”。100 ms 之后，“d”是什么状态？',
        ifOnly: [null, 'acks=all 也等待 ISR 之外的副本'],
      },
    },
    complete: {
      name: '重新分配完成',
      text: 'broker 4 追上并加入 ISR，重新分配随之完成。controller 在同一次变更中移除 broker 3，后者随后删除自己的日志。',
      question: {
        ask: '没有人操作集群。broker 4 追上之后，ISR 是什么？',
        ifOnly: [null, '旧副本必须由运维人员移除', '被限流的副本不能加入 ISR'],
      },
    },
    'left over': {
      name: '限流仍然生效',
      text: '迁移结束了，但限流仍然生效。如果忘了它，这个分区的副本以后需要追赶时（例如重启之后）都会被拖慢。',
    },
    verified: {
      name: '限流已移除',
      text: '运维人员验证重新分配，限流随之移除。所用的命令是 kafka-reassign-partitions.sh 加上 --verify。重新分配仍在进行时，它不会移除限流。',
    },
  },
  tryIt: {
    question: '限流可以设得多低？',
    explanation: '同步 follower 拉取的流量也计入 leader 的限流，所以限流要远高于生产者的速率。',
    slider: '限流为',
    switch: { label: '生产者的写入速率', options: ['250 kB/s', '0 kB/s'] },
    regions: [
      { name: '1 分钟后仍未完成', headline: '限流为 {value} 时，broker 4 一分钟后仍未追上。' },
      { name: '完成', headline: '限流为 {value} 时，broker 4 追上了，迁移在 {outcome} 后完成。' },
    ],
  },
  conclusion: {
    takeaway:
      '要用上新 broker，就把副本重新分配给它。新副本同步之后，Kafka 才移除旧副本。复制时请限流，完成后记得移除限流。',
    task: '在限流下把 broker 2 的副本迁到 broker 3，并且不要留下限流。',
    hint: '在 controller 的菜单中，把副本重新分配到 broker 1、3 和 4，并填写限流速率，例如 1 MB/s。运行时钟，再从同一个菜单移除限流。',
    success:
      '副本现在位于 broker 1、3 和 4，限流也已移除。重新分配会自动完成，但移除限流需要另一条命令。',
  },
};
