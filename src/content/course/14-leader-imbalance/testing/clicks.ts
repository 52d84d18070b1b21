import { electPreferred, restart, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [restart(3), electPreferred],
  [[electPreferred], 'broker 3 has shut down', 'Restart broker 3'],
];
