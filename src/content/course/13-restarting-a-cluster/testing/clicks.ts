import { restart, RIGHT, shutDown, WAIT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [shutDown(1), WAIT, restart(1), WAIT, shutDown(2), WAIT, restart(2)],
  [[shutDown(1)], RIGHT, 'Restart broker 1.'],
  [[shutDown(1), shutDown(2)], 'min.insync.replicas'],
];
