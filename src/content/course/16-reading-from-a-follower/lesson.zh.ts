import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '从 follower 读取',
  summary:
    '设置 client.rack 后，消费者从同一可用区的 follower 读取。它看到记录会稍晚一些，必要时回退到 leader。',
  beats: {
    start: {
      name: '三个可用区',
      text: '你的云账单上，消费者跨可用区读取花了一大笔钱。这里 leader 在可用区 A，消费者运行在可用区 C。每个可用区有一个副本。',
    },
    leader: {
      name: '由 leader 提供读取',
      text: '默认情况下，消费者从 leader 读取“a”。尽管同一可用区的 broker 3 上就有一份，这条记录还是要跨可用区传输。',
    },
    redirected: {
      name: '重定向到 broker 3',
      text: '消费者设置 client.rack=c，leader 把它重定向到 broker 3。leader 选的是该可用区中的同步副本。为此，broker 需要配置 broker.rack，并把 replica.selector.class 设为 RackAwareReplicaSelector。',
    },
    'not yet': {
      name: '已提交，但还不可见',
      text: '“b”已经提交，但 broker 3 还不会返回它。follower 只返回自己高水位以下的记录，而它的高水位比 leader 的晚一次拉取响应。',
      question: {
        ask: '生产者发送“b”。100 ms 之内，每个 broker 都会存下它，leader 也会提交它。这段时间里消费者会读到什么？',
        ifOnly: [null, '消费者从 leader 读取，而 leader 最先知道提交'],
      },
    },
    visible: {
      name: '半秒之后',
      text: 'broker 3 得知新的高水位，消费者读到“b”。在空闲的分区上，下一次拉取响应最多要等 500 ms。持续的流量会缩短这段延迟。',
    },
    fallback: {
      name: '回退到 leader',
      text: 'broker 3 关闭，消费者回退到 leader。可用区 C 现在没有同步副本，所以 leader 自己返回“c”。应用不会看到任何错误。',
      question: {
        ask: 'broker 3 是消费者所在可用区的唯一副本，它已经关闭，这时生产者发送“c”。接下来的 10 秒内，消费者会读到什么？',
        ifOnly: [null, 'client.rack 禁止从其他可用区读取', '消费者更换 broker 时会丢失读取位置'],
      },
    },
    returns: {
      name: '回到 broker 3',
      text: 'broker 3 重新加入 ISR，leader 再次把消费者重定向给它。消费者会把这个选择保留 metadata.max.age.ms，即五分钟，期间不会检查 ISR。',
    },
  },
  tryIt: {
    question: '从 follower 读取的消费者晚多久看到记录？',
    explanation: 'follower 从下一次拉取响应得知高水位。没有新记录时，leader 会推迟这个响应。',
    slider: 'replica.fetch.wait.max.ms 为',
    switch: { label: '消费者读取自', options: ['broker 3', 'leader'] },
    regions: [
      {
        name: '1 秒后仍在等待',
        headline: '1 秒后 broker 3 仍不知道“a”已提交，所以消费者要等 {outcome}。',
      },
      {
        name: '1 秒内读到',
        headline: 'broker 3 得知“a”已提交后，消费者才读到它，用时 {outcome}。',
      },
      { name: '只等待提交', headline: 'leader 一提交“a”，消费者就读到它，用时 {outcome}。' },
    ],
  },
  conclusion: {
    takeaway:
      '想省下这笔钱，就给 broker 配置 broker.rack 和 RackAwareReplicaSelector，给消费者配置 client.rack，让它从同一可用区的同步 follower 读取。代价是要等它的高水位推进，看到记录会晚一些。',
    task: '在消费者没有察觉的情况下只让 broker 3 离开 ISR，然后让消费者离开 broker 3。',
    hint: '让 broker 3 与集群断开，这时客户端仍然连得上它。运行时钟，然后让它崩溃，使消费者的拉取失败。',
    success:
      'broker 3 离开 ISR 后，消费者仍留在它那里，现在才离开。ISR 缩小不会让它回到 leader，拉取失败则会。',
  },
};
