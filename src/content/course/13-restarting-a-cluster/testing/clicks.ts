import { restart, RIGHT, shutDown, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [shutDown(1), restart(1), shutDown(2), restart(2)],
  [[shutDown(1)], RIGHT, 'Restart broker 1.'],
  [[shutDown(1), shutDown(2)], 'min.insync.replicas'],
];
