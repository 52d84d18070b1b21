import type { Translation } from '#i18n/messages';
import type { inventTalk as english } from './invent-talk';

export const inventTalk: Translation<typeof english> = {
  title: '发明 Kafka 的副本复制',
  subtitle: '你来做八个决定，模拟器演示每个决定的后果',
  welcome:
    '告诉大家：不需要懂 Kafka，而且选错了反而最有收获。\n每次做决定时先举手表决，再按胜出选项的数字键。按别的数字可以再看那个选项。只用翻页笔时，所有选项会依次播放。',
  goalHeading: '说了“已保存”，订单就不能丢',
  goalText: '你开着一家小网店，今天早上丢了一个已付款的订单。\n这种事不能再发生。',
  goalNote:
    '像讲故事一样讲：顾客付了钱，看到了绿色对勾，然后服务器崩溃了。标题就是全部需求，每个选择都用它来检验。',
  copiesHeading: '磁盘会坏',
  copiesText:
    '商店（生产者）把每个订单发给一台服务器（broker）。\nbroker 把订单追加到日志，然后确认：“已保存”。\n你还有两台备用机器。',
  copiesNote:
    '先交代画面：每一行是一个 broker，每个方格是一个订单，商店标为生产者。每一天开始时都已有“a”“b”“c”，然后来了“d”。',
  copiesQuestion: '每个订单存在几个 broker 上？',
  copiesVote: '这是热身题，让每个人都举一次手，然后按 1 或 2。最终采用的是选项 2。',
  'copies-one':
    '磁盘损坏时，注意 broker 1 的日志：新订单和三个旧订单全丢了。按 2 看存三份时的同一天。',
  'copies-three':
    '王冠表示 leader，问号是 follower 在要后面的订单。Broker 1 空着回来，再把所有订单复制回去。是谁选了 broker 2？后面会讲。',
  copiesName: '存三份：副本复制',
  copiesRule:
    '一个 leader 接收所有订单，并决定先后顺序。\nfollower 从它那里拉取，其中一个可以接任。',
  copiesClosing:
    '给出 Kafka 的叫法：订单是记录，日志是分区，每一份是一个副本。然后坦白：只有 follower 及时拉取了，副本才有用。',
  savedHeading: '顾客在等',
  savedText:
    '总有那么一刻，只有 leader 拥有新订单。\n今天，它与其他 broker 之间的网络恰好在这一刻断了。',
  savedNote: '强调 leader 仍然能听到商店，并不知道出了问题。而顾客正盯着转圈的图标。',
  savedQuestion: 'leader 什么时候说“已保存”？',
  savedVote: '替速度说几句话，别让表决一边倒，然后按 1 或 2。最终采用的是选项 2。',
  'saved-leader':
    '商店听到“已保存”时停一下，数一数“d”有几份。下一任 leader 从没听说过这个订单。按 2 看看等待能改变什么。',
  'saved-everyone': 'Broker 1 仍然得删掉“d”。但我们什么都没承诺过，商店会再发一次。',
  savedName: '等副本都写完：acks=all',
  savedRule:
    '所有副本都有了的订单才算已提交。\n高水位标出已提交的订单到哪里为止。\n只有这些订单会被确认，也只有它们可以被读取。',
  savedClosing:
    '马上说“已保存”就是 acks=1，由每个生产者自己选择。请大家记住高水位，最后一个决定会用到。',
  repeatsHeading: '商店没收到回音',
  repeatsText: '可能是订单丢了，也可能是响应丢了。\n商店分不清，只好再发一次。',
  repeatsNote: '问问谁曾因为页面没反应而按了两次付款。我们上一个办法靠的正是重试。',
  repeatsQuestion: '来了一个订单，leader 怎么办？',
  repeatsVote:
    '问问主张查重的人打算怎么查：有的顾客确实想要两把茶壶。然后按 1 或 2。最终采用的是选项 2。',
  'repeats-stored':
    '我们看得到“d”有三份，商店却看不到。让听众自己发现第二个“d”。按 2 看查重时的同一次重试。',
  'repeats-recognized':
    '我们看得到“d”有三份，商店却看不到。重试到达时，指出没有一份日志变长。商店得到的是一次普通的成功。',
  repeatsName: '给订单编号：幂等性',
  repeatsRule:
    '商店给每个订单标上自己的 ID 和一个序列号。\nleader 见过这个标记，就不再存储，只说“已保存”。',
  repeatsClosing:
    '标记就存在日志里，所以新 leader 也认得。它只管生产者自己的重试，顾客点了两次仍然要你自己处理。',
  waitingHeading: '一个 follower 起不来了',
  waitingText: '现在每个订单都需要三个 broker。\n周二烧坏了一个电源，新的周五才到。',
  waitingNote: '提醒大家：我们刚刚才学会要等所有副本。先让听众体会到矛盾，再亮出选项。',
  waitingQuestion: '少了一个 follower，新订单怎么办？',
  waitingVote: '两边各请一位说说担心什么，然后按 1 或 2。最终采用的是选项 1。',
  'waiting-everyone':
    '什么都没丢，可周五之前也什么都卖不出去。三台机器，变成了三种让商店关门的办法。按 1 看不再等它会怎样。',
  'waiting-others':
    '商店照常营业。最后指一下 broker 3 较短的日志，问大家：如果周五它当上了 leader 会怎样？',
  waitingName: '列一份名单：同步副本（ISR）',
  waitingRule:
    'leader 只等名单上的成员，而且每个都要等。\n落后的 broker 会被移出名单，追上之后才能回来。\n由独立的 controller 从名单里挑选新 leader。',
  waitingClosing:
    '这是核心思想：名单上的成员拥有每个已提交的订单。从现在起，名单画成包住成员的轮廓。如果有人提议用多数派：那需要五份副本才能承受两次故障。',
  minimumHeading: '名单可能只剩一个',
  minimumText: '两个 follower 都断了网，离开了 ISR。\nleader 现在只需要等它自己。',
  minimumNote:
    'leader 征求名单上所有人的意见，发现自己很同意自己。名单太短时可以拒绝订单，但商店也会更常关门。',
  minimumQuestion: '至少要有几个同步副本才接单？',
  minimumVote: 'leader 自己也算一个。先别透露它的磁盘马上要坏。按 1、2 或 3。最终采用的是选项 2。',
  'minimum-one':
    '在 broker 1 重新当上 leader 之前，问大家会丢几个订单。答案是四个全丢，因为 follower 要向空的 leader 看齐。按 2 对比。',
  'minimum-two':
    '救了我们的正是那次拒绝。Broker 3 虽已离开 ISR，仍可安全接任，因为此后没有提交过任何订单。Kafka 把这样的副本记在 ELR 里。只有 Kafka 4.1 起的新集群才默认启用 ELR。',
  'minimum-three':
    '今天是挺过去了。但别忘了周二：要求三个，烧坏一个电源商店就又得关门。按 2 说明两个就够。',
  minimumName: '设一个下限：min.insync.replicas=2',
  minimumRule: '少一个 broker，商店照常营业。\n已确认的订单不会只靠一块磁盘。',
  minimumClosing:
    '这只是下限：三个副本都同步时，leader 三个都要等。请大家猜猜 Kafka 的默认值，答案是 1。',
  electionHeading: '只剩一个落后的 broker',
  electionText:
    'Broker 3 崩溃，错过了一个订单。\n它刚回来，另外两个就断了网。\n它们也许一分钟后回来，也许永远不回来。',
  electionNote: '让听众想象自己在值班：凌晨三点，有一台机器完全正常，老板在问商店为什么关着。',
  electionQuestion: '让落后的 broker 接任吗？',
  electionVote: '先按支付数据表决一次，再按页面浏览量表决一次，然后按 1 或 2。最终采用的是选项 1。',
  'election-unclean':
    '网络恢复之前，问大家“d”会不会回来。没有一块磁盘损坏，两份副本却都被删了。按 1 改为等待。',
  'election-clean':
    '在没有 leader 的那一步多停一会儿，这就是代价。拥有订单的 broker 回来了，订单才得以保住。按 2 看看我们躲过了什么。',
  electionName: '等安全的 leader：不做 unclean 选举',
  electionRule:
    'follower 会让自己的日志与 leader 一致。\n所以落后的 leader 会抹掉各处已提交的订单。',
  electionClosing: 'Kafka 默认选择等待，每个主题可以另行设置。这个决定要在故障发生之前做好。',
  listHeading: 'leader 想放弃一个 follower',
  listText:
    'Broker 2 不再拉取，而这只有 leader 看得到。\nBroker 1 和 3 都有订单，两份已经够了。\n可 broker 2 还在 ISR 里。',
  listNote: 'controller 只听心跳，而 broker 2 的心跳一直正常。所以 leader 对名单也得有发言权。',
  listQuestion: '由谁把 follower 移出名单？',
  listVote: '替 leader 辩护一下：它最了解情况，而请示要花时间。然后按 1 或 2。最终采用的是选项 2。',
  'list-leader':
    '对比 broker 1 那一行的“我的名单”和 controller 的卡片。controller 按自己的名单选出 broker 2，broker 1 却按另一份名单说了“已保存”。按 2 看只有一份名单的情形。',
  'list-controller':
    '请求卡在路上，所以 broker 1 什么都不承诺。六边形里是选举的次数，叫作 epoch。请求到达时，带的还是旧数字。商店把订单交给了真正的 leader。',
  listName: '请示 controller：AlterPartition',
  listRule:
    'leader 提议变更，controller 做决定。\n每次选举都会让一个数字加一，即 leader epoch。\n来自旧 epoch 的提议会被拒绝。',
  listClosing:
    '我们无法避免出现两个 leader，只能让旧的那个无害。会有人问 controller 挂了怎么办：它其实是三到五个节点组成的仲裁组，会有备用节点接任。',
  truncationHeading: 'follower 遇到新 leader',
  truncationText:
    '它的日志末尾可能有新 leader 没收到过的订单。\n它知道一个高水位，在此之前的都已提交。\n它可以丢掉其余部分，再重新拉取。',
  truncationNote:
    '我们已经见过 broker 为了与 leader 一致而删除订单。最后一个决定是：它怎么知道该删哪些。',
  truncationQuestion: 'follower 该怎么处理自己的日志？',
  truncationVote:
    '把第二个选项说成既简单又稳妥的那个，然后按 1 或 2。最终采用的是选项 1，但 2 无论如何都值得一看。',
  'truncation-watermark':
    '让大家盯住 broker 3。它有“d”，却还没听说“d”已提交。三台机器上都有过的订单，最后一份不剩。按 1 对比。',
  'truncation-epochs':
    '让大家盯住 broker 3。它得不到 broker 2 的响应，就什么都不删，接任时“d”还在。它的高水位落后于旧 leader，所以在 follower 回来之前“d”带着斜线。按 2 看看“稳妥”的选项如何失败。',
  truncationName: '先问再删：按 leader epoch 截断',
  truncationRule:
    'follower 的高水位总是落后于 leader。\n所以它先问：我的最后一个 epoch 在 leader 日志里到哪里结束？\n它只删除这之后的部分。',
  truncationClosing: '选了高水位的人不必难为情：Kafka 在 0.11 版之前也是这么做的。',
  summaryHeading: '你发明了 Kafka 的副本复制',
  summary:
    '保留三个副本，分放在三个可用区。\n用 acks=all 写入，并开启幂等性。\n设置 min.insync.replicas=2，不要开启 unclean 选举。\n启用 ELR，否则坏一块磁盘就可能丢订单。\n只有 Kafka 4.1 起的新集群才默认启用它。',
  closing:
    '最后坦白一件事：“已保存”从来不等于“已落盘”。三个 broker 同时断电，订单仍可能消失，所以才要分可用区。请大家回去检查副本数和最小 ISR，它们的默认值都是 1。\nISR、controller 和 epoch 是内置的，ELR（有资格当 leader 的副本）却不是。没有它，孤立的 leader 磁盘损坏的那一天会丢三个已保存的订单。Kafka 4.0 默认不启用它，Kafka 3.9 则没有它。第一条命令查看它是否已启用，最后一条命令启用它。两者之间要先存下最小 ISR，否则 Kafka 会照抄 controller 的取值，而那可能是 1。',
};
