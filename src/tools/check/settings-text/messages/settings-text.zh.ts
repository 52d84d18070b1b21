import type { Translation } from '#i18n/messages';
import type { settingsText as english } from './settings-text';

export const settingsText: Translation<typeof english> = {
  line: (line) => `第 ${line} 行`,
  lineOfFile: (line, file) => `${file} 第 ${line} 行`,
  nothingFound:
    '没有找到任何要检查的配置项。请包含 min.insync.replicas=2 或 acks=all 这样的行。注释、已禁用的配置块和其他程序的配置段不算在内。',
  invalidCount: (key, place, max) =>
    `${place}的 ${key} 必须是 1 到 ${max} 的整数才能检查，因为模型最多有 ${max} 个 broker。`,
  invalidFlag: (key, place) => `${place}的 ${key} 必须是 true 或 false。`,
  invalidAcks: (place) => `${place}的 acks 必须是 0、1、all 或 -1。`,
  invalidRoles: (key, place) => `${place}的 ${key} 必须是 broker、controller 或两者兼有。`,
  invalidVersion: (key, place) => `${place}的 ${key} 必须是 0.10 或更新的 Kafka 版本，例如 3.9.0。`,
  misspelled: (key, place) =>
    `${place}的配置项很像 ${key}，但拼写不同。Kafka 会忽略它，本检查也一样。`,
  conflict: (key, used, place, other, otherPlace) =>
    `${key} 在${place}是 ${used}，在${otherPlace}却是 ${other}。`,
  repeated: (key, used, place, other, otherPlace) =>
    `${key} 在${otherPlace}是 ${other}，随后在${place}是 ${used}。与 Kafka 一样，以最后的值为准。`,
  noReplicationFactor:
    '没有找到副本因子，Kafka 的默认值是 1。如果你的 topic 有更多副本，请设置副本数。',
  unreadable: (lines, keys, units, depth, characters) =>
    `文本太大或嵌套太深，无法读取。上限为 ${lines} 行、${keys} 个键、${units} 个文档或容器、${depth} 层嵌套，以及展开别名后 ${characters} 个字符的 JSON 或 YAML。请只使用配置 Kafka 的部分。`,
  ignored: (key, place) => `容器的镜像不读取${place}的变量，因此这里的 ${key} 不生效。`,
  unknownTopic: (name) => `文本中没有名为 ${name} 的 topic。`,
  unknownProducer: (name) => `文本中没有名为 ${name} 的生产者。`,
  namedAt: (name, place) => `${name}（${place}）`,
  variable: (key, place) => `${place}的 ${key} 可能从别处取值。`,
  fallback: (key, place) => `${place}的 ${key} 只有在其变量未设置时才取这个值。`,
  reinterpreted: (key, place, library) =>
    `${place}的 ${key} 是 0，但 ${library} 会把 0 当作未设置，并改用其默认值。`,
  consumersBlocked: (place, replicas, minIsr) =>
    `__consumer_offsets 的副本因子是 ${replicas}（${place}），而它的 min.insync.replicas 是 ${minIsr}。在 Kafka 3.7 之前，这样的取值会使任何消费者组都无法加入或提交 offset。请为该 topic 增加副本。`,
  oneOffsetsReplica: (place) =>
    `__consumer_offsets 只有一个副本（${place}）。某个 broker 宕机期间，由它协调的消费者组无法加入或提交 offset。请为该 topic 增加副本。`,
  similar: (key, place) => `${place}的配置项很像 ${key}，但未必生效。`,
  chartValue: (key, place) =>
    `${place}的值看起来是某个 chart 的 ${key}，但它是否生效取决于该 chart 的模板。`,
  partlySet: (key, place) => `${place}设置了 ${key}，但文本没有表明它对每个节点都生效。`,
  notDescribed: 'broker 设置了最小值，但 topic 的描述里没有列出。',
  otherFile: 'broker 还从另一个文件读取配置，而文本中可能没有该文件。',
  namesNoTopic: (key, place) =>
    `${place}的 ${key} 没有指明 topic，可能只对该程序创建的 topic 生效。你的 topic 可能使用 broker 的默认值。`,
  mayHaveDefault: '文本中的值没有指明 topic，所以你的 topic 可能使用 broker 的默认值。',
  noBrokers: '文本没有给出 broker 的配置。',
  noController: '这一项可能由控制器的配置决定，而文本没有给出该配置。',
  controllerMinimum: '启用 ELR 时以控制器的最小值为准，而它与 broker 的最小值不同。',
  controllerUnclean: '选举由控制器决定，而控制器的配置与 broker 的不同。',
  controllerReplicas: 'broker 与控制器的默认值不同，因此取决于 topic 的创建方式。',
  platformDefault: (platform) => `文本没有说明适用 ${platform} 的哪个默认值。`,
  noVersion: '文本没有给出 broker 的版本。',
  onlyProtocol: (key) => `文本只给出了 ${key}，broker 的版本可能更新。`,
  noElr: '用 Kafka 4.1 或更新版本创建的集群默认启用 ELR，升级而来的集群则需要手动启用。',
  noRoles: '文本没有说明控制器是否同时是 broker。',
  needsEveryReplica: (replicas) =>
    `这个最小值没有留出任何富余的副本，所以连滚动重启也会阻塞 acks=all 写入。使用 ${Math.max(3, replicas)} 个副本和 min.insync.replicas=${Math.max(2, replicas - 1)} 时，可以有一个 broker 停止。采用之前请先检查这组配置。`,
  fewRetries: (place) =>
    `重试次数的限制（${place}）没有被模拟：检查所用的生产者会一直重试到投递超时。重试很少或不重试时，任何一次 leader 变更都可能让写入失败，即使表中写着写入继续或暂停。`,
  twoVoters:
    '两个副本时，“混合部署”指的是只有两个节点、无法故障转移的集群。如果你的集群有更多节点，请选择独立的 controller。',
  ephemeral: (place) => `${place}的存储不是持久的，所以 pod 或容器被替换时会丢失磁盘。`,
  unconfigured: (place) =>
    `${place}的集群没有引用任何配置（configuration_info），所以适用 Amazon MSK 的默认值。`,
  noZoneCount: '文本没有说明 broker 分布在几个可用区。',
  spreadWithoutRacks: (place) =>
    `${place}的规则把 pod 分散到多个可用区，但文本没有说明有几个。如果没有 broker.rack，只要某个可用区的 broker 足够多，Kafka 也可能把一个分区的所有副本都放在该可用区。`,
  noProducer: (key) => `文本没有设置 ${key}，而其默认值取决于客户端库。`,
  acksByVersion: (client) => `acks 的默认值取决于库（${client}）的版本：3.0 之前为 1，此后为 all。`,
  idempotenceByVersion: (client) => `默认值取决于库（${client}）的版本：3.0 之前不启用幂等。`,
  idempotenceNeedsAcksAll: (acks) =>
    `enable.idempotence=true 且 acks=${acks} 时，生产者无法启动。检查会关闭幂等性。`,
};
