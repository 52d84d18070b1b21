import { messages, type Value } from '#i18n/messages';

/** The static pages of the known messages. */
export const messagePages = messages('message-pages', {
  messagesTitle: 'Kafka’s replication errors, log messages and alerts',
  messagesDescription:
    'What each well-known message about Kafka’s replication means, whether it is harmless, and what to check first.',
  searchForLine: 'Paste a line into the search box to find its answer',
  messageTitle: (title: Value) => `${title}: what it means in Kafka`,
  exampleHeading: 'Example',
  clientGroup: 'Errors that clients see',
  brokerGroup: 'In a broker’s log',
  kraftGroup: 'Controllers and broker registration with KRaft',
  zookeeperGroup: 'Clusters with ZooKeeper',
  toolGroup: 'Creating topics, reassignments and elections',
  alertGroup: 'Metrics and alerts',
});
