import { crash, isolate, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [crash(1)],
  [[crash(2)], 'another broker responded to the retry'],
  [
    [isolate(1)],
    'has missed the goal',
    'this time crash or shut down the leader with your first action',
  ],
];
