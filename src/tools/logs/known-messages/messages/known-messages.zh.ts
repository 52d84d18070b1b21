import type { Translation } from '#i18n/messages';
import type { knownMessages as english } from './known-messages';

const START_CANDIDATES =
  '运行 kafka-topics.sh --describe --unavailable-partitions。如果发生过崩溃，先备份每个副本上该分区的目录，因为最后的 leader 即使丢了记录也可能当选。然后按 Isr、Elr、LastKnownElr 的顺序，启动其中列出的每一个 broker。';
const CHECK_DIRECTORY =
  '检查该目录的权限、剩余空间和挂载。broker 日志中关于该目录的第一个异常给出了原因。';
const REPLACE_DISK =
  '只有磁盘上的分区在其他 broker 上都有 leader 时，才可以更换磁盘。在 KRaft 中，重启之前必须先格式化新磁盘，否则 broker 会退出：用现有集群的 ID 运行 kafka-storage.sh format --cluster-id ID --config server.properties --ignore-formatted。如果该节点同时是 controller，请先确认其他 controller 都已追上；若没有设置 controller.quorum.voters，还要加上 --no-initial-controllers。';

export const knownMessages: Translation<typeof english> = {
  'NOT_ENOUGH_REPLICAS.meaning':
    'leader 拒绝了一次 acks=all 写入，因为 ISR 的成员数少于 min.insync.replicas。这次尝试没有追加任何记录。',
  'NOT_ENOUGH_REPLICAS.harm':
    '在 ISR 足够大之前，对该分区的所有 acks=all 写入都会失败。重试次数或 delivery.timeout.ms 用完后，生产者就会放弃。',
  'NOT_ENOUGH_REPLICAS.check':
    '对该主题运行 kafka-topics.sh --describe --topic，恢复每个在 Replicas 中却不在 Isr 中的 broker。在 Kafka 3.7 之前，也可能是主题的副本数本来就小于这个最小值，这种情况等待无济于事。',

  'NOT_ENOUGH_REPLICAS_AFTER_APPEND.meaning':
    'leader 已追加一次 acks=all 写入，随后 ISR 收缩到 min.insync.replicas 以下。从 Kafka 3.7 起，这样的写入通常会改为超时。',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND.harm':
    '尽管返回了错误，记录仍留在日志中。如果没有启用幂等，重试会让记录存储两次。',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND.check':
    '用 kafka-topics.sh --describe 找出离开 ISR 的 broker，并确认生产者设置了 enable.idempotence=true。',

  'NOT_LEADER_OR_FOLLOWER.meaning':
    '请求到达了一个不是该分区 leader 的 broker，通常是因为 leader 刚刚变更。旧版本把这个错误称为 NOT_LEADER_FOR_PARTITION。',
  'NOT_LEADER_OR_FOLLOWER.harm':
    '如果只在重启或选举前后出现几秒，且客户端会刷新元数据并重试，则无害。没有剩余重试次数的写入会失败。',
  'NOT_LEADER_OR_FOLLOWER.check':
    '如果错误持续出现，请确认分区有 leader，并且 advertised.listeners 中的每个地址只通向它自己的 broker。',

  'LEADER_NOT_AVAILABLE.meaning':
    '客户端询问的 broker 无法给出 leader。如果针对整个主题（如“Error while fetching metadata”），说明 broker 正在自动创建该主题。如果针对单个分区，说明 broker 不知道任何存活的 leader。',
  'LEADER_NOT_AVAILABLE.harm':
    '在创建主题或选举 leader 时短暂出现是无害的。在错误持续期间，客户端无法向那里写入。',
  'LEADER_NOT_AVAILABLE.check': `如果错误针对整个主题且持续出现，请核对主题名称，并确认 controller 能连上 advertised.listeners 中的地址。以下步骤只适用于没有 leader 的分区。${START_CANDIDATES}`,

  'REQUEST_TIMED_OUT.meaning':
    '请求没有按时完成。对于 acks=all 写入或偏移量提交，要么是某个 ISR 成员没有拉取到记录，要么是 leader 没有响应。',
  'REQUEST_TIMED_OUT.harm':
    '尽管返回了错误，请求仍可能已经生效。如果写入重试成功，启用幂等时只是耽误了时间，未启用时则可能造成记录重复。',
  'REQUEST_TIMED_OUT.check':
    '对于写入，在 leader 当时的日志中查找“Shrinking ISR”，它会指出落后的 follower。其他情况下，请确认收到请求的节点当时在运行且可以连通。',

  'EXPIRING_RECORDS.meaning':
    '生产者放弃了在 delivery.timeout.ms（librdkafka 也称之为 message.timeout.ms）内未获确认的记录。这个错误掩盖了真正的原因，例如同步副本太少、没有 leader，或连不上 broker。',
  'EXPIRING_RECORDS.harm': '生产者不会再发送这些记录。已经发出的记录可能已存储，也可能没有。',
  'EXPIRING_RECORDS.check':
    '查看该主题的描述，确认每个分区都有 leader，且 Isr 中至少有 min.insync.replicas 个副本。然后从生产者所在主机测试 advertised.listeners 中的地址。如果生产者此前打印过警告，其中可能写有原因。',

  'NETWORK_EXCEPTION.meaning':
    '请求尚在途中时连接就关闭了，因此客户端无法知道 broker 是否处理了该请求。3.5 之前的 Java 客户端也用这个错误报告请求超时。',
  'NETWORK_EXCEPTION.harm': '如果重试成功且生产者是幂等的，则无害。否则重试可能造成记录重复。',
  'NETWORK_EXCEPTION.check':
    '检查该 broker 当时是否停止、停顿或打印了“Shrinking ISR”。如果都没有，请检查两者之间的代理和防火墙。',

  'KAFKA_STORAGE_ERROR.meaning':
    'broker 无法使用某个日志目录，因为该目录此刻或此前发生了 I/O 错误。',
  'KAFKA_STORAGE_ERROR.harm':
    '该目录中的副本会一直离线，直到它的 broker 重启。只有另一个副本能担任 leader 时，客户端才会更早恢复。',
  'KAFKA_STORAGE_ERROR.check':
    '运行 kafka-log-dirs.sh --describe 找到该目录，并查看该 broker 日志中的第一个 IOException。',

  'OUT_OF_ORDER_SEQUENCE_NUMBER.meaning':
    '幂等生产者的某个批次没有紧接在 leader 已有的该生产者上一个批次之后。',
  'OUT_OF_ORDER_SEQUENCE_NUMBER.harm':
    '如果是更早的批次失败且正在重试，则无害。如果缺失的批次已被确认，则其中的记录已经丢失。',
  'OUT_OF_ORDER_SEQUENCE_NUMBER.check': '查找该错误之前这个分区是否发生过 unclean 选举或日志截断。',

  'UNKNOWN_PRODUCER_ID.meaning':
    'leader 没有这个幂等生产者的状态，因此无法检查批次的序列号。只有 Kafka 2.5 之前的 broker 才会返回这个错误。',
  'UNKNOWN_PRODUCER_ID.harm':
    '如果是保留策略删除了该生产者最后的记录，则无害。如果出现在 leader 变更之后，则可能意味着那些记录已丢失。',
  'UNKNOWN_PRODUCER_ID.check': '把主题的 retention.ms 与该生产者两次写入的间隔作比较。',

  'UNKNOWN_TOPIC_OR_PARTITION.meaning': '收到请求的 broker 不知道这个主题或分区。',
  'UNKNOWN_TOPIC_OR_PARTITION.harm':
    '在创建或删除主题时短暂出现是无害的，因为各个 broker 得知变更的时间不同。',
  'UNKNOWN_TOPIC_OR_PARTITION.check':
    '在客户端所用的集群上，用 kafka-topics.sh --describe 核对主题名称和分区数。',

  'UNKNOWN_TOPIC_ID.meaning':
    '请求用一个 broker 不认识的 ID 指代主题。主题每次创建都会得到新的 ID。',
  'UNKNOWN_TOPIC_ID.harm':
    '在创建或删除主题时短暂出现是无害的。持续收到这个错误的 follower 无法复制该分区的任何内容。',
  'UNKNOWN_TOPIC_ID.check':
    '检查主题是否刚被删除或重建，以及两个 broker 是否仍能收到 controller 的更新。',

  'TOPIC_NOT_PRESENT_IN_METADATA.meaning':
    '生产者没有在 max.block.ms 内拿到主题的元数据。可能是它没有连上任何 broker，主题或分区不存在，或者这个时限短得不够完成一次请求。',
  'TOPIC_NOT_PRESENT_IN_METADATA.harm': '记录没有发送出去。',
  'TOPIC_NOT_PRESENT_IN_METADATA.check':
    '在生产者所在主机上，用它的安全配置对它的 bootstrap.servers 运行 kafka-topics.sh --describe。',

  'OFFSET_OUT_OF_RANGE.meaning':
    '请求的偏移量在日志起点之前或末尾之后。例如，保留策略删除了这些记录，新 leader 的日志更短，或者该偏移量从未存在过。',
  'OFFSET_OUT_OF_RANGE.harm':
    '只有在消费者可以跳过或重复记录时才无害，因为消费者从哪里继续由 auto.offset.reset 决定。',
  'OFFSET_OUT_OF_RANGE.check':
    '把该偏移量与 kafka-get-offsets.sh 给出的最早和最新偏移量作比较。偏移量在末尾之后，说明可能丢失了记录或主题被重建。',

  'TRUNCATION_DETECTED.meaning':
    '消费者读到过新 leader 上没有的记录。如果配置了重置策略，它会回到两份日志开始分叉的偏移量。',
  'TRUNCATION_DETECTED.harm': '已提交的记录丢失了，它们的偏移量会被其他记录重新使用。',
  'TRUNCATION_DETECTED.check':
    '在 controller 的日志中查找 unclean 选举，或崩溃后再次当选的 leader。如果这一行有两个偏移量，那么至少它们之间的记录丢失了。',

  'OFFSET_NOT_AVAILABLE.meaning':
    '在高水位到达本 leader epoch 的起点之前，新 leader 不会报告最新偏移量。过早响应可能让偏移量倒退。',
  'OFFSET_NOT_AVAILABLE.harm': '在选举之后短暂出现是无害的，因为客户端会重试。',
  'OFFSET_NOT_AVAILABLE.check':
    '如果错误持续出现，请确认 ISR 至少有 min.insync.replicas 个成员，且它们都在拉取。',

  'FENCED_LEADER_EPOCH.meaning':
    '请求携带的 leader epoch 比接收方所知的更旧。发送方错过了该分区的一次变更。',
  'FENCED_LEADER_EPOCH.harm': '在 leader 变更前后出现是无害的。发送方拿到新的元数据后就会继续。',
  'FENCED_LEADER_EPOCH.check':
    '如果错误持续出现，请检查发送方是否仍能收到元数据，以及 leader 是否在反复变更。',

  'UNKNOWN_LEADER_EPOCH.meaning':
    '请求携带的 leader epoch 比 broker 所知的更新。发送方比该 broker 更早得知了变更。',
  'UNKNOWN_LEADER_EPOCH.harm': '在 leader 变更前后短暂出现是无害的，因为发送方会重试。',
  'UNKNOWN_LEADER_EPOCH.check': '如果错误持续出现，请检查该 broker 与 controller 之间的连接。',

  'REPLICA_NOT_AVAILABLE.meaning':
    '请求涉及的某个副本不在存活的 broker 上，或者不在被询问的 broker 上。',
  'REPLICA_NOT_AVAILABLE.harm': '在重启或重新分配期间，只要分区有 leader，就是无害的。',
  'REPLICA_NOT_AVAILABLE.check':
    '运行 kafka-topics.sh --describe --under-replicated-partitions 找出缺失的 broker。',

  'COORDINATOR_NOT_AVAILABLE.meaning':
    '该消费者组所在的 __consumer_offsets 分区没有 leader 或同步副本太少，或者该主题尚不存在。对于事务，相应的主题是 __transaction_state。',
  'COORDINATOR_NOT_AVAILABLE.harm':
    '如果只在重启前后出现几秒，则无害。在它持续期间，消费者组既不能提交偏移量，也不能再均衡，事务也无法开始或结束。',
  'COORDINATOR_NOT_AVAILABLE.check':
    '查看该主题的描述，检查其 leader、ISR 和副本因子。如果该主题不存在，请把 offsets.topic.replication.factor 或 transaction.state.log.replication.factor 与 broker 的数量作比较。',

  'NOT_COORDINATOR.meaning':
    '该 broker 不是保存此客户端状态的那个 __consumer_offsets 或 __transaction_state 分区的 leader。',
  'NOT_COORDINATOR.harm': '在 leader 变更前后出现是无害的，因为客户端会查找新的协调者。',
  'NOT_COORDINATOR.check': '如果错误反复出现，请检查该主题的 leader 是否在不断变更。',

  'COORDINATOR_LOAD_IN_PROGRESS.meaning':
    '某个 broker 刚成为协调者，仍在从它的 __consumer_offsets 或 __transaction_state 分区读取状态。',
  'COORDINATOR_LOAD_IN_PROGRESS.harm': '在 leader 变更后出现几秒是无害的，因为客户端会重试。',
  'COORDINATOR_LOAD_IN_PROGRESS.check':
    '如果加载需要几分钟，请用 kafka-log-dirs.sh 检查该分区的大小，并确认日志清理器在运行。',

  'GROUP_COORDINATOR_UNAVAILABLE.meaning':
    '消费者与所在组的协调者失去了联系。协调者是 __consumer_offsets 某个分区的 leader。',
  'GROUP_COORDINATOR_UNAVAILABLE.harm':
    '如果几秒内就出现“Discovered group coordinator”，且这一行不再重复，则无害。',
  'GROUP_COORDINATOR_UNAVAILABLE.check':
    '检查所指的 broker 是否在运行，以及 __consumer_offsets 的每个分区是否都有 leader。',

  'CONNECTION_FAILED.meaning':
    '客户端或 broker 无法连接到某个节点，或者连接已断开。负的节点 ID 表示一个引导地址。',
  'CONNECTION_FAILED.harm':
    '在单个节点重启期间，只要其他节点接替了它的工作，就是无害的。连不上任何 broker 的客户端既不能写也不能读。',
  'CONNECTION_FAILED.check':
    '确认该节点在运行。如果在运行，请从打印这一行的主机测试它的地址，并把地址和安全协议与 advertised.listeners 对照。',

  'DISCONNECTING_AFTER_TIMEOUT.meaning':
    '连接是打开的，但响应没有按时到达。例如，对方节点卡住或过载，写入在等待某个 follower，或者网络在丢包。',
  'DISCONNECTING_AFTER_TIMEOUT.harm':
    '请求等满了整个超时时间，结果未知。如果发送方是 follower，该拉取线程在此期间没有复制任何内容。',
  'DISCONNECTING_AFTER_TIMEOUT.check':
    '检查其他节点或客户端访问同一节点是否也超时。如果是，请查找该节点上的停顿。如果不是，请测试两者之间的网络。',

  'REQUEST_CANCELLED.meaning': '在这个请求的响应到达之前，与节点的连接就关闭了。',
  'REQUEST_CANCELLED.harm': '如果该节点正在重启，且发送方重试成功，则无害。',
  'REQUEST_CANCELLED.check':
    '如果这一行的已用时间达到了请求超时，请查找该节点上的停顿。否则请检查该节点是否停止，或更早的请求是否超时。',

  'FETCH_SESSION_ID_NOT_FOUND.meaning':
    'broker 不再缓存这个拉取方的分区列表，或者双方对它的 epoch 不一致。拉取方会重新发送完整列表。',
  'FETCH_SESSION_ID_NOT_FOUND.harm':
    '偶尔出现是无害的，也不会丢失记录。持续的淘汰会增加拉取的开销。',
  'FETCH_SESSION_ID_NOT_FOUND.check':
    '比较 broker 的 NumIncrementalFetchSessions 指标与 max.incremental.fetch.session.cache.slots。',

  'SHRINKING_ISR.meaning':
    'leader 提议移除在 replica.lag.time.max.ms 内一直没有追上的 follower。只有 controller 接受之后，变更才会生效。',
  'SHRINKING_ISR.harm':
    '这次变更不会删除记录，但在此之前如有 acks=all 写入，它们一直在等这些 follower。如果剩下的成员少于 min.insync.replicas，这类写入会被拒绝。',
  'SHRINKING_ISR.check':
    '如果多个 leader 都移除同一个 follower，请检查该 follower。如果一个 leader 移除了多个 follower，请检查该 leader 是否停顿、磁盘缓慢或网络故障。单独一次移除不能说明是哪一方的问题。',

  'ISR_UPDATED.meaning': '这个 leader 提议的 ISR 变更已被接受。这一行列出收缩或扩张之后的新成员。',
  'ISR_UPDATED.harm': '如果列表包含所有副本，则无害。否则该分区副本不足。',
  'ISR_UPDATED.check': '把该列表与 kafka-topics.sh --describe 输出中的 Replicas 作比较。',

  'EXPANDING_ISR.meaning':
    '某个 follower 已经追上，leader 把它加入 ISR。较新的版本只打印“ISR updated”。',
  'EXPANDING_ISR.harm': '该分区多了一个同步副本。',
  'EXPANDING_ISR.check':
    '如果这一行与“Shrinking ISR”交替出现，请检查反复离开的那个 follower 的磁盘和网络。',

  'FAILED_TO_ALTER_PARTITION.meaning':
    'leader 的 ISR 变更请求得到了一个错误。如果这一行写着“Retrying”，则结果未知，leader 会再次发送该变更。否则 leader 会回到上次确认的 ISR，或等待新的元数据。',
  'FAILED_TO_ALTER_PARTITION.harm':
    '在重启或选举前后出现一次是无害的。如果收缩持续失败，acks=all 写入会一直等待落后的 follower。',
  'FAILED_TO_ALTER_PARTITION.check':
    '查看这一行中的原因。确认有活跃的 controller，并在它的日志中查找“Rejecting AlterPartition”。',

  'CACHED_ZK_VERSION.meaning':
    'leader 无法把新的 ISR 写入 ZooKeeper，因为 controller 在此期间修改了分区的状态。',
  'CACHED_ZK_VERSION.harm':
    '出现一次是无害的。如果反复出现，说明该 broker 错过了更新，可能已被取代却仍以 leader 自居。',
  'CACHED_ZK_VERSION.check':
    '查找该 broker 的 ZooKeeper 会话是否过期，并确认 controller 能连上它。重启可以让该 broker 获得当前状态。',

  'OLDER_LEADER_EPOCH.meaning':
    '这个 follower 暂停拉取该分区，直到从 controller 得知新的 leader epoch。随后会出现“marked as failed”这一行。',
  'OLDER_LEADER_EPOCH.harm':
    '这在 leader 变更或关闭时是正常的。元数据到达后，follower 会自行恢复。',
  'OLDER_LEADER_EPOCH.check': '如果该 follower 一直不在 ISR 中，请检查它与 controller 的连接。',

  'PARTITION_MARKED_AS_FAILED.meaning':
    '这个 follower 停止拉取该分区，得知新的 leader epoch 后会再次尝试。这一行只涉及该分区。',
  'PARTITION_MARKED_AS_FAILED.harm':
    '在 leader 变更或关闭时，紧跟在关于 older epoch 的行之后是正常的。如果出现在存储错误或异常之后，该副本会掉出 ISR。',
  'PARTITION_MARKED_AS_FAILED.check': '查看上一行了解原因，并确认 FailedPartitionsCount 回到 0。',

  'FETCH_REQUEST_FAILED.meaning':
    '整个拉取请求失败了，通常是因为连接关闭或超时。follower 或消费者会重试。',
  'FETCH_REQUEST_FAILED.harm':
    '在该 leader 重启期间是无害的。无法拉取的 follower 会拖慢 acks=all 写入，直到它离开 ISR。',
  'FETCH_REQUEST_FAILED.check':
    '检查 leader 当时是否在运行。如果只有一个 follower 失败，请测试这两个 broker 之间的网络。',

  'FETCH_ERROR_FOR_PARTITION.meaning':
    'leader 对 follower 拉取中的某个分区返回了错误。follower 会稍等，然后重试该分区。',
  'FETCH_ERROR_FOR_PARTITION.harm':
    '如果随下一次 leader 变更而结束，则无害。在它持续期间，这个副本不会复制任何内容。',
  'FETCH_ERROR_FOR_PARTITION.check': '查看下一行的异常。它描述的是 leaderId 所指 broker 上的问题。',

  'APPEND_FAILED.meaning': 'leader 拒绝了对该分区的一次写入。原因见下一行的异常。',
  'APPEND_FAILED.harm': '这次尝试没有被存储。如果该错误允许重试，生产者会重试。',
  'APPEND_FAILED.check':
    '查询下一行的异常，例如 NotEnoughReplicasException 或 OutOfOrderSequenceException。',

  'TRUNCATING_PARTITION.meaning':
    '副本删除从这个偏移量起的记录（如果有的话）。follower 这样做是为了使自己的日志与 leader 一致。',
  'TRUNCATING_PARTITION.harm':
    '如果 leader 拥有所有已提交的记录，则只会删除未提交的记录，其中可能有以 acks=1 确认过的记录。否则 acks=all 的记录也会丢失。',
  'TRUNCATING_PARTITION.check':
    '搜索“Truncating to offset”，它表示删除了记录，而“has no effect”表示没有删除。如果有删除，请查找是否有 unclean 选举或崩溃过的 leader。没有“below high watermark”警告并不能说明没有丢失，因为崩溃过的 broker 只知道上一个检查点中的高水位。',

  'TRUNCATION_HAS_NO_EFFECT.meaning':
    'follower 准备截断日志，但在该偏移量及其之后没有记录。最大偏移量为 -1 表示日志是空的。',
  'TRUNCATION_HAS_NO_EFFECT.harm': '没有删除任何记录。',
  'TRUNCATION_HAS_NO_EFFECT.check': '无需检查，除非该 broker 本应有这个分区的记录而日志却是空的。',

  'TRUNCATING_BELOW_HIGH_WATERMARK.meaning':
    'follower 删除了它已知为已提交的记录，因为新 leader 没有这些记录。',
  'TRUNCATING_BELOW_HIGH_WATERMARK.harm':
    '两个偏移量之间的记录丢失了，即使它们曾以 acks=all 确认。',
  'TRUNCATING_BELOW_HIGH_WATERMARK.check':
    '查找是否有 unclean 选举，或 leader 重启后丢了部分日志。对于仍未启动的副本，请先复制其日志再启动它的 broker。',

  'NON_MONOTONIC_HIGH_WATERMARK.meaning':
    '这个副本的高水位后退了。新 leader 从它作为 follower 时所知的值开始，这个值可能略微落后。',
  'NON_MONOTONIC_HIGH_WATERMARK.harm':
    '如果新 leader 拥有所有已提交的记录，则无害，因为高水位会再次前进。',
  'NON_MONOTONIC_HIGH_WATERMARK.check':
    '确认同一分区当时没有 unclean 选举，并在其各副本的日志中搜索“Truncating to offset”。没有“below high watermark”警告并不能说明没有丢失，因为崩溃过的 broker 只知道上一个检查点中的高水位。',

  'RESET_FETCH_OFFSET.meaning':
    'follower 请求的偏移量不在 leader 的日志范围内，于是改从 leader 拥有的偏移量继续。',
  'RESET_FETCH_OFFSET.harm':
    '如果 follower 停在原偏移量，或向前跳过已删除的记录，则无害。如果它向后退，说明 leader 缺少该 follower 曾有的记录。',
  'RESET_FETCH_OFFSET.check': '比较两个偏移量。如果第二个更小，请查找 unclean 选举。',

  'LOG_TRUNCATION_NOT_ALLOWED.meaning':
    '在旧版本中，如果 leader 的日志比自己的短且禁用了 unclean 选举，follower 会让它的 broker 停止。',
  'LOG_TRUNCATION_NOT_ALLOWED.harm': '该 broker 已停止，而且 leader 缺少这个 follower 拥有的记录。',
  'LOG_TRUNCATION_NOT_ALLOWED.check':
    '在做任何改动之前，先复制该 broker 上这个分区的目录，因为它可能是那些记录唯一的副本。',

  'LOG_DIRECTORY_FAILED.meaning':
    '一次 I/O 错误让 broker 把整个日志目录连同其中的副本（如果有）置为离线。错误可能来自权限不足、磁盘写满或磁盘损坏。',
  'LOG_DIRECTORY_FAILED.harm':
    '即使已经修复，该目录也会一直离线，直到 broker 重启。如果这是唯一可用的目录，或其中存放着元数据日志，broker 会停止。',
  'LOG_DIRECTORY_FAILED.check': `${CHECK_DIRECTORY}修复该目录，然后重启 broker。${REPLACE_DISK}`,

  'NO_SPACE_LEFT_ON_DEVICE.meaning':
    '磁盘已满。如果日志目录在这块磁盘上，broker 会把该目录视为故障，其中的副本随之离线。',
  'NO_SPACE_LEFT_ON_DEVICE.harm':
    '保留策略不会在离线目录中执行，因此空间不会自行释放。没有可用目录的 broker 会停止。',
  'NO_SPACE_LEFT_ON_DEVICE.check':
    '检查 log.dirs 中每个路径的剩余空间和 inode，其他 broker 也要检查。扩充空间，然后重启 broker。在 KRaft 中，新的日志目录要先用 kafka-storage.sh format 加 --ignore-formatted 格式化。',

  'ALL_LOG_DIRECTORIES_FAILED.meaning':
    'broker 因为没有可用的日志目录，或失去了一个不可或缺的目录而停止。',
  'ALL_LOG_DIRECTORIES_FAILED.harm':
    '没有受控关闭。该 broker 担任 leader 的分区（如果有）都不可用，直到另一个副本当选或该 broker 恢复。',
  'ALL_LOG_DIRECTORIES_FAILED.check': `${CHECK_DIRECTORY}${REPLACE_DISK}`,

  'REPLICA_IN_OFFLINE_DIRECTORY.meaning':
    '该 broker 无法担任这个分区的 leader 或 follower，因为它的副本位于此前已故障的日志目录中。',
  'REPLICA_IN_OFFLINE_DIRECTORY.harm': '在该 broker 带着可用目录重启之前，这个分区会少一个副本。',
  'REPLICA_IN_OFFLINE_DIRECTORY.check':
    '在该 broker 的日志中搜索“Stopping serving replicas”，并查看那一行之前的错误。',

  'NO_CLEAN_SHUTDOWN_FILE.meaning':
    '该日志目录中没有正常关闭的标记，因此 broker 要检查可能尚未刷盘的日志段。新建的空目录同样没有这个标记。',
  'NO_CLEAN_SHUTDOWN_FILE.harm':
    '如果另有同步副本一直在运行，则只是耽误时间。断电之后，该 broker 可能缺少最新的记录。',
  'NO_CLEAN_SHUTDOWN_FILE.check':
    '除非该目录是新建的，否则请查明进程为何结束，例如内存不足或关闭的超时时间太短。让恢复过程完成。',

  'CORRUPTED_INDEX.meaning':
    '某个日志段的索引在启动时未通过检查，因此 broker 根据该日志段重建索引。',
  'CORRUPTED_INDEX.harm': '在崩溃之后，它只会延迟启动。索引中不保存记录。',
  'CORRUPTED_INDEX.check': '如果 broker 上次是正常关闭的，请检查磁盘和文件系统。',

  'INVALID_MESSAGES.meaning':
    '一批记录未通过校验，它要么在拉取响应中，要么在 broker 正在恢复的日志段中。',
  'INVALID_MESSAGES.harm':
    '如果批次在 leader 上已损坏，follower 就无法越过它。正在恢复的 broker 会在损坏的批次处截断日志。',
  'INVALID_MESSAGES.check': '在每个副本上对该日志段运行 kafka-dump-log.sh，找出哪些副本已损坏。',

  'INCONSISTENT_TOPIC_ID.meaning':
    '某个 broker 上该分区的日志属于一个同名但 ID 不同的主题。通常是主题被删除后又重新创建，而这个副本是早先那个主题遗留下来的。',
  'INCONSISTENT_TOPIC_ID.harm':
    '在重建主题时短暂出现是无害的。如果错误持续出现，该分区就无法在这些 broker 之间复制。',
  'INCONSISTENT_TOPIC_ID.check':
    '把每个副本目录中的 partition.metadata 文件与 kafka-topics.sh --describe 给出的 TopicId 作比较。',

  'INCONSISTENT_CLUSTER_ID.meaning': '该节点目录中保存的集群 ID 与它试图加入的集群的 ID 不同。',
  'INCONSISTENT_CLUSTER_ID.harm': '该节点无法加入，因此它的副本一直离线。',
  'INCONSISTENT_CLUSTER_ID.check':
    '比较所有节点上 meta.properties 中的 cluster.id。删除任何东西之前，先确认该节点使用了正确的存储卷，以及正确的 controller 或 ZooKeeper。',

  'BROKER_FENCED.meaning':
    'controller 在 broker.session.timeout.ms 内没有收到该 broker 的心跳。它把该 broker 移出 ISR，并尽可能选出其他 leader。Kafka 4.4 在正常关闭之后也会打印这一行，默认在 9 秒之后。',
  'BROKER_FENCED.harm':
    '如果该 broker 此前已正常关闭，则无害。否则它担任 leader 的分区可能一度不可用，acks=all 写入也可能一直在等它。',
  'BROKER_FENCED.check':
    '查看该 broker 的日志，先找是否有正常关闭。如果没有，重新启动提示崩溃，日志空白提示停顿，心跳错误则指向网络或 controller。',

  'BROKER_UNFENCED.meaning':
    '该 broker 已追上集群的元数据，可以重新加入 ISR 并担任 leader。它的副本可能仍然落后。',
  'BROKER_UNFENCED.harm': '这是每次启动以及从停顿中恢复时的正常步骤。',
  'BROKER_UNFENCED.check': '在停止下一个 broker 之前，请等到没有副本不足的分区。',

  'CONTROLLED_SHUTDOWN.meaning':
    '该 broker 被要求停止。在有其他副本可以接替的分区上，controller 会先转移它的 leader 角色，并把它移出 ISR。',
  'CONTROLLED_SHUTDOWN.harm':
    '如果每个分区的 ISR 中仍有至少 min.insync.replicas 个其他成员，则无害。controller 不会检查这一点。',
  'CONTROLLED_SHUTDOWN.check':
    '每次关闭之前，运行 kafka-topics.sh --describe：加 --under-min-isr-partitions 时不应列出任何分区，加 --at-min-isr-partitions 时不应列出该 broker 的分区。后一个选项不会列出已经低于最小值的分区。',

  'HEARTBEAT_TIMED_OUT.meaning': '该 broker 没能及时把心跳送达活跃的 controller。',
  'HEARTBEAT_TIMED_OUT.harm':
    '在 controller 故障转移期间出现一次是无害的。如果在 broker.session.timeout.ms 内没有心跳，活跃的 controller 会隔离该 broker。',
  'HEARTBEAT_TIMED_OUT.check':
    '运行 kafka-metadata-quorum.sh describe --status。如果仲裁有 leader，请测试从该 broker 到那个 controller 的连接。',

  'UNABLE_TO_REGISTER.meaning':
    '正在启动的 broker 无法向活跃的 controller 注册。超过 initial.broker.registration.timeout.ms 后它会停止。',
  'UNABLE_TO_REGISTER.harm': '在注册成功之前，该 broker 不提供任何服务。',
  'UNABLE_TO_REGISTER.check':
    '如果这一行写有错误名称，请在 controller 的日志中查找它。否则请确认多数 controller 在运行，并且该 broker 配置了它们的地址和正确的安全设置。',

  'DUPLICATE_BROKER_REGISTRATION.meaning':
    'controller 仍持有使用此 broker ID 的另一个进程的有效会话，通常是快速重启之前的那个进程。',
  'DUPLICATE_BROKER_REGISTRATION.harm':
    '如果在 broker.session.timeout.ms 内结束，则无害，因为 broker 会重试。',
  'DUPLICATE_BROKER_REGISTRATION.check':
    '如果错误持续出现，请查找是否有第二个使用相同 node.id 的进程在运行。',

  'STALE_BROKER_EPOCH.meaning': '请求携带的 epoch 属于该 broker 的另一次注册，而不是当前这一次。',
  'STALE_BROKER_EPOCH.harm':
    '如果是重启期间仍在途中的请求，则无害。持续收到此错误的运行中 broker 已不再是已注册的那个。',
  'STALE_BROKER_EPOCH.check':
    '查找是否有第二个使用相同 broker ID 的进程，并检查该 broker 是否已被注销。',

  'INELIGIBLE_REPLICA.meaning':
    'controller 拒绝了新的 ISR，因为其中某个成员已被隔离、正在关闭，或在 leader 收到其拉取之后重启过。',
  'INELIGIBLE_REPLICA.harm':
    '在重启前后出现是无害的。leader 保留原来的 ISR，稍后再次提议该 follower。',
  'INELIGIBLE_REPLICA.check':
    '如果错误反复出现，请在 controller 的日志中查看每个不合格副本旁边的原因，并检查该 broker。',

  'UNCLEAN_LEADER_ELECTION.meaning':
    '在 unclean 选举中，一个不能确定拥有所有已提交记录的副本成为 leader。仅凭“UNCLEAN partition change”不能证明发生了这种选举。分区处于 RECOVERING 时，Kafka 4.4 对每次变更都会打印它；重新分配后新增副本接任时，Kafka 3.8 也会打印它。',
  'UNCLEAN_LEADER_ELECTION.harm':
    '这种选举之后，新 leader 缺少的已提交记录都会丢失，其他副本回来时会把它们截断。没有变更 leader 的行，或值为 0 的指标，并不表示发生了选举。',
  'UNCLEAN_LEADER_ELECTION.check':
    '如果发生了这种选举，对于仍未启动的每个副本，先备份该分区的目录再启动它的 broker。然后检查 unclean.leader.election.enable，以及是否有人强制发起了选举。崩溃之后，即使两者都没有，Kafka 也可能选出最后已知的 leader。',

  'ELECTED_FROM_ELR.meaning':
    'ISR 中已没有可以担任 leader 的成员，因此 controller 选出了一个 ELR 中的副本。这样的副本拥有所有已提交的记录。',
  'ELECTED_FROM_ELR.harm':
    '已提交的记录不会丢失，但 acks=1 的记录可能丢失。选举之前，ISR 的成员数少于 min.insync.replicas。',
  'ELECTED_FROM_ELR.check': '查明为何所有 ISR 成员同时停止，例如滚动重启时没有等待。',

  'CONTROLLER_LOST_LEADERSHIP.meaning':
    '这个 controller 不再是活跃的 controller，因为它已退位，或仲裁发起了新的选举。',
  'CONTROLLER_LOST_LEADERSHIP.harm':
    '如果几秒内有另一个 controller 接任，则无害。没有活跃的 controller 时，任何 ISR 和 leader 都无法变更。',
  'CONTROLLER_LOST_LEADERSHIP.check':
    '运行 kafka-metadata-quorum.sh describe --status。如果选举反复发生，请检查各 controller 是否有停顿、磁盘缓慢或网络故障。',

  'NOT_CONTROLLER.meaning': '请求到达了一个不是活跃 controller 的节点。',
  'NOT_CONTROLLER.harm': '在 controller 故障转移期间是无害的，因为发送方会查找新的 controller。',
  'NOT_CONTROLLER.check': '如果错误持续出现，请确认恰好有一个节点的 ActiveControllerCount 为 1。',

  'ZOOKEEPER_SESSION_EXPIRED.meaning':
    '该 broker 与 ZooKeeper 失去了联系。超过 zookeeper.session.timeout.ms 后会话过期，controller 会认为该 broker 已停止。',
  'ZOOKEEPER_SESSION_EXPIRED.harm':
    '会话一旦过期，该 broker 就会失去 leader 角色并离开 ISR。它在此期间以 acks=1 接受的记录可能丢失。',
  'ZOOKEEPER_SESSION_EXPIRED.check':
    '在该 broker 的垃圾回收日志中查找长时间停顿。如果多个 broker 同时受影响，请检查 ZooKeeper 和网络。',

  'BROKER_FAILURE_CALLBACK.meaning':
    '所列 broker 的注册信息已从 ZooKeeper 中消失。controller 会尽可能选出其他 leader，并把这些 broker 移出 ISR。',
  'BROKER_FAILURE_CALLBACK.harm':
    '在受控关闭之后是无害的。否则说明该 broker 崩溃了，或者它的会话已过期。',
  'BROKER_FAILURE_CALLBACK.check': '查看所指 broker 在这一时刻之前的日志。',

  'FAILED_TO_ELECT_LEADER.meaning': 'controller 按所指的策略找不到可以当选的存活 ISR 成员。',
  'FAILED_TO_ELECT_LEADER.harm':
    '对于首选 leader 选举是无害的，因为当前 leader 保持不变。否则分区已经离线，或将在其 leader 停止时离线。',
  'FAILED_TO_ELECT_LEADER.check':
    '查看该分区的描述。如果没有 leader，请启动 Isr 中列出的 broker；否则请恢复 Isr 缺少的 broker。unclean 选举可能丢失记录。',

  'CONTROLLER_MOVED.meaning':
    '某个 broker 在另一个 controller 当选之后仍以 controller 身份行事，它的请求被拒绝了。',
  'CONTROLLER_MOVED.harm':
    '在 controller 故障转移期间出现一次是无害的。controller epoch 保护集群不受原 controller 的影响。',
  'CONTROLLER_MOVED.check':
    '如果 controller 频繁切换，请在原来的 controller 上查找过期的 ZooKeeper 会话。',

  'CONTROLLER_CANNOT_REACH_BROKER.meaning':
    'controller 无法连接到一个已在 ZooKeeper 中注册的 broker，因此该 broker 无法得知 leader 变更。',
  'CONTROLLER_CANNOT_REACH_BROKER.harm':
    '在该 broker 停止后出现几秒是无害的。仍在运行的 broker 则会继续按过时的元数据行事。',
  'CONTROLLER_CANNOT_REACH_BROKER.check':
    '从 controller 所在主机测试这一行中的地址，并与该 broker 的 advertised.listeners 对照。',

  'BROKER_ID_ALREADY_REGISTERED.meaning':
    '另一个 ZooKeeper 会话仍占用着这个 broker ID，通常属于崩溃之前的那个进程。',
  'BROKER_ID_ALREADY_REGISTERED.harm':
    '这次启动会失败。如果在 zookeeper.session.timeout.ms 之后再次启动成功，则无害。',
  'BROKER_ID_ALREADY_REGISTERED.check':
    '如果错误持续出现，请查找是否有第二个使用相同 broker.id 的 broker 在运行。',

  'CONTROLLED_SHUTDOWN_FAILED.meaning':
    '正在停止的 broker 没能移交所有 leader 角色。要么某个分区没有其他同步副本，要么 controller 没有响应。',
  'CONTROLLED_SHUTDOWN_FAILED.harm':
    '关闭会被推迟。如果最后一次尝试也失败，broker 仍会停止，它仍担任 leader 的分区将不可用。',
  'CONTROLLED_SHUTDOWN_FAILED.check':
    '运行 kafka-topics.sh --describe，查找 ISR 中只有该 broker 的分区。',

  'REASSIGNMENT_STILL_IN_PROGRESS.meaning':
    '重新分配要等到新增副本（如果有）都进入 ISR。如果副本因子降低，Kafka 4.4 还要等待每个保留的副本。ZooKeeper 模式，以及从 3.8 到修复 KAFKA-19975 之前的 KRaft，则总是等待这些副本。',
  'REASSIGNMENT_STILL_IN_PROGRESS.harm':
    '在新副本追赶期间是无害的。重新分配没有超时，因此停止的 broker 会让它无限期地卡住。',
  'REASSIGNMENT_STILL_IN_PROGRESS.check':
    '查看该分区的描述，找出在 Replicas 中、却既不在 Isr 也不在 Removing Replicas 中的 broker。如果该 broker 在运行，请检查限流。',

  'INVALID_REPLICATION_FACTOR.meaning':
    '主题或分区无法创建。它的副本因子小于 1，或大于已知可用的 broker 数量。',
  'INVALID_REPLICATION_FACTOR.harm':
    '如果集群正在启动，且之后的尝试成功，则无害。在此之前无法向那里写入。',
  'INVALID_REPLICATION_FACTOR.check':
    '如果这一行中的 broker 数量为 0，或少于正在运行的数量，请检查 advertised.listeners 以及 broker 与 controller 之间的连接。启动已停止的 broker。只有副本因子小于 1 或超过集群应有的规模时，才需要修改它。内部主题的副本因子来自 offsets.topic.replication.factor 和 transaction.state.log.replication.factor。',

  'INVALID_REPLICA_ASSIGNMENT.meaning':
    'controller 拒绝了一个副本列表，例如因为其中有未知的 broker，或同一个 broker 出现了两次。',
  'INVALID_REPLICA_ASSIGNMENT.harm': '对该分区请求的变更没有执行。',
  'INVALID_REPLICA_ASSIGNMENT.check':
    '如果这一行写有原因，请先查看它，再把分配方案与各 broker 的 ID 作比较。kafka-broker-api-versions.sh 只列出运行中的 broker，所以没有列出的 ID 仍可能是已注册的。',

  'PREFERRED_LEADER_NOT_AVAILABLE.meaning':
    '首选 leader 选举失败，因为副本列表中的第一个 broker 已停止或不在 ISR 中。',
  'PREFERRED_LEADER_NOT_AVAILABLE.harm': '如果分区有 leader，则无害，因为该 leader 保持不变。',
  'PREFERRED_LEADER_NOT_AVAILABLE.check': '等该 broker 进入 ISR 之后，再次发起选举。',

  'ELIGIBLE_LEADERS_NOT_AVAILABLE.meaning':
    '请求了 unclean 选举，但该分区没有任何副本位于可用的 broker 上。',
  'ELIGIBLE_LEADERS_NOT_AVAILABLE.harm': '该分区仍然离线。',
  'ELIGIBLE_LEADERS_NOT_AVAILABLE.check': START_CANDIDATES,

  'ELECTION_NOT_NEEDED.meaning':
    '首选副本已经是 leader，或者对一个已有 leader 的分区请求了 unclean 选举。',
  'ELECTION_NOT_NEEDED.harm': '没有做任何变更。',
  'ELECTION_NOT_NEEDED.check':
    '若要让另一个 broker 成为 leader，请通过重新分配把它放到副本列表的首位，然后发起首选 leader 选举。',

  'UNDER_REPLICATED_PARTITIONS.meaning':
    '该指标统计由此 broker 担任 leader、且 ISR 小于副本因子的分区。报告它们的 broker 往往不是出故障的那个。',
  'UNDER_REPLICATED_PARTITIONS.harm':
    '重启期间大于 0 是正常的。只要 ISR 还有 min.insync.replicas 个成员，写入就能继续，但能再承受的故障变少了。',
  'UNDER_REPLICATED_PARTITIONS.check':
    '如果有这样的分区，运行 kafka-topics.sh --describe --under-replicated-partitions，找出各个 ISR 缺少的 broker。',

  'UNDER_MIN_ISR.meaning':
    '该指标统计由此 broker 担任 leader、且 ISR 成员少于 min.insync.replicas 的分区。leader 的日志用 under-min-isr 标记它们。',
  'UNDER_MIN_ISR.harm':
    '只有数量为 0 才无害。这样的分区会拒绝 acks=all 写入。从 Kafka 3.7 起，它的消费者也看不到新记录，即使是以 acks=1 写入的。',
  'UNDER_MIN_ISR.check':
    '运行 kafka-topics.sh --describe --under-min-isr-partitions。如果列出了分区，请恢复缺失的 broker，不要再停止其他 broker。如果没有缺失的 broker，说明最小值超过了副本因子。',

  'AT_MIN_ISR.meaning':
    '该指标统计由此 broker 担任 leader、且 ISR 成员数恰好等于 min.insync.replicas 的分区。',
  'AT_MIN_ISR.harm':
    '大于 0 时，这些分区仍接受 acks=all 写入，但再出一次故障就会受阻。副本因子等于该最小值的健康主题总会被计入。',
  'AT_MIN_ISR.check':
    '运行 kafka-topics.sh --describe --at-min-isr-partitions，不要停止这些 ISR 中的任何 broker。该选项不会列出低于最小值的分区，所以停止 broker 之前，还要确认 --under-min-isr-partitions 没有列出任何分区。',

  'OFFLINE_PARTITIONS.meaning': '该指标统计没有 leader 的分区，原因是没有可以安全当选的可用副本。',
  'OFFLINE_PARTITIONS.harm':
    '只有数量为 0 才无害。没有 leader 的分区不接受写入，它的消费者也收不到新记录。',
  'OFFLINE_PARTITIONS.check': `以下步骤只适用于有分区没有 leader 的情况。${START_CANDIDATES}丢了磁盘的 broker 先不要启动：没有崩溃过的 ELR 成员当选时不会丢记录。如果没有这样的成员，请在空的 broker 启动之前决定是否进行 unclean 选举。unclean 选举可能丢失记录。`,

  'ISR_SHRINK_RATE.meaning':
    '该指标统计此 broker 作为 leader 提议的收缩，IsrExpandsPerSec 则统计扩张。由 controller 执行的移除不计入。',
  'ISR_SHRINK_RATE.harm':
    '速率为 0 是正常的。一次收缩加一次扩张只是暂时的延迟。如果两者持续上升，说明 ISR 在抖动，acks=all 写入每次都会停顿。',
  'ISR_SHRINK_RATE.check':
    '如果计数持续上升，请找出各条“Shrinking ISR”日志共同涉及的 broker，检查它的磁盘、网络和垃圾回收。',

  'OFFLINE_LOG_DIRECTORIES.meaning':
    '该指标统计此 broker 上因 I/O 错误而故障的日志目录。OfflineReplicaCount 统计它的离线副本。',
  'OFFLINE_LOG_DIRECTORIES.harm':
    '只有数量为 0 才无害。有故障目录的 broker 可能看起来正常，但其中的副本会一直离线，直到它重启。',
  'OFFLINE_LOG_DIRECTORIES.check': `如果该值大于 0，运行 kafka-log-dirs.sh --describe 找到该目录，修复后重启 broker。${REPLACE_DISK}`,

  'ACTIVE_CONTROLLER_COUNT.meaning':
    '该指标在活跃的 controller 上为 1，在其他节点上为 0。整个集群的总和应为 1。',
  'ACTIVE_CONTROLLER_COUNT.harm':
    '故障转移期间总和短暂不为 1 是无害的。总和为 0 时，任何 ISR 和 leader 都无法变更，因此任何 broker 故障都会阻塞写入。',
  'ACTIVE_CONTROLLER_COUNT.check':
    '把所有节点的值相加。如果总和不是 1，请确认多数 controller（或多数 ZooKeeper 服务器）在运行且彼此连通。',

  'FENCED_BROKER_COUNT.meaning':
    '该指标统计已注册但已停止、仍在启动或与 controller 失去联系的 broker。',
  'FENCED_BROKER_COUNT.harm': '重启期间大于 0 是正常的。已永久移除的 broker 在注销之前也会被计入。',
  'FENCED_BROKER_COUNT.check':
    '如果该值一直大于 0，请检查哪些 broker 没有运行，并在 controller 的日志中搜索“Fencing broker”。',

  'PREFERRED_REPLICA_IMBALANCE.meaning': '该指标统计 leader 不是副本列表中第一个 broker 的分区。',
  'PREFERRED_REPLICA_IMBALANCE.harm':
    '重启之后大于 0 是正常的，只会让负载不均。默认情况下，controller 每五分钟把 leader 移回一次。',
  'PREFERRED_REPLICA_IMBALANCE.check':
    '如果该值一直大于 0，请确认首选副本在 ISR 中，且 auto.leader.rebalance.enable 为 true。',

  'REPLICA_MAX_LAG.meaning':
    '该指标是截至上一次拉取响应时，此 broker 上的 follower 落后最多的记录数。',
  'REPLICA_MAX_LAG.harm':
    '在重启后或重新分配期间持续下降是无害的。值为 0 不能说明问题，因为无法拉取的 follower 不会更新它。',
  'REPLICA_MAX_LAG.check': '如果该值在增长，请检查此 broker 的磁盘、网络以及是否设置了复制限流。',

  'LISTENER_NOT_FOUND.meaning':
    '对于客户端所用的监听器，被询问的 broker 不知道该分区 leader 的地址。要么 leader 没有这个监听器，要么它已停止或仍在启动。',
  'LISTENER_NOT_FOUND.harm':
    '在 broker 重启或添加监听器时短暂出现是无害的。在它持续期间，客户端连不上该 leader。',
  'LISTENER_NOT_FOUND.check':
    '查看该主题的描述，确认每个 leader 都是运行中且 ID 没有变过的 broker。然后确认每个 broker 的 advertised.listeners 中都有相同的监听器名称。',

  'NODE_ASSIGNMENT_TIMED_OUT.meaning':
    '管理客户端（例如 Kafka 的某个工具）没能及时为请求找到可用的节点。这条消息与副本的分配无关。',
  'NODE_ASSIGNMENT_TIMED_OUT.harm':
    '这次调用失败了，因此不能说明分区的任何情况。集群可能已停止，也可能只是这个客户端连不上。发给某个特定 broker 的请求，在该 broker 停机期间也会这样失败。',
  'NODE_ASSIGNMENT_TIMED_OUT.check':
    '确认 broker 在运行。从客户端所在主机测试引导地址和 advertised.listeners 中的地址。如果监听器使用 TLS 或 SASL，请用 --command-config 把这些配置传给工具。如果是 kafka-reassign-partitions.sh --throttle 在把副本迁出已宕机的 broker 时失败，原因是它也要配置那个 broker，此时还没有任何副本开始迁移。请用 kafka-configs.sh 在存活的 broker 上设置限流速率，在主题上设置受限流的副本列表，然后不带 --throttle 执行计划。',

  'NO_META_PROPERTIES.meaning':
    'KRaft 节点在某个日志目录中找不到可读的 meta.properties。该目录可能尚未格式化、无法读取，或者并不是存放该节点数据的目录。',
  'NO_META_PROPERTIES.harm': '该节点无法启动。',
  'NO_META_PROPERTIES.check': `如果该目录本应有数据，不要格式化它，而应检查它的挂载、权限和 log.dirs。新集群需要在每个节点上用同一个集群 ID 运行 kafka-storage.sh format。${REPLACE_DISK}`,

  offsetsTopic:
    '消费者组把偏移量保存在 __consumer_offsets 中。该主题的某个分区不存在或无法写入时，对应的消费者组无论读取哪个主题，都既不能提交偏移量，也不能再均衡。',
  transactionTopic:
    '事务把状态保存在 __transaction_state 中，该主题的最小 ISR 来自 transaction.state.log.min.isr。它的某个分区不存在或无法写入时，对应的事务无法开始或结束。',
  metadataLog:
    '__cluster_metadata 是 controller 的日志。它没有 ISR，也没有生产者的记录，所以请改用 kafka-metadata-quorum.sh describe --status 检查它。',
};
