import { crash, electPreferred, RIGHT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [crash(1), crash(2)],
  [[crash(1)], RIGHT, 'Crash or shut down broker 2.'],
  [[electPreferred], 'broker 1 leads and is healthy'],
];
