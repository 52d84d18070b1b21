import { pause, produce, RIGHT, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [pause(2), produce('all'), produce('all')],
  [[produce('all')], 'broker 2 keeps fetching, so it copies each new record at once'],
  [[pause(2), produce('1')], RIGHT, 'Produce 1 more record.'],
];
