import { messages, type Value } from '../../../../i18n/messages';

/** The side-by-side comparison of two runs. */
export const compare = messages('compare', {
  nothing: 'nothing',
  atThisMoment: 'At this moment',
  differs: 'differs',
  differs2: ', differs',
  howItEnds: 'How it ends',
  allChanges: '‹ All changes',
  theStoryAtLength: 'The story at length:',
  recordedOnRealClusters: 'Recorded on real clusters:',
  theCommandsHereAre: 'The commands here follow the recordings, some shortened and at other times.',
  allRulesButThis: 'All rules but this one are the same on both sides.',
  thereIsNoSuch: 'There is no such comparison',
  allChanges2: 'All changes',
  runningBoth: 'Running both…',
  theyNeverPart: 'they never part',
  hereTheyPart: 'here they part',
  stillTheSame: 'still the same',
  afterTheyParted: 'after they parted',
  bothRuns: 'Both runs',
  oneFrameBackLeft: 'One frame back (Left)',
  oneFrameOnRight: 'One frame on (Right)',
  frameOfBothRuns: 'Frame of both runs',
  of: (value: Value, instants: Value, label: Value) => `${value} of ${instants} · ${label}`,
  whereTheyPart: 'Where they part',
  end: 'End',
});
