import { messages, type Value } from '../../../../i18n/messages';

/** The page about chapter 6 of the MiniKafka book. */
export const chapter = messages('chapter', {
  whatItIs:
    'MiniKafka is a small Python implementation of Kafka’s core ideas, written to be read alongside its book. Chapter 6 is about the in-sync replica set (ISR), acks=all and leader epochs. Here you can step through the same rules and change what happens.',
  notKafka:
    'MiniKafka does not always behave like Kafka. Above all, its new leader truncates its own log, and Kafka’s does not.',
  courseLink: 'To learn Kafka itself, take the course.',

  experimentHeading: 'The experiment',
  experimentSetup:
    'Two brokers hold one partition. min.insync.replicas is 2, and a follower may not lag by even one record.',
  experimentShrink: 'Broker 2 misses one record, so the ISR shrinks to the leader.',
  experimentReject: 'A write with acks=all is rejected with NOT_ENOUGH_REPLICAS.',
  experimentRecover: 'Broker 2 fetches the record and rejoins the ISR.',
  experimentFence:
    'Broker 2 is promoted, and a write with the old epoch is rejected with FENCED_LEADER_EPOCH.',
  runExperiment: 'Run the experiment',

  exercisesHeading: 'The exercises',
  exercisesIntro:
    'You solve an exercise by making it happen in the cluster. Each has a hint and a reference answer.',
  exerciseOpen: (number: Value) => `Exercise ${number} · not solved yet`,
  exerciseSolved: (number: Value) => `Exercise ${number} · solved`,

  differencesHeading: 'Where MiniKafka differs from Kafka',
  versusLink: 'See both models side by side in “MiniKafka versus Kafka”',
  differencesIntro:
    'Both have a leader, an ISR, a high watermark and leader epochs, and in both a failed write may still be in the log. Do not carry the following rules over to a real cluster.',
  topicColumn: 'Topic',
  minikafkaColumn: 'In MiniKafka',
  kafkaColumn: 'In Kafka 4',
  electionTopic: 'Leader election',
  electionInMiniKafka:
    'You promote a broker by hand. The new leader truncates its log to the high watermark, and becomes the only member of the ISR.',
  electionInKafka:
    'The controller elects a leader. The new leader keeps its whole log, and the surviving members stay in the ISR.',
  truncationTopic: 'Diverging logs',
  truncationInMiniKafka:
    'A follower truncates only if its log is longer than the leader’s. Different records in logs of equal length go unnoticed.',
  truncationInKafka:
    'A follower compares leader epochs with the leader, and truncates its log where the two diverge.',
  acksTopic: 'What acks=all waits for',
  acksInMiniKafka:
    'The write waits for the replicas that were in the ISR at the append, even if they leave. It never times out.',
  acksInKafka:
    'The write waits for the high watermark, so removing a slow follower can complete it. It can time out.',
  belowMinimumTopic: 'An ISR below the minimum',
  belowMinimumInMiniKafka:
    'Waiting writes fail at once with NOT_ENOUGH_REPLICAS_AFTER_APPEND. The high watermark still advances.',
  belowMinimumInKafka:
    'The high watermark stops, so even acks=1 records stay invisible. Waiting writes normally fail with REQUEST_TIMED_OUT.',
  leavingTopic: 'Leaving the ISR',
  leavingInMiniKafka:
    'A follower leaves if its last fetch is too old, if it lags by too many records, or if it is below the high watermark.',
  leavingInKafka:
    'A follower leaves if it has not caught up for replica.lag.time.max.ms, or if the controller fences its broker. No limit counts records.',
  rejoiningTopic: 'Rejoining the ISR',
  rejoiningInMiniKafka: 'The same three conditions apply, and the change takes effect immediately.',
  rejoiningInKafka:
    'The follower must reach the high watermark and the start of the current leader epoch. The controller must then accept the change.',
  fencingTopic: 'Fencing',
  fencingInMiniKafka:
    'A write can carry a leader epoch, and an old one is rejected with FENCED_LEADER_EPOCH.',
  fencingInKafka:
    'Produce requests carry no leader epoch. FENCED_LEADER_EPOCH rejects other requests, such as Fetch and AlterPartition.',
  retriesTopic: 'Idempotent retries',
  retriesInMiniKafka: 'A duplicate batch succeeds at once, even if no follower has it.',
  retriesInKafka: 'With acks=all, a duplicate batch succeeds only once the original is committed.',
  clusterTopic: 'The cluster',
  clusterInMiniKafka:
    'One process holds all replicas and one high watermark. Followers fetch only when you tell them to.',
  clusterInKafka:
    'Brokers fail independently and fetch continuously. Each has its own high watermark, and learns of changes with a delay.',

  scenariosHeading: 'The chapter’s scenarios',
});
