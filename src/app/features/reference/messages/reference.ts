import { messages } from '../../../../i18n/messages';

/** The pages on KIPs, questions and fidelity. */
export const reference = messages('reference', {
  theSameCommandsRun:
    'The same commands, run by the model with the rules before a change and with the rules after it, side by side. Each opens at the frame where the two runs part.',
  loadingTheChanges: 'Loading the changes…',
  whatRealClustersDid: 'What real clusters did',
  recordedOnClustersOf:
    'Seen on clusters of 0.10, 1.1, 3.6, 4.0 and 4.4. Both sides are computed by the model, also those of versions between them.',
  versionByVersion: 'Version by version',
  oneRuleAtA:
    'One rule at a time: all others are those of Kafka 4.4 (of 4.0 for the unclean setting).',
  generation: 'Generation',
  change: 'Change',
  whatItChanged: 'What it changed',
  whereItBeginsNo:
    'Where it begins: no leader epochs. Followers truncate their logs to their own high watermark, and the leader itself writes the ISR to ZooKeeper (in the model, what it asks for counts at once).',
  theChangesCouldNot: 'The changes could not be loaded. Reload the page.',
  right: 'right',
  notTheWholeStory: 'not the whole story',
  notSoInKafka: 'not so in Kafka 4',
  howDoesAFollower:
    'How does a follower fall out of the ISR and come back, who decides, and who is told? What one usually reads, what is exact for Kafka 4, and the place where one can watch it.',
  oneReads: 'One reads',
  kafka: 'Kafka 4',
  seeIt: 'See it',
  at: (text: string, beat: string) => `${text}, at “${beat}”`,
  and: (title: string, name: string, name2: string) => `${title}: ${name} and ${name2}`,
});
