import { crash, isolate, pause, restore, RIGHT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [isolate(2), restore(2)],
  [[crash(2)], 'its process must keep running'],
  [[pause(2)], RIGHT, 'Resume broker 2.'],
];
