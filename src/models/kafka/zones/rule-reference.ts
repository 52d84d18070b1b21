/** The rules of zones and the controller quorum, as a topic of the Kafka model's rule reference. */
export const zoneRuleTopics = {
  'Zones and the controller quorum': {
    'ZN-1': {
      name: 'Zone failure',
      statement:
        'A broker’s zone is its broker.rack. When a zone fails, its brokers and voters crash at the same instant, and their disks survive. Elections and the ISR take no account of zones.',
      sources: ['KIP-36'],
    },
    'ZN-2': {
      name: 'Network partition of a zone',
      statement:
        'The brokers and voters of a partitioned zone reach each other and their clients, but nothing in another zone. A broker reaches the controller only if a majority of the voters is on its side. A run without voters has its controller outside every zone.',
      sources: ['KIP-36', 'KIP-595'],
    },
    'QU-1': {
      name: 'The controller needs a majority',
      statement:
        'The controller is available only while more than half of its voters are up and can reach each other. Without it, no broker is fenced or registered, no leader is elected and the ISR cannot change. Leaders keep serving clients, but acks=all times out if an ISR member is down.',
      sources: ['KafkaRaftClient', 'KIP-595'],
    },
    'QU-2': {
      name: 'Dedicated and combined voters',
      statement:
        'A dedicated voter is a process of its own. A combined voter shares a broker’s process, so it crashes, pauses, stops and starts with that broker. Disconnecting a combined node from the controller also separates its voter from the others.',
      sources: ['KafkaRaftServer', 'KIP-631'],
    },
    'QU-3': {
      name: 'The majority returns',
      statement:
        'When a majority is connected again, the controller becomes active with all of its metadata. It gives every unfenced broker a new session, so a broker that died in the meantime is fenced only a full session timeout later.',
      sources: ['ClusterControlManager.activate'],
    },
  },
} as const;
