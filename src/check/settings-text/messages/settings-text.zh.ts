import type { Translation } from '../../../i18n/messages';
import type { settingsText as english } from './settings-text';

export const settingsText: Translation<typeof english> = {
  line: (line) => `第 ${line} 行`,
  lineOfFile: (line, file) => `${file} 第 ${line} 行`,
  nothingFound:
    '没有找到任何要检查的配置项。请包含 min.insync.replicas=2 或 acks=all 这样的行。注释不算在内。',
  invalidCount: (key, place, max) => `${place}的 ${key} 必须是 1 到 ${max} 的整数。`,
  invalidFlag: (key, place) => `${place}的 ${key} 必须是 true 或 false。`,
  invalidAcks: (place) => `${place}的 acks 必须是 0、1、all 或 -1。`,
  invalidRoles: (key, place) => `${place}的 ${key} 必须是 broker、controller 或两者兼有。`,
  invalidVersion: (key, place) => `${place}的 ${key} 必须是 0.10 或更新的 Kafka 版本，例如 3.9.0。`,
  placeholder: (key, place) => `${place}的 ${key} 从别处取值。请把变量替换成它的值。`,
  misspelled: (key, place) =>
    `${place}的配置项很像 ${key}，但拼写不同。Kafka 会忽略它，本检查也一样。`,
  conflict: (key, used, place, other, otherPlace) =>
    `${key} 在${place}是 ${used}，在${otherPlace}却是 ${other}。检查采用较不安全的 ${used}。`,
  repeated: (key, used, place, other, otherPlace) =>
    `${key} 在${otherPlace}是 ${other}，随后在${place}是 ${used}。与 Kafka 一样，以最后的值为准。`,
  noReplicationFactor:
    '没有找到副本因子，Kafka 的默认值是 1。如果你的 topic 有更多副本，请设置副本数。',
  severalTopics:
    '文本描述了多个 topic，一个 topic 的配置未必适用于其他 topic。要得到准确的结果，请每次只用一个 topic。',
  zonesAssumed: (zones) => `配置了机架，但文本没有说明有几个。检查假定为 ${zones} 个。`,
  idempotenceNeedsAcksAll: (acks) =>
    `enable.idempotence=true 且 acks=${acks} 时，生产者无法启动。检查会关闭幂等性。`,
};
