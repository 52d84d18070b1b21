import type { Translation } from '#i18n/messages';
import type { debriefRemedies as english } from './debrief-remedies';

export const debriefRemedies: Translation<typeof english> = {
  losesNothing: (setting) => `使用 ${setting} 时，同样的故障不会丢失记录。`,
  avoids: (setting) => `使用 ${setting} 时，这不会发生。`,
  shortens: (setting, shorter, longer) =>
    `使用 ${setting} 时，等待时间是 ${shorter}，而不是 ${longer}。`,
  stillIn: (partition) => `另一个分区 ${partition} 仍会受到影响。`,
  notInKafka: '真实的 Kafka 不会这样。',
  orderedPrice:
    '这次运行允许同一连接上的消息互相超越，而 TCP 不允许。使用模拟器的设置 orderedConnections=true 时，这不会发生。',
  acksAllPrice: '代价是每次写入都要等待最慢的同步副本。',
  idempotencePrice: '代价是生产者必须使用 acks=all 并允许重试，在途请求最多 5 个。',
  uncleanPrice: '代价是新 leader 可能缺少已确认的记录，这些记录就会丢失。',
  cleanPrice:
    '代价是在有资格当选的副本回来之前，分区一直离线。如果它们都崩溃过，最后的 leader 即使丢了记录也会当选。',
  higherMinIsrPrice: (count) => `代价是同步副本少于 ${count} 个时，acks=all 的写入会被拒绝。`,
  lowerMinIsrPrice: (count) => `代价是已确认的记录可能只在 ${count} 个 broker 上，并随之丢失。`,
  lagTimePrice: (time) =>
    `代价是任何停顿 ${time} 的 follower 都可能离开 ISR，于是保留的副本更少，写入也更常被拒绝。`,
  metadataAgePrice: (time) => `代价是每个消费者每隔 ${time} 就要回到 leader 一次，并请求元数据。`,
  duplicates: '重试还会把一条记录写入两次，只有幂等生产者才能避免。',
  costsWrites: '在这次运行中，写入会因此等待更久或失败。',
};
