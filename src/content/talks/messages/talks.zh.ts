import type { Translation } from '#i18n/messages';
import type { talks as english } from './talks';

export const talks: Translation<typeof english> = {
  overviewTitle: '五分钟看懂 Kafka 副本复制',
  isrTitle: 'ISR：收缩、重新加入与隔离',
  courseTitle: 'Kafka 如何保住你的数据，又如何丢掉它',
  welcome: '告诉大家：每个画面都来自一个正在运行的 Kafka 模型。',
  newCluster: '这一部分从一个新的集群开始。',
  overviewSubtitle: '一条记录何时才安全，为什么它能挺过故障转移',
  isrSubtitle: '由谁来决定哪些副本是同步的',
  courseSubtitle: '副本复制：从第一次写入到最后一次重试',
  summaryHeading: '请记住',
  overviewSummary:
    '每个同步副本都拥有一条记录时，它才被提交。\n任何同步副本都能接任，且不会丢失已提交的记录。\n使用 acks=all 时，生产者会等到提交完成。',
  isrSummary:
    'ISR 的每个成员都拥有一条记录时，它才被提交。\nleader 提议 ISR 变更，由 controller 做决定。\nfollower 要重新加入，必须已解除隔离并追上高水位。\nleader epoch 让被替换的 leader 无法更改 ISR。',
  courseSummary:
    '保留三个副本，并设置 min.insync.replicas=2。\n用 acks=all 写入。使用 acks=1 时，故障转移可能丢失记录。\n保持幂等性开启，这样重试不会写入重复记录。\n除非能承受数据丢失，否则不要开启 unclean leader 选举。\n确认 ELR（有资格当 leader 的副本）已启用：Kafka 4.1 起的新集群默认启用。\n对副本不足的分区和低于最小 ISR 的分区设置告警。',
  courseClosing: '用这份清单收尾。听众已经看到了每一项的理由。接下来是一次演练。',
  commitTry: '提问：broker 3 再快一些有用吗？然后按“下一步”。',
  acksTry:
    '先问最多可以停掉几个 broker，再逐次按“下一步”看结果。一旦 ISR 小于 min.insync.replicas，写入就会被拒绝。',
  shrinkTry: '先让大家猜：中断越久就总是等得越久吗？一旦 broker 3 离开 ISR，等待时间就不再增长。',
  failoverTry:
    '先问垃圾回收最多可以停顿多久，再逐次按“下一步”看结果。会话一过期，leader 就会被替换。',
  fencingTry:
    '这些写入使用 acks=1。先让大家猜，再看生产者卡片。换成 acks=all，这些记录都不会被确认。',
  restartTry:
    '先问大家的重启脚本会等多久，再逐次按“下一步”看结果。只有 broker 1 回到每个 ISR 之后，停下一个才安全。',
  moveTry: '先问限流值是否越低越安全，再逐次按“下一步”看结果。限流值太低，新副本就追不上。',
  replicasSection: 'Leader 与 follower',
  replicasQuestion: '一条记录如何到达每个副本？',
  commitSection: '提交一条记录',
  commitQuestion: '一条记录何时才算安全？',
  acksSection: 'acks 与 min.insync.replicas',
  acksQuestion: '一次确认到底保证了什么？',
  shrinkSection: '离开 ISR',
  shrinkQuestion: 'follower 卡住时会发生什么？',
  rejoinSection: '重新加入 ISR',
  rejoinQuestion: '崩溃的 follower 如何回来？',
  failoverSection: 'Leader 故障转移',
  failoverQuestion: 'leader 崩溃后由谁接任？',
  fencingSection: '隔离被替换的 leader',
  fencingQuestion: '如果两个 broker 都自认为是 leader 呢？',
  truncationSection: '日志截断',
  truncationQuestion: '从未提交的记录会怎样？',
  uncleanSection: 'Unclean leader 选举',
  uncleanQuestion: '如果一个同步副本都不剩了呢？',
  retriesSection: '重试与幂等性',
  retriesQuestion: '再发送一次记录安全吗？',
  opening: '每一行是一个 broker 上的副本，蓝色轮廓就是 ISR。',
  overviewClosing: '用第一点收尾，其余两点都由它而来。',
  isrClosing: '强调第二点，然后进入提问。按 W 可以演示“如果……”。',
  replicasStart:
    '先问问谁设置过 acks 或副本数，却说不准它保证了什么。我们会跟踪一个分区，用几种方式让它出故障。每一行是一个 broker 上的副本。',
  replicasAppend:
    '记录落下时指给大家看。此刻只有一个 broker 拥有它。整场讲座讲的都是从现在到最后一份副本写完之间的这段时间。',
  replicasCopied:
    '是 follower 主动拉取：每个问号都是在 leader 那里等待的拉取请求。强调这一点，因为拉取是 leader 了解 follower 状况的唯一途径。',
  replicasBehind:
    '给听众留一个问题：两个 broker 有这条记录，一个没有。它安全吗？消费者可以看到它吗？下一部分会回答这两个问题。',
  commitStart:
    '用指针描一下蓝色轮廓。这就是 ISR，也就是 leader 要等待的那些副本，同时也是可以安全接任的 broker 名单。',
  commitAppend:
    '把两种填充解释一次：斜线表示已写入，实心表示已提交。通往 broker 3 的链路是故意放慢的，这样我们可以停在中间观察。',
  commitStored:
    '指一下拉取请求里的偏移量。一个数字起两个作用：既请求下一条记录，也确认它之前的所有记录。',
  commitTracked:
    '每根进度条是一个 follower 的进度，问号是等待中的拉取请求。最短的进度条拖住了高水位。',
  commitInvisible:
    '熟悉 Raft 的人会以为三个里有两个就够了。Kafka 等的却是整个 ISR。正因为如此，之后任何一个成员都能单独接任。',
  commitCommitted:
    'acks=all 等的就是这一刻。从现在起，每个同步副本都有这些记录，消费者也可以读取它们了。',
  commitRead: '指出代价：最慢的同步副本决定了 acks=all 生产者的延迟，也决定了所有消费者的延迟。',
  acksStart:
    '这两个配置通常归不同的团队管：应用设置 acks，运维设置 min.insync.replicas。要保证持久性，两者缺一不可。',
  acksOne:
    '生产者已被告知写入成功，可格子仍然是斜线。请大家记住这个画面，稍后我们会丢掉这样的记录。',
  acksAll: '这是非常常见的误解。min.insync.replicas 不是要等待的副本数，它只是 ISR 大小的下限。',
  acksTwoLeft:
    '这就是三副本要搭配最小值 2 的原因：重启一个 broker 时仍然可以写入。如果最小值是 3，每次重启都会挡住 acks=all。',
  acksRejected:
    '把画面上的比较念出来：一个同步副本，少于两个。Kafka 为了持久性放弃了可用性。什么都没写入，所以重试是安全的。',
  shrinkStart: '先介绍 controller 卡片。follower 卡住时，谁来发现，谁来决定？',
  shrinkWaiting:
    'Broker 3 本身是健康的，也仍在和 controller 通信。只有 leader 能看出问题，因为只有 leader 接收它的拉取请求。',
  shrinkRing: '指一下逐渐填满的圆环。',
  shrinkLagging:
    '指一下逐渐填满的圆环。早期版本还按记录条数计算，一阵突发流量就可能把健康的 follower 挤出去。按时间计算则适用于任何吞吐量。',
  shrinkProposed:
    'leader 只是提出请求。它的检查周期是滞后上限的一半，所以在默认配置下，卡住的 follower 会让写入停顿 30 到 45 秒。',
  shrinkAccepted:
    '问问大家：leader 为什么不能直接停止等待？因为在这条元数据写下之前，controller 仍可能选出 broker 3，而它没有这条记录。',
  shrinkConfirmed:
    'Broker 3 的进度条不再算数，所以尽管它从未复制，记录也提交了。从外面看，这只是生产延迟的一个尖峰。',
  shrinkPropagated:
    '用过 ZooKeeper 版 Kafka 的人会记得 controller 主动推送更新。在 KRaft 中，broker 自己拉取元数据，就像 follower 拉取记录一样。',
  shrinkMetrics:
    '给运维一条经验法则：副本不足表示安全余量在变小；低于最小 ISR 则表示 acks=all 的写入已经在失败。',
  rejoinStart:
    '离开 ISR 还有第二条路。leader 盯着拉取，controller 盯着心跳。哪个计时器先到期，就由哪一方移除 follower。',
  rejoinFenced: 'controller 不等请求就自己动手，远早于滞后上限。',
  rejoinMissed:
    '指一下 broker 3 日志里的缺口。如果现在就让它回来，随后它又当选，两条已提交的记录就会消失。提醒运维：只对 IsrShrinksPerSec 设告警，可能会漏掉宕机的 broker。',
  rejoinCaughtUp:
    'broker 在运行不等于它已同步。滚动重启时，要等 ISR 恢复完整，而不只是等进程启动。',
  rejoinUnfenced: 'controller 已解除对 broker 3 的隔离，所以 leader 可以提议让它加入。',
  rejoinProposed:
    'controller 已解除对 broker 3 的隔离，所以 leader 可以提议让它加入。追赶的目标是高水位，因为那才是对客户端承诺过的内容。leader 从现在起就开始等待 broker 3，而不是等 controller 响应之后。',
  rejoinRejoined: '用一句话总结两个方向：leader 提议，controller 决定，元数据日志通知所有人。',
  failoverStart:
    '到目前为止出故障的都是 follower，现在轮到 leader 了。可以把 epoch 看作领导权的版本号：数字大的总是获胜。',
  failoverCrash:
    '现在让 leader 崩溃。记录已经提交，所以两个 follower 都有它。剩下的就是等管理集群的 controller 发现这件事。',
  failoverUnavailable:
    '故障转移的大部分时间都花在这段等待上。受控关闭可以避免它，因为 broker 会在停止之前交出领导权。',
  failoverElected:
    '没有人比较日志，也没有人投票。难的工作在提交时已经做完，所以 controller 只需从 ISR 里挑一个存活的成员。',
  failoverWrite:
    '对应用来说，这只是一次停顿加几次重试。请确认生产者的 delivery.timeout.ms 明显长于一次故障转移。',
  fencingStart:
    '崩溃是简单的情况。难的是 leader 还在运行就被替换了。每次选举都会增大 leader epoch，防线就是这个数字。',
  fencingPartition:
    '花点时间说明哪些链路断了。Broker 1 仍能联系到生产者和一个 follower，所以它没有理由停下来。',
  fencingDeposed:
    '指一下两顶王冠。这就是人们说的脑裂。Kafka 并不阻止它发生，Kafka 阻止的是旧 leader 提交新 leader 没有的记录。',
  fencingProposed:
    'Broker 1 只是在按常规处理落后的 follower。如果 leader 可以自行修改 ISR，我们现在就会丢掉一条已确认的记录。',
  fencingFenced:
    '在两个六边形上停一停，这是核心思想。controller 不需要时钟，只比较两个整数。按 R 再看一遍。',
  fencingStaleFetch:
    '同样的检查也保护着 broker 之间的复制。leader 变更前后出现几条这样的错误是正常的，说明隔离在起作用。',
  fencingStepsDown: '使用 acks=all，生产者从未被告知写入成功。按 W 试试 acks=1。',
  fencingRecovered:
    '三个 broker 里有两个拥有这条记录，它还是被删掉了。让记录安全的是提交，而不是副本的份数。',
  truncationIsolated:
    '这就是 acks=1 的答案。生产者拿到两个确认，已经去做别的事了。而这两条记录只存在于一个即将被替换的 broker 上。',
  truncationElected:
    'broker 的配置没有任何问题，这次选举也是干净的。Kafka 保护的是已提交的记录，而这两条从未提交。',
  truncationDiverged:
    '沿着偏移量 1 这一列往下看：偏移量相同，记录和颜色却不同。偏移量加上 epoch 才能确定一条记录。',
  truncationStepsDown:
    'Broker 1 不去猜该删掉什么。它告诉新 leader 自己的日志在哪里结束、属于哪个 epoch，让 leader 来比较。',
  truncationTruncated:
    '在 Kafka 0.11 之前，follower 会截断到自己的高水位，这可能丢掉已提交的记录。KIP-101 用这种 epoch 比较取代了它。',
  truncationLost:
    'broker 1 回到了 ISR：它先解除隔离，再由 leader 提议加入。没有任何客户端看到错误，所以这种数据丢失很难发现。只有丢得起的数据才应该用 acks=1。',
  uncleanTwoCopies:
    'acks=all 也会丢数据吗？先交代背景：生产者没有做错任何事，记录已在两个 broker 上提交。',
  uncleanOutage:
    '两个故障同时发生听起来不太可能，除非这两个 broker 在同一个机架上或共用电源。这就是要设置 broker.rack 的原因。',
  uncleanOffline:
    '请大家举手：谁会继续等，谁会马上恢复分区？支付数据和点击统计的答案可能不一样。等待也不是保证：崩溃过的 broker 回来时会被移出 ELR，而最后已知的 leader 可能已经丢了记录。',
  uncleanElected: '这是业务决策，所以要在故障发生之前按主题定好。新 leader 一旦选出，就无法撤回。',
  uncleanReused: '损害不止于 Kafka。任何保存过这个偏移量的系统，现在指向的都是另一条记录。',
  uncleanTruncated:
    '很多人以为 broker 回来，记录也就回来了。如果需要抢救它，请在重启那个 broker 之前先复制日志目录。',
  retriesStart:
    '今天我们好几次让生产者去重试。最后一部分讲重试的代价，以及为什么应该让幂等性保持开启。',
  retriesTimeout:
    '先指生产者上等待重试的记录，再指日志里的那条记录。超时意味着结果未知，而不是写入失败。',
  retriesCommitted:
    '我们看得到写入成功了，生产者却看不到。放弃，可能丢一条记录；重试，可能把它写两次。',
  retriesDuplicate:
    '这就是“至少一次”投递。问问大家：在他们自己的系统里，多出一条重复记录会造成什么后果？',
  retriesIdempotent:
    '序列号保存在日志里，而不只是在 leader 的内存里。所以故障转移之后，新 leader 也能认出重试。',
  retriesAgain:
    '故障和刚才完全一样。幂等性不能避免超时，生产者知道的也不比刚才多，它只是让重试变得安全。',
  retriesRecognized:
    '生产者得到的是普通的成功响应，根本不知道这是一次重复。应用不需要为此写任何代码。',
  retriesRead: '对比日志里的两次重试：故障完全相同，但只有未开启幂等性的那次留下了重复记录。',
  clusterTitle: '运维 Kafka 集群',
  clusterSubtitle: '崩溃、重启、磁盘与重新分配',
  clusterSummary:
    '对离线分区、副本不足的分区和磁盘剩余空间设置告警。\n没有分区副本不足时，才重启下一个 broker。\n重启之后，选举首选 leader。\n修好磁盘或格式化新磁盘之后，重启它的 broker。\n给重新分配限流，完成后移除限流。',
  clusterClosing:
    '用这份清单收尾。在每个例子里，broker 在运行都还不够，关键是每个分区的 ISR。接下来是一次演练。',
  topicSection: '主题与分区',
  topicQuestion: '一条记录去了哪里？',
  topicStart:
    '问问谁曾被 Kafka 集群的告警叫醒过。把表格讲一遍：看一行，是一个 broker 的工作；看一列，是一个分区的健康状况。',
  topicKey: '选择分区的是生产者，而不是集群。请大家记住这一点，因为它决定了故障时谁会受影响。',
  topicOtherKeys:
    '分区越多，能分担写入的 broker 就越多。但不管有多少分区，一个特别繁忙的键仍然只会进入一个分区。',
  topicSameKey:
    '任何地方都没有一张键的对照表。只有使用相同的哈希函数和分区数，各个生产者的选择才会一致。',
  topicOrdered: '问问大家的系统里什么必须保持顺序，例如同一个账户的事件。那就应该用它作为键。',
  topicReplicas:
    '并不存在所谓的主 broker 或备用 broker。leader 身份属于分区，所以每个 broker 都身兼两种角色。',
  topicShutdown: '和听众一起逐列数一数。副本不足表示少了一份拷贝，并不表示客户端会看到错误。',
  crashSection: '一个 broker 崩溃',
  crashQuestion: '为什么只有一部分请求失败？',
  crashStart: '沿着 broker 2 的那一行，说出它在每一列中的角色。请听众猜一猜哪个分区受的影响最大。',
  crashCrash: '指一下 controller 的计数。在 broker 2 的会话过期之前，它们都显示一切正常。',
  crashUnaffected: '如果健康检查总是写同一个键，它可能在整个故障期间都能通过。应当探测每一个分区。',
  crashFollower:
    '多数人以为只有 leader 崩溃才有影响。使用 acks=all 时，follower 崩溃会让写入等待同样久。',
  crashLeader:
    '记录在生产者的内存里等待。如果应用此时退出，记录就没了，而且没有任何 broker 见过它。',
  crashFenced: '指出那个离线的分区。问问谁检查过副本因子为 1 的主题，这正是 broker 的默认值。',
  crashRecovered:
    '不需要任何人介入，应用只经历了一次停顿。但这些分区再也经不起少一个 broker，所以告警仍然重要。',
  crashOffline:
    '从外面看，有些客户每次都失败，其他客户从不失败。这种现象指向某个分区，而不是网络。',
  restartSection: '滚动重启',
  restartQuestion: '什么时候可以停下一个 broker？',
  restartStart: 'broker 因升级而重启的次数远多于因故障而重启。这一部分讲的是我们自己造成的故障。',
  restartShutdown:
    '和刚才的崩溃对比一下。要给 broker 留足关闭的时间，否则编排系统会把每次重启都变成崩溃。',
  restartRejoined: '重启脚本里应该写的就是这个条件：没有副本不足的分区。',
  restartStarting: '问问大家的就绪检查检查的是什么。端口已打开，说明不了 ISR 的任何情况。',
  restartTooFast: '这里没有发生任何故障。两次正确的关闭挨得太近，就让写入停了下来。',
  restartRejected:
    '这时很容易想到调低 min.insync.replicas。写入确实会恢复，但每条记录都只有一份拷贝。',
  restartRecovered:
    'Kafka 牺牲的是可用性，而不是数据。这次故障比 delivery.timeout.ms 短，所以被生产者的重试掩盖了。',
  balanceSection: 'Leader 不均衡',
  balanceQuestion: '为什么重启之后有一个 broker 特别忙？',
  balanceStart:
    '把一个副本列表念出来。它的顺序不是摆设：关于如何均衡 leader，Kafka 知道的只有这个。',
  balanceShutdown: '看看每个列表的第二位。如果经常是同一个 broker，它就会接下全部负载。',
  balanceReturns:
    '每次更换 leader 都会让客户端重试，所以 Kafka 并不急着再换一次。否则，反复崩溃的 broker 每次都会引发一次更换。',
  balanceImbalanced:
    '指出所有皇冠都在同一行。健康指标全是绿的，所以要把每个 broker 的 leader 数量画成图。',
  balancePreferred: '这个操作代价很小，因为不用搬数据。把它作为每次滚动重启的最后一步。',
  diskSection: '磁盘',
  diskQuestion: '磁盘损坏或写满时会发生什么？',
  diskStart:
    '问问谁给一个 broker 配了多块磁盘。Kafka 不在它们之间做镜像，因为其他拷贝在别的 broker 上。',
  diskOffline:
    'broker 仍在运行，所以进程检查发现不了问题。要对 OfflineLogDirectoryCount 设置告警。',
  diskOthers: '这就是多个目录的好处：需要恢复的只是一块盘上的副本，而不是整个 broker 的副本。',
  diskRepaired:
    '把重启写进操作手册。在重启之前，这个分区一直少一份拷贝。在 KRaft 中，更换过的磁盘要在重启之前用 kafka-storage.sh format 格式化。',
  diskRestarted: '重启也会让健康的副本掉出 ISR。要把它当作滚动重启中的一步来对待。',
  diskHalts: '各个副本增长得一样快，所以其他 broker 可能也快满了。要远在这之前就对剩余空间告警。',
  zonesSection: '从 follower 读取',
  zonesQuestion: '消费者能只在自己的可用区里读取吗？',
  zonesLeader: '指出三个可用区。leader 均匀分布时，大约三分之二的读取都要跨可用区。',
  zonesRedirected: '这样做通常是为了跨可用区流量的账单。生产者仍然写入 leader。',
  zonesNotYet:
    '对比 leader 的高水位和 broker 3 的细线。消费者绝不会看到未提交的记录，但看到已提交的记录会晚一些。',
  zonesVisible:
    '半秒对数据分析来说不算什么，但对等待响应的请求可能很重要。要为每个消费者分别决定。',
  moveSection: '迁移副本',
  moveQuestion: '新 broker 如何得到数据？',
  moveData: '算一个例子：速率为 50 MB/s 时，复制一个 500 GB 的副本需要将近三个小时。',
  moveAdding:
    '只添加 broker 不会搬动任何数据。重新分配先复制、最后才删除，所以需要空余的磁盘空间。',
  moveCopying: '速率要留有余量。同步副本的复制流量也计入其中，赶不上写入的迁移永远无法完成。',
  moveComplete: '起作用的还是那条规则：新副本进入 ISR 之后才算数。',
  moveLeftOver:
    '问问谁验证过自己上一次的重新分配。被遗忘的限流会在几个月后现身，表现为某个 broker 追赶得特别慢。',
  moveVerified: '这个选项听起来只是做检查，其实它还会修改配置。要把它作为流程的一部分。',
  chapterTitle: 'MiniKafka：ISR 与隔离',
  chapterSubtitle: '用五个实验讲第 6 章',
  chapterWelcome:
    '说明 MiniKafka 是一个没有网络、也没有 controller 的小型教学模型，不下命令就什么都不会发生。字幕会指出 Kafka 的不同之处。',
  chapterSummary:
    'ISR 成员必须滞后小、最近拉取过，并拥有每条已提交的记录。\n报错之后，acks=all 的记录仍可能留在日志里。\nmin.insync.replicas 只拒绝 acks=all 的写入。\nleader epoch 隔离过期的请求。\n截断到高水位可能丢失已提交的记录。',
  chapterClosing:
    '请听众说出每一点对应哪个实验。再把本章自己的实验留作作业：收缩 ISR、恢复它，再隔离一个请求。',
  rejoinCrash: '圆环显示距上次心跳的时间。',
  conditionsSection: '加入 ISR 的三个条件',
  conditionsQuestion: 'follower 怎样才算同步？',
  conditionsStart:
    '每一行是一个 broker 上的副本。把 follower 的三个条件念一遍。接下来我们逐个打破它们。',
  conditionsNear: '同步不等于完全相同。Broker 2 什么都没有，而它作为 ISR 成员拖住了高水位。',
  conditionsFar: '没有人复制任何东西，两条记录却被提交了。按 R 重放，让大家只看高水位。',
  conditionsOnTime: 'Broker 2 追上之后就没了动静。指一下它距上次拉取的时间。',
  conditionsLate: '问问为什么日志完整还不够。在空闲的分区上，已经宕机的 follower 同样没有滞后。',
  conditionsRemoved: '我们手动移除 broker 2，好让 leader 在没有它的情况下提交一条记录。',
  conditionsUncovered:
    '滞后和第一个问题一样是 1，结果却不同。这次缺的是已提交的记录，提升 broker 2 就会丢掉它。',
  errorsSection: 'acks=all 的两种失败',
  errorsQuestion: '报错就表示什么都没写入吗？',
  errorsShrink: '比较 ISR 的大小和最小值。请大家数一数 broker 1 日志里的记录。',
  errorsBefore: '这种错误无害。检查发生在追加之前，所以重试不会产生重复。',
  errorsWait: '刚才快进了一次成功的重试。现在“c”通过了同一项检查，已经在日志里了。',
  errorsAfter: '先指生产者的错误，再指“c”。错误名称的结尾才是重点。',
  errorsTwice: '问问大家：如果“c”是一笔付款，第二个“c”意味着什么？这就是生产者需要幂等性的原因。',
  minimumSection: 'ISR 的下限',
  minimumQuestion: '最小值保护哪些写入？',
  minimumOneCopy: '运维要求两份副本，可现在只有一个 broker 是同步的。',
  minimumAcksOne: '运维的配置在这里没起作用。持久性还需要应用的 acks 配合。',
  minimumRejected: '只有最谨慎的生产者收到了错误。问问谁会想靠调低 acks 来“修好”它。',
  epochSection: '用 leader epoch 隔离',
  epochQuestion: '客户端错过了 leader 变更会怎样？',
  epochTail: '指一下 leader 的 epoch。请大家记住只有一份的“b”。',
  epochPromote: 'MiniKafka 没有 controller，leader 由我们自己指定。没有人通知客户端。',
  epochLate: '隔离不需要时钟，也不需要旧 leader 配合，只是比较两个整数。',
  epochTruncated: '回到“b”。隔离能挡住过期的请求，却救不了从未被复制的记录。',
  limitsSection: 'MiniKafka 的局限',
  limitsQuestion: '已提交的记录能挺过重启和提升吗？',
  limitsAcknowledged: '生产者每一步都做对了。请大家举手：谁认为这笔付款是安全的？',
  limitsRestart: '还没有记录丢失，MiniKafka 只是忘了哪些记录已提交。',
  limitsPromote: '两处简化单看都无害，合在一起却删掉了已提交的记录。',
  limitsTruncated:
    '在三份空日志上停一停。这是教学模型的局限，也说明了 Kafka 那些额外的规则为何存在。',
  diskFails: '让听众找出这块磁盘上有哪些副本。',
  conditionsCovering: '三个条件又都满足了。问问大家：哪一个保护数据，哪两个让写入不被拖住？',
  epochEarly:
    '问问大家：请求的 epoch 比 broker 的还新时，过期的是谁？在真实集群里，过期的是 broker。',
};
