import { messages, type Value } from '../../../../i18n/messages';

/** The library of scenarios, its search, and the list of the user's runs. */
export const library = messages('library', {
  searchLabel: 'Search the scenarios, the glossary and the questions',
  searchPlaceholder: 'Ask a question, or paste a log line, an error or a config key',
  searchExamples: 'Try:',
  exampleQuestion: 'What is the ISR?',
  exampleDataLoss: 'data loss',
  exampleUnderReplicated: 'under-replicated',
  resultCount: (count: Value) => (count === 1 ? '1 result' : `${count} results`),
  noResults: (query: Value) => `Nothing matches “${query}”.`,
  noResultsAdvice: 'Use other words, or look for the topic on one of these pages:',
  clearSearch: 'Show all scenarios',
  excerpt: (text: Value) => `Matches: ${text}`,
  definitionLabel: 'Definition',
  questionLabel: 'Question',
  incompleteBeliefLabel: 'Often said, but incomplete:',
  wrongBeliefLabel: 'Often said, but not true in Kafka 4:',
  exactAnswerLabel: 'In Kafka 4:',
  leftOutLabel: 'Not modelled',
  leftOutExplanation: 'isrscope does not model this.',
  loading: 'Loading the scenarios…',

  sideBySide: 'Compare both scenarios side by side',
  courseHeading: 'The course',
  courseDescription: 'Start here if you have only used a Kafka client.',
  kafkaHeading: 'Kafka in depth',
  kafkaDescription: 'Each scenario follows one failure or edge case, event by event.',
  minikafkaHeading: 'MiniKafka',
  minikafkaDescription:
    'MiniKafka is a small teaching implementation. Its rules are not always Kafka’s.',
  chapterLink: (solved: Value, count: Value) =>
    `Open the chapter, with its experiment and exercises (${solved} of ${count} solved)`,
  historyHeading: 'Historical and machine-found',
  historyDescription: 'These scenarios show why Kafka’s rules are what they are today.',
  scenarioCount: (count: Value) => (count === 1 ? '1 scenario' : `${count} scenarios`),
  finishedCount: (finished: Value, count: Value) => `${finished} of ${count} finished`,

  beginner: 'Beginner',
  intermediate: 'Intermediate',
  advanced: 'Advanced',
  minutes: (minutes: Value) => `${minutes} min`,
  kafkaRelease: (release: Value) => `Kafka ${release}`,
  kafkaWithOlderRules: (release: Value, count: Value) =>
    `Kafka ${release} with ${count} older ${count === 1 ? 'rule' : 'rules'}`,
  begun: 'Started',
  finished: 'Finished',
  currentStep: (step: Value, count: Value) => `Open at step ${step} of ${count}`,
  progressIsLocal:
    'Your progress, runs and lessons are stored only in this browser, which may delete them. Safari does so after seven days without a visit. Save what matters as a file.',

  myRuns: 'My runs',
  commandCount: (count: Value) => (count === 1 ? '1 command' : `${count} commands`),
  saveRun: (title: Value) => `Save ${title} as a file`,
  saveTooltip: 'Save as a file',
  deleteRun: (title: Value) => `Delete ${title}`,
  deleteTooltip: 'Delete',
  noRuns: 'Open the sandbox, or act on a lesson’s stage, to start a run of your own.',
  openFile: 'Open a file',
  attempts: 'Attempts at challenges',
});
