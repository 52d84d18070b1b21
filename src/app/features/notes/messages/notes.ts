import { messages, type Value } from '#i18n/messages';

/** The Notes panel. */
export const notes = messages('notes', {
  noNotes:
    'This run has no notes, because it was created in the sandbox or its settings differ from the scenario’s. The Events tab lists its commands.',
  persistenceHeading: 'What is saved',
  persistenceNote: (model: Value) =>
    `Your run, branch and position are saved in this browser and survive a page reload. Browsers can delete this data, and Safari does after seven days without a visit, so save important runs as files. Restarting the cluster is different: ${model} recomputes the ISR and the high watermark, and pending requests get no response.`,
  sourcesHeading: 'Sources',
  newTabSuffix: ', opens in a new tab',
  recordingSource: (run: Value) => `Recording ${run} from a real cluster`,
  kipSource: (id: Value) => `${id} in the Kafka Improvement Proposals index`,
});
