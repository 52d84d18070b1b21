import { isolate, produce, produceTo, restore, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [isolate(2), produceTo(2, '1'), restore(2)],
  [[produce('1')], 'only a follower truncates its log'],
  [[isolate(2), restore(2)], 'has no record that the new leader, broker 1, lacks'],
];
