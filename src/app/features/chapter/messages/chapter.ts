import { messages, type Value } from '#i18n/messages';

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
  runExperiment: 'Run the experiment',

  exercisesHeading: 'The exercises',
  exercisesIntro:
    'You solve an exercise by making it happen in the cluster. Each has a hint and a reference answer.',
  exerciseOpen: (number: Value) => `Exercise ${number} · not solved yet`,
  exerciseSolved: (number: Value) => `Exercise ${number} · solved`,

  differencesHeading: 'Where MiniKafka differs from Kafka',
  versusLink: 'See both models side by side in “MiniKafka versus Kafka”',
  differencesIntro:
    'Leader election, truncation, what acks=all waits for and membership of the ISR all follow other rules in Kafka. Do not carry MiniKafka’s over to a real cluster.',

  scenariosHeading: 'More scenarios',
  objectivesHeading: 'The five learning objectives',
  'three-predicates': 'Predict who is in the ISR, from lag, time and the high watermark',
  'two-ways-acks-all-fails': 'Tell whether acks=all failed before or after the append',
  'min-insync': 'See why min.insync.replicas needs acks=all',
  'fence-a-stale-leader':
    'Follow a promotion, its saved leader epoch, and the fencing of a stale request',
  'restart-and-promote': 'Find where MiniKafka’s failover differs from Kafka’s',
});
