import { crash, restart, shutDown, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [crash(2), shutDown(4), restart(4)],
  [[crash(1)], 'in audit-1'],
];
