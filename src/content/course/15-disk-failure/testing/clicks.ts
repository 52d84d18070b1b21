import { on, restart, RIGHT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [on(3, /^Disk/, /^Repair/), restart(3)],
  [[restart(3)], 'disk is full', 'Repair'],
  [[on(3, /^Disk/, /^Repair/)], RIGHT, 'Restart broker 3'],
];
