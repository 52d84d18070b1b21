import type { Attempts } from '../attempts';
import { disconnectFromLeader, pause, produce, RIGHT, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['disconnect 2 1 holds=true', 'produce x']],
  wrong: [['crash 2', 'produce x'], ['disconnect 2 1 holds=true']],
  neutral: 'produce x',
  setback: 'pause 2',
};

export const clicks: Clicks = [
  [disconnectFromLeader, produce('all')],
  [[disconnectFromLeader], RIGHT, 'Produce one.'],
  [[pause(2)], 'the controller removed it before the leader could.', 'Try again, and this time'],
];

export const tryRule: Rule = (ms, limit) =>
  ms <= 1.05 * +limit
    ? ['Stays in the ISR', ms, ms + 10]
    : ['Removed from the ISR', +limit, 1.1 * +limit];

export const golden = `
  0   0  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  A producer sends “a” to broker 1 with acks=all.
  2   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “a” at offset 0 in leader epoch 0.
  3   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “a” waits for the high watermark to reach 1.
  4   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  5   2  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  6   2  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “a” from broker 1 at offset 0.
  7   2  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 3 appends “a” from broker 1 at offset 0.
  8   2  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
  9   2  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 10   2  t=100006  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 11   2  t=100008  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 acknowledges “a” at offset 0. The high watermark has reached 1.
 12   2  t=100508  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
 13   2  t=100508  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
 14   2  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  600 ms pass.
 15   3  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 is disconnected from broker 1 in both directions.
 16   4  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  A producer sends “b” to broker 1 with acks=all.
 17   5  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 appends “b” at offset 1 in leader epoch 0.
 18   5  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  The produce request for “b” waits for the high watermark to reach 2.
 19   5  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 20   5  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 21   5  t=100604  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  Broker 2 appends “b” from broker 1 at offset 1.
 22   5  t=100606  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 23   5  t=100609  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  9 ms pass.
 24   6  t=106609  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  6 s pass.
 25   7  t=110650  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  Broker 1 asks the controller to remove broker 3 from the ISR. The follower was last caught up 10,140 ms ago, and the limit is 10,000 ms.
 26   7  t=110650  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  4 s pass.
 27   8  t=110652  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  The controller removes broker 3 from the ISR, as broker 1 requested. The ISR is now {1, 2}. The partition epoch is now 1.
 28   8  t=110652  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  2 ms pass.
 29   9  t=110653  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  1 ms passes.
 30  10  t=110682  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. The controller’s response confirms it, with partition epoch 1.
 31  10  t=110682  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 2} has reached that offset.
 32  10  t=110684  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  Broker 1 acknowledges “b” at offset 1. The high watermark has reached 2.
 33  10  t=110684  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  Broker 2 raises its high watermark from 1 to 2, following the response from broker 1.
 34  10  t=110684  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  31 ms pass.
 35  11  t=110700  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  16 ms pass.
 36  12  t=110700  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  A producer sends “c” to broker 1 with acks=all.
 37  13  t=110702  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:1  Broker 1 appends “c” at offset 2 in leader epoch 0.
 38  13  t=110702  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:1  The produce request for “c” waits for the high watermark to reach 3.
 39  13  t=110702  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:1  Broker 1 responds to broker 2’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 40  13  t=110704  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:3 3:1  Broker 2 appends “c” from broker 1 at offset 2.
 41  13  t=110706  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:3 3:1  Broker 1 receives broker 2’s fetch from offset 3. The follower is caught up.
 42  13  t=110706  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 1 advances the high watermark from 2 to 3. Every replica in the ISR {1, 2} has reached that offset.
 43  13  t=110708  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 1 acknowledges “c” at offset 2. The high watermark has reached 3.
 44  13  t=110709  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  9 ms pass.
`;
