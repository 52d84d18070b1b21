import { crash, isolate, on, pause, RIGHT, sendRecord, type Clicks } from '../../testing/clicks';

export const clicks: Clicks = [
  [isolate(3), crash(3)],
  [[on(3, /^Disconnect from/, 'Broker 1'), sendRecord], RIGHT, 'Crash broker 3'],
  [[pause(3)], 'the consumer does not read from broker 3'],
];
