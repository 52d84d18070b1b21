import type { Attempts } from '../attempts';
import { pause, produce, RIGHT, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['pause 2', 'produce x', 'produce x'],
    ['crash 2', 'produce x acks=1', 'produce x acks=1'],
  ],
  wrong: [
    ['produce x', 'produce x'],
    ['pause 2', 'produce x'],
    ['pause 3', 'produce x acks=1', 'produce x acks=1'],
  ],
  neutral: 'pause 3',
  setback: 'disconnect 1 client holds=true',
};

export const clicks: Clicks = [
  [pause(2), produce('all'), produce('all')],
  [[produce('all')], 'broker 2 keeps fetching, so it copies each new record at once'],
  [[pause(2), produce('1')], RIGHT, 'Produce 1 more record.'],
];

/** The request takes 2 ms, and the responses to the two waiting fetches 5 ms and 12 ms more. */
export const tryRule: Rule = (ms, paused) => {
  const copies = [2, 7, paused === '1' ? Infinity : 14].filter((at) => at <= ms).length;
  return [['Not there yet', 'Leader only', 'Two copies'][copies] ?? 'Three copies', copies];
};

export const golden = `
  0   0  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  A producer sends “a” to broker 1 with acks=all.
  2   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “a” at offset 0 in leader epoch 0.
  3   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “a” waits for the high watermark to reach 1.
  4   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  5   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  6   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  2 ms pass.
  7   3  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “a” from broker 1 at offset 0.
  8   3  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 3 appends “a” from broker 1 at offset 0.
  9   3  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 10   3  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 11   3  t=100006  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 12   3  t=100008  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 acknowledges “a” at offset 0. The high watermark has reached 1.
 13   3  t=100009  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  7 ms pass.
 14   4  t=100009  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  A producer sends “b” to broker 2 with acks=all.
 15   5  t=100013  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 rejects “b” because it is not the leader.
 16   5  t=100013  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  4 ms pass.
 17   6  t=100013  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  A producer sends “b” to broker 1 with acks=all.
 18   7  t=100015  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 appends “b” at offset 1 in leader epoch 0.
 19   7  t=100015  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  The produce request for “b” waits for the high watermark to reach 2.
 20   7  t=100015  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 21   7  t=100015  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 22   7  t=100017  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  Broker 2 appends “b” from broker 1 at offset 1.
 23   7  t=100017  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 3 appends “b” from broker 1 at offset 1.
 24   7  t=100019  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 25   7  t=100019  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 26   7  t=100019  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 2, 3} has reached that offset.
 27   7  t=100021  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 acknowledges “b” at offset 1. The high watermark has reached 2.
 28   7  t=100022  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  9 ms pass.
 29   8  t=100022  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 3 is paused. Incoming messages queue up until it resumes.
 30   9  t=100022  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  A producer sends “c” to broker 1 with acks=all.
 31  10  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  Broker 1 appends “c” at offset 2 in leader epoch 0.
 32  10  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  The produce request for “c” waits for the high watermark to reach 3.
 33  10  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 2’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 34  10  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 3’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 35  10  t=100026  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  Broker 2 appends “c” from broker 1 at offset 2.
 36  10  t=100028  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  Broker 1 receives broker 2’s fetch from offset 3. The follower is caught up.
 37  10  t=100031  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  9 ms pass.
 38  11  t=100031  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  Broker 3 resumes, unaware of anything that happened during the pause.
 39  12  t=100031  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:3  Broker 3 appends “c” from broker 1 at offset 2.
 40  12  t=100033  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:3  Broker 1 receives broker 3’s fetch from offset 3. The follower is caught up.
 41  12  t=100033  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  Broker 1 advances the high watermark from 2 to 3. Every replica in the ISR {1, 2, 3} has reached that offset.
 42  12  t=100035  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  Broker 1 acknowledges “c” at offset 2. The high watermark has reached 3.
 43  12  t=100040  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  9 ms pass.
 44  13  t=100040  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  The Fetch request from a client to broker 1 is in flight.
 45  14  t=100044  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  A consumer reads “a”, “b”, “c” from broker 1. The high watermark is 3.
 46  14  t=100044  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  4 ms pass.
`;
