import { messages, type Value } from '../../../../i18n/messages';

/** The Notes panel. */
export const notes = messages('notes', {
  thisRunHasNo:
    'This run has no notes: it was made by hand, or has other settings than its scenario. Its commands are listed under Events.',
  whatIsKept: 'What is kept',
  reloadingThisPageChanges: (modelTitle: Value) =>
    `Reloading this page changes nothing: run, branch and playhead stay in this browser. Restarting the cluster is a command of the model: ${modelTitle} computes the ISR and the high watermark anew, and nobody answers the requests that waited.`,
  takenFrom: 'Taken from',
  opensANewTab: ', opens a new tab',
  recordedRunOfA: (run: string) => `Recorded run ${run} of a real cluster`,
  inTheListOf: (id: string) => `${id}, in the list of Kafka’s proposals`,
});
