import type { Translation } from '#i18n/messages';
import type { messagePages as english } from './message-pages';

export const messagePages: Translation<typeof english> = {
  messagesTitle: 'Kafka 复制相关的错误、日志消息和告警',
  messagesDescription: '每条常见的 Kafka 复制消息是什么意思、是否无害，以及应当先检查什么。',
  searchForLine: '把一行日志粘贴到搜索框，即可找到解答',
  messageTitle: (title) => `${title}：在 Kafka 中是什么意思`,
  exampleHeading: '示例',
  clientGroup: '客户端看到的错误',
  brokerGroup: 'broker 的日志',
  kraftGroup: 'KRaft 的 controller 与 broker 注册',
  zookeeperGroup: '使用 ZooKeeper 的集群',
  toolGroup: '创建主题、重新分配与选举',
  alertGroup: '指标与告警',
};
