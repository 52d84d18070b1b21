import type { Attempts } from '../attempts';
import { disconnectFromLeader, pause, produce, restore, RIGHT, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['pause 2', 'produce x', 'resume 2']],
  wrong: [
    ['produce x', 'produce x'],
    ['pause 2', 'produce x'],
    ['pause 2', 'produce x acks=1', 'resume 2'],
  ],
  neutral: 'produce x',
  setback: 'disconnect 1 client holds=true',
};

export const clicks: Clicks = [
  // The fetch that the network lost must time out first, which takes longer than the lesson's usual pause.
  [disconnectFromLeader, produce('all'), restore(2)],
  [[produce('all')], 'each record is committed at once'],
  [[pause(2), produce('all')], RIGHT, 'Resume broker 2.'],
];

export const tryRule: Rule = (ms) =>
  ms < 3_000 ? ['Broker 2 is slowest', 3_000, 3_010] : ['Broker 3 is slowest', ms, ms + 10];

export const golden = `
  0   0  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The link from broker 1 to broker 3 now has a delay of 20 ms.
  2   2  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  A producer sends “a”, “b” to broker 1 with acks=all.
  3   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:0 3:0  Broker 1 appends “a”, “b” at offsets 0 to 1 in leader epoch 0.
  4   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:0 3:0  The produce request for “a”, “b” waits for the high watermark to reach 2.
  5   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 2 records. The response carries high watermark 0.
  6   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 2 records. The response carries high watermark 0.
  7   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:0 3:0  2 ms pass.
  8   4  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  Broker 2 appends “a”, “b” from broker 1 at offsets 0 to 1.
  9   4  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  2 ms pass.
 10   5  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 11   5  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  2 ms pass.
 12   6  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  The Fetch request from a client to broker 1 is in flight.
 13   7  t=100010  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  Broker 1 returns no records to the consumer. Consumers can only read below the high watermark, which is 0.
 14   7  t=100010  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  4 ms pass.
 15   8  t=100022  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:2  Broker 3 appends “a”, “b” from broker 1 at offsets 0 to 1.
 16   8  t=100022  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:2  12 ms pass.
 17   9  t=100023  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:2  1 ms passes.
 18  10  t=100024  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:2  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 19  10  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 advances the high watermark from 0 to 2. Every replica in the ISR {1, 2, 3} has reached that offset.
 20  10  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  1 ms passes.
 21  11  t=100026  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 acknowledges “a”, “b” at offsets 0 to 1. The high watermark has reached 2.
 22  11  t=100026  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  2 ms pass.
 23  12  t=100026  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The link from broker 1 to broker 3 now delivers messages.
 24  13  t=100026  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The Fetch request from a client to broker 1 is in flight.
 25  14  t=100030  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  A consumer reads “a”, “b” from broker 1. The high watermark is 2.
 26  14  t=100030  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  4 ms pass.
`;
