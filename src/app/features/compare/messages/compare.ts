import { messages, type Value } from '../../../../i18n/messages';

/** The side-by-side comparison of two runs. */
export const compare = messages('compare', {
  nothing: 'nothing',
  atThisMoment: 'At this moment',
  differs: 'differs',
  differsSuffix: ', differs',
  outcomeRow: 'Outcome',
  backToChanges: '‹ All changes',
  fullScenarioLabel: 'Full scenario:',
  recordedOnRealClusters: 'Recorded on real clusters:',
  recordingNote: 'The commands follow the recordings, but some are shortened or timed differently.',
  singleRuleNote: 'Only this rule differs between the two sides.',
  notFoundTitle: 'Comparison not found',
  allChangesLink: 'All changes',
  runningBoth: 'Running both versions…',
  neverDiverge: 'the runs never diverge',
  divergeHere: 'the runs diverge here',
  beforeDivergence: 'identical so far',
  afterDivergence: 'the runs have diverged',
  bothRuns: 'Both runs',
  previousFrameButton: 'Previous frame (Left)',
  nextFrameButton: 'Next frame (Right)',
  sliderName: 'Position in both runs',
  position: (frame: Value, total: Value, status: Value) => `${frame} of ${total} · ${status}`,
  goToDivergence: 'First difference',
  end: 'End',
});
