import { crash, restart, RIGHT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [restart(3), crash(1), crash(2)],
  [[crash(1), crash(2)], 'That is a setback, because', 'Restart broker'],
  [[restart(3)], RIGHT, 'Crash or shut down broker 1.'],
];
