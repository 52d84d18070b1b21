import { crash, restart, shutDown, WAIT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [crash(2), WAIT, shutDown(4), WAIT, restart(4)],
  [[crash(1)], 'in audit-1'],
];
