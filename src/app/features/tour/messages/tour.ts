import { messages, type Value } from '#i18n/messages';

/** The tour of the page. */
export const tour = messages('tour', {
  cardLabel: (step: Value, count: Value, title: Value) => `Tour, ${step} of ${count}: ${title}`,
  position: (step: Value, count: Value) => `${step} of ${count}`,
  end: 'End the tour',
  back: 'Back',
  done: 'Done',
  next: 'Next',
  stageTitle: 'The stage',
  stageText:
    'Each row is a broker with its log. Brokers inside the blue outline are in the ISR. Click a broker, a link or a message to act on it. Acting starts a branch, and the lesson stays as it is.',
  clusterText:
    'Each row is a broker, and each column a partition. A band joins the replicas in its ISR. Click a partition to open it, or a broker to act on it.',
  captionTitle: 'The caption',
  captionText:
    'The caption says what is happening. In a lesson, Next plays to the next step. At some steps it first asks you to predict the outcome.',
  inspectorTitle: 'The inspector',
  inspectorText:
    'The inspector shows the rule behind each event and the numbers that it compared. It also has the events, metrics, configuration and invariants.',
  timelineTitle: 'The timeline',
  timelineText:
    'Drag the playhead to any moment. Space plays and pauses, and ← and → move by one event. Going back changes nothing.',
  learnTitle: 'More to explore',
  learnText:
    'Learn leads to the course, and the sandbox gives you a cluster of your own. Teach has talks and videos, and Your cluster checks your own settings and logs.',
});
