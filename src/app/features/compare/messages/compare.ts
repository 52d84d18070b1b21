import { messages, type Value } from '#i18n/messages';

/** Two runs side by side. */
export const compare = messages('compare', {
  loading: 'Running both sides…',
  hitsOtherMessages:
    'This run has commands on single messages. Under the changed setting they find other messages or none, so a difference may not be the setting’s doing.',
  notFoundTitle: 'This comparison cannot be opened',
  allChangesLink: 'All changes',
  allDifferencesLink: 'MiniKafka versus Kafka',
  learnLink: 'Choose another run',
  shareButton: 'Share',
  presentButton: 'Present',
  exportButton: 'Export video',
  backButton: 'Back',
  nextButton: 'Next',
  leavePresentationButton: 'Exit',

  firstDifference: 'First difference',
  nthDifference: (position: Value, total: Value) => `Difference ${position} of ${total}`,
  sameSoFar: 'The runs are the same so far.',
  diverged: 'The runs have diverged.',
  neverDiffer:
    'The runs have the same leaders, ISR, logs and client outcomes for as long as both last.',
  sameCountsSoFar: 'So far, the runs have as many healthy partitions and the same client outcomes.',
  sameCounts:
    'The runs have as many healthy partitions and the same client outcomes for as long as both last.',
  stepName: (name: Value) => `Step: ${name}`,
  previousDifferenceButton: 'Previous difference',
  nextDifferenceButton: 'Next difference',
  sliderName: 'Position in both runs',
  sliderValue: (instant: Value, last: Value, time: Value) =>
    `Position ${instant} of ${last}, ${time}`,
  differenceList: (count: Value) => `All differences (${count})`,

  outcomeLabel: 'Outcome:',
  scoreboard: (
    acknowledged: Value,
    failed: Value,
    lost: Value,
    duplicated: Value,
    reordered: Value,
  ) =>
    `${acknowledged} succeeded (${lost} of them lost), ${failed} failed, ${duplicated} duplicated, ${reordered} reordered.`,
  pending: (count: Value) => `${count} had no outcome yet.`,
  withoutWrites: (duration: Value) => `Writes paused for ${duration} in all.`,
  worstWithoutWrites: (duration: Value) =>
    `Writes to the worst-hit partition paused for ${duration} in all.`,
  fullScenarioLabel: 'Full scenario:',
  recordedOnRealClusters: 'Recorded on real clusters:',
  recordingNote: 'The commands follow the recordings, but some are shortened or timed differently.',
  singleRuleNote: 'Only this rule differs between the two sides.',

  dialogTitle: 'Compare with…',
  dialogNote: 'Shows this run beside another under one playhead, starting where they first differ.',
  versionLabel: 'Another Kafka version',
  settingLabel: 'Another setting',
  valueLabel: 'New value',
  currentValue: (value: string) => `Now ${value}`,
  runLabel: 'Another branch or run',
  compareButton: 'Compare',
  sameValue: 'This run already has that value. Enter a different one.',
  noOtherRun: 'To compare two branches, give a command in the middle of this run.',
});
