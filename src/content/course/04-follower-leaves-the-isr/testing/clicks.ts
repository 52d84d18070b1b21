import { disconnectFromLeader, pause, produce, RIGHT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [disconnectFromLeader, produce('all')],
  [[disconnectFromLeader], RIGHT, 'Produce one.'],
  [[pause(2)], 'the controller removed it before the leader could.', 'Try again, and this time'],
];
