import { produce, restart, RIGHT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [restart(2), produce('all')],
  [
    [produce('all')],
    'min.insync.replicas is 2, so acks=all writes are rejected.',
    'Restart broker 2.',
  ],
  [[restart(3)], RIGHT, 'Produce a record with acks=all.'],
];
