import { messages } from '../../../i18n/messages';

/** Texts of Kafka's configuration form. */
export const kafkaConfig = messages('kafka-config', {
  lagTimeHint:
    'How long ago an ISR member may last have had everything. The leader looks every half of it.',
  startHint: 'The topic is made in the first 600 ms.',
  displayGroup: 'Shown',
  sessionTimeoutHint: 'Silence after which it is fenced.',
  fetchWaitHint: 'How long an empty fetch waits.',
  fetchBackoffHint: 'Pause after a fetch that failed.',
  socketTimeoutHint: 'Until a lost fetch is given up.',
  linkDelayLabel: 'over a link (ms)',
  linkDelayHint: 'One way, for everything but metadata.',
  commitDelayLabel: 'controller commit (ms)',
  commitDelayHint: 'Until a decision is committed and sent.',
  jitterLabel: 'jitter (ms)',
  jitterHint: 'Up to so much is added to each delay.',
  seedLabel: 'seed',
  seedHint: 'Chooses the jitter: the same seed, the same run.',
  versionDefault: 'as it was',
  timesGroup: 'Times',
  delaysGroup: 'Delays',
  uncleanElectionHint: 'Whether a broker outside the ISR may lead when nobody else can.',
  versionLabel: 'behaves as Kafka',
  versionHint: 'What older versions did differently. The protocol stays that of 4.4.',
  mixedVersion: 'a mixture',
  elrLabel: 'eligible leader replicas',
  elrHint: 'KIP-966, on in new clusters from 4.1.',
  metadataDelaysLabel: 'metadata delays (ms)',
  metadataDelaysHint: (delays: string) =>
    `Until each broker hears, in their order. Empty: ${delays}.`,
  backgroundTrafficLabel: 'show routine',
  backgroundTrafficHint: 'Heartbeats, empty fetches and checks become frames, too.',
});
