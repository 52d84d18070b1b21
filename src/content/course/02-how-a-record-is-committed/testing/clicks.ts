import {
  disconnectFromLeader,
  pause,
  produce,
  restore,
  RIGHT,
  type Clicks,
} from '../../testing/clicks';

export const clicks: Clicks = [
  // The fetch that the network lost must time out first, which takes longer than the lesson's usual pause.
  [disconnectFromLeader, produce('all'), restore(2)],
  [[produce('all')], 'each record is committed at once'],
  [[pause(2), produce('all')], RIGHT, 'Resume broker 2.'],
];
