import type { Attempts } from '../attempts';
import { crash, isolate, pause, restore, RIGHT, type Clicks } from '../clicks';
import { REJOIN, type Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['pause 2', 'resume 2'],
    ['disconnect 2 holds=true', 'reconnect 2', 'produce x acks=1', 'produce x acks=1'],
  ],
  wrong: [['pause 2'], ['crash 2', 'start 2']],
  neutral: 'produce x',
  setback: 'crash 2',
};

export const clicks: Clicks = [
  [isolate(2), restore(2)],
  [[crash(2)], 'its process must keep running'],
  [[pause(2)], RIGHT, 'Resume broker 2.'],
];

export const tryRule: Rule = (ms, session) =>
  ms + REJOIN.min < +session
    ? ['Waits for its old session', +session, +session + 3_000]
    : ['No extra wait', ms + REJOIN.min, ms + REJOIN.max];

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
 15   3  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 crashes.
 16   4  t=104600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  4 s pass.
 17   5  t=104601  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  1 ms passes.
 18   6  t=109525  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3. The ISR is now {1, 2}.
 19   6  t=109525  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3. A fenced broker cannot become leader or join the ISR.
 20   6  t=109558  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 21   6  t=109600  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  5 s pass.
 22   7  t=109600  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  A producer sends “b”, “c” to broker 1 with acks=all.
 23   8  t=109602  L1 e0/1  ISR {1,2}     HW 1  LEO 1:3 2:1 3:1  Broker 1 appends “b”, “c” at offsets 1 to 2 in leader epoch 0.
 24   8  t=109602  L1 e0/1  ISR {1,2}     HW 1  LEO 1:3 2:1 3:1  The produce request for “b”, “c” waits for the high watermark to reach 3.
 25   8  t=109602  L1 e0/1  ISR {1,2}     HW 1  LEO 1:3 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 2 records. The response carries high watermark 1.
 26   8  t=109604  L1 e0/1  ISR {1,2}     HW 1  LEO 1:3 2:3 3:1  Broker 2 appends “b”, “c” from broker 1 at offsets 1 to 2.
 27   8  t=109606  L1 e0/1  ISR {1,2}     HW 1  LEO 1:3 2:3 3:1  Broker 1 receives broker 2’s fetch from offset 3. The follower is caught up.
 28   8  t=109606  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 1 advances the high watermark from 1 to 3. Every replica in the ISR {1, 2} has reached that offset.
 29   8  t=109608  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 1 acknowledges “b”, “c” at offsets 1 to 2. The high watermark has reached 3.
 30   8  t=110108  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 2 raises its high watermark from 1 to 3, following the response from broker 1.
 31   8  t=110200  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  600 ms pass.
 32   9  t=110200  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 3 starts. It has yet to register with the controller.
 33  10  t=113202  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  The controller registers broker 3 with broker epoch 6. The broker stays fenced until it is ready.
 34  10  t=113246  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 3 starts following broker 1 in leader epoch 0.
 35  10  t=113248  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 2 records. The response carries high watermark 3.
 36  10  t=113250  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  Broker 3 appends “b”, “c” from broker 1 at offsets 1 to 2.
 37  10  t=113252  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  Broker 1 receives broker 3’s fetch from offset 3. The follower is caught up.
 38  10  t=113252  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  3.1 s pass.
 39  11  t=113534  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  The controller unfences broker 3. It can become leader and join the ISR again.
 40  11  t=113756  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (3) has reached the high watermark (3) and the start of the leader epoch (0).
 41  11  t=113756  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  504 ms pass.
 42  12  t=113758  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 43  12  t=113788  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 2.
 44  12  t=113806  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  50 ms pass.
 45  13  t=113806  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  A producer sends “d” to broker 1 with acks=all.
 46  14  t=113808  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  Broker 1 appends “d” at offset 3 in leader epoch 0.
 47  14  t=113808  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  The produce request for “d” waits for the high watermark to reach 4.
 48  14  t=113808  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  Broker 1 responds to broker 2’s fetch from offset 3 with 1 record. The response carries high watermark 3.
 49  14  t=113808  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  Broker 1 responds to broker 3’s fetch from offset 3 with 1 record. The response carries high watermark 3.
 50  14  t=113810  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:4 3:3  Broker 2 appends “d” from broker 1 at offset 3.
 51  14  t=113810  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:4 3:4  Broker 3 appends “d” from broker 1 at offset 3.
 52  14  t=113812  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:4 3:4  Broker 1 receives broker 2’s fetch from offset 4. The follower is caught up.
 53  14  t=113812  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:4 2:4 3:4  Broker 1 receives broker 3’s fetch from offset 4. The follower is caught up.
 54  14  t=113812  L1 e0/2  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  Broker 1 advances the high watermark from 3 to 4. Every replica in the ISR {1, 2, 3} has reached that offset.
 55  14  t=113814  L1 e0/2  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  Broker 1 acknowledges “d” at offset 3. The high watermark has reached 4.
 56  14  t=113815  L1 e0/2  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  9 ms pass.
`;
