import { crash, isolate, produce, produceTo, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [isolate(2), produceTo(2, 'all')],
  [[crash(2)], 'no longer thinks that it leads.', 'Try again, and this time isolate broker 2'],
  [
    [isolate(2), produce('all')],
    'no acks=all record is waiting at the deposed broker 2.',
    'Open broker 2’s menu',
  ],
];
