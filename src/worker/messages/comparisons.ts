import { messages } from '#i18n/messages';

/** The titles of comparisons, and why one cannot be opened. */
export const comparisons = messages('comparisons', {
  twoRuns: (one: string, other: string) => `“${one}” compared with “${other}”`,
  changedRun: (title: string, changes: string) => `“${title}” compared with ${changes}`,
  asConfigured: 'As configured',
  unknownComparison: (id: string) => `There is no comparison “${id}”.`,
  unknownRun: (id: string) =>
    `This browser has no run or scenario “${id}”. Your own runs can only be compared in the browser that stores them.`,
  unknownSetting: (name: string) => `This run has no setting “${name}”.`,
  unknownChoice: (value: string, setting: string, choices: string) =>
    `“${value}” is not a value of ${setting}. The choices are ${choices}.`,
  invalidValue: (setting: string, reason: string) =>
    `${setting} cannot have this value: ${reason}.`,
  differentModels:
    'A MiniKafka run cannot be aligned with a Kafka run. The page “MiniKafka versus Kafka” compares the two models.',
  chooseAnother: 'Open a run and choose “Compare with…” from its menu.',
});
