import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'Leader 故障转移',
  summary: 'leader 崩溃后，controller 选出一个同步副本，并开启新的 leader epoch。',
  beats: {
    start: {
      name: 'leader epoch',
      text: '你的 leader 已经宕机六秒，却没有 broker 接手。Kafka 用 leader epoch 给每一任 leader 编号。broker 1 是 epoch 0 的 leader。',
    },
    healthy: {
      name: '所有副本都存下“a”',
      text: '生产者发送“a”，三个副本都存下了它。每条记录都带有写入时的 epoch，显示在小六边形里。',
    },
    crash: {
      name: 'leader 崩溃',
      text: 'leader 提交“a”之后崩溃了。follower 与它的连接断开，但它们不会自行投票。只有 controller 才能选出新的 leader。',
    },
    unavailable: {
      name: '分区不可用',
      text: '在 controller 发现崩溃之前，客户端既不能写也不能读。controller 只知道心跳没有来，它要等 broker 1 的 9 秒会话过期。',
    },
    elected: {
      name: 'broker 2 当选',
      text: 'controller 隔离了 broker 1，选出 broker 2 作为 epoch 1 的 leader。它选的是副本列表中第一个存活的 ISR 成员。选哪个成员都安全，因为它们都有全部已提交的记录。',
      question: {
        ask: 'broker 1 的会话即将过期。controller 处理之后，ISR 是什么？',
        ifOnly: [null, '另一个 follower 必须先追上新的 leader', '只有 leader 才能把副本移出 ISR'],
      },
    },
    'takes over': {
      name: 'broker 2 接任',
      text: 'broker 2 和 3 从 controller 得知结果。broker 2 开始为客户端服务，broker 3 改为向它拉取。整个过程不需要搬动数据。',
    },
    write: {
      name: '在 epoch 1 恢复写入',
      text: '生产者找到新的 leader，“b”在 epoch 1 中提交。新的颜色表示新的 epoch。没有数据丢失，但分区有大约 9 秒不可用。',
    },
    returns: {
      name: 'broker 1 归来',
      text: 'broker 1 以 follower 身份重启，追上进度并重新加入 ISR。它不会夺回 leader 的位置。不过它排在副本列表的第一位，所以仍是首选 leader。',
    },
    preferred: {
      name: 'broker 1 再次当选',
      text: '首选副本选举让 broker 1 再次成为 leader，epoch 变为 2。epoch 永远不会重复使用。默认情况下，controller 每五分钟做一次这样的选举来均衡负载。',
      question: {
        ask: '运维人员要求 controller 让 broker 1 重新担任 leader。leader epoch 会是多少？',
        ifOnly: [null, '每个 broker 都沿用自己的 epoch', '只有故障才会开启新的 epoch'],
      },
    },
  },
  tryIt: {
    question: 'leader 暂停多久还能继续当 leader？',
    explanation: '会话越短，失效的 leader 换得越快，但只是因垃圾回收而暂停的 leader 也会被换掉。',
    slider: 'leader 暂停的时长',
    regions: [
      {
        name: '仍是 leader',
        headline: '暂停 {value} 后 broker 1 即将醒来，它尚未被隔离，所以仍是 leader。',
      },
      { name: '被替换', headline: '{outcome} 后 controller 发现会话已过期，选出 broker 2。' },
    ],
  },
  conclusion: {
    takeaway:
      '写入会停顿，直到 controller 发现崩溃并从 ISR 中另选一个 leader。已提交的记录不会丢失。每次选举都会让 leader epoch 增加。',
    task: '让 broker 3 成为 leader。',
    hint: 'controller 按 1、2、3 的顺序选第一个存活的 ISR 成员。让另外两个 broker 崩溃或关闭。',
    success:
      'broker 3 当选了。正常的选举选出副本列表中第一个存活的 ISR 成员，所以只需要一个同步副本，不需要多数派。',
  },
};
