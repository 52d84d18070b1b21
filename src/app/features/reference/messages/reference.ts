import { messages, type Value } from '#i18n/messages';

/** The pages on KIPs, questions and fidelity. */
export const reference = messages('reference', {
  kipsIntroduction:
    'Each comparison runs the same commands side by side, before and after a change to Kafka. It opens at the frame where the two runs diverge.',
  loading: 'Loading comparisons…',
  recordedHeading: 'Observed on real clusters',
  recordedNote:
    'These behaviours were observed on Kafka 0.10, 1.1, 3.6, 4.0 and 4.4. The model computes both sides, including for the versions in between.',
  versionByVersion: 'Version by version',
  versionsNote:
    'Each comparison changes one rule. All other rules are those of Kafka 4.4 (4.0 for the unclean election setting).',
  generation: 'Generation',
  change: 'Change',
  effectColumn: 'What it changed',
  baselineNote:
    'The baseline has no leader epochs. Followers truncate their logs to their own high watermark, and the leader writes the ISR to ZooKeeper itself (in the model, its changes take effect immediately).',
  loadFailed: 'The comparisons could not be loaded. Reload the page.',
  verdictCorrect: 'correct',
  verdictIncomplete: 'incomplete',
  verdictWrong: 'not true in Kafka 4',
  questionsIntroduction:
    'How does a follower fall out of the ISR and rejoin it, who decides, and who is notified? Each entry gives the common explanation, what Kafka 4 really does, and a scenario that shows it.',
  commonExplanationLabel: 'Often said',
  kafkaLabel: 'Kafka 4',
  fullAnswerLink: 'Read the full answer',
  scenarioLinksName: 'Scenarios that show this',
  stepLink: (scenario: Value, step: Value) => `${scenario}, step “${step}”`,
  comparisonLink: (title: Value, before: Value, after: Value) => `${title}: ${before} vs. ${after}`,
});
