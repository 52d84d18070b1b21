import type { Attempts } from '../attempts';
import { crash, restart, RIGHT, type Clicks } from '../clicks';
import { REJOIN, type Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['start 3', 'crash 1', 'crash 2']],
  wrong: [['crash 1', 'crash 2', 'start 3', 'electLeader unclean']],
  neutral: 'produce x',
  setback: 'pause controller',
};

export const clicks: Clicks = [
  [restart(3), crash(1), crash(2)],
  [[crash(1), crash(2)], 'That is a setback, because', 'Restart broker'],
  [[restart(3)], RIGHT, 'Crash or shut down broker 1.'],
];

export const tryRule: Rule = (ms, isUnclean) =>
  isUnclean === 'true' && ms + REJOIN.min >= 20_000
    ? ['Goes on, loses records', 20_000, 20_100]
    : ['Waits, loses nothing', ms + REJOIN.min, ms + REJOIN.max];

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
 16   4  t=109525  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3. The ISR is now {1, 2}.
 17   4  t=109525  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3. A fenced broker cannot become leader or join the ISR.
 18   4  t=109558  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 19   4  t=109600  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  9 s pass.
 20   5  t=109600  L1 e0/1  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  A producer sends “b” to broker 1 with acks=all.
 21   6  t=109602  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:1 3:1  Broker 1 appends “b” at offset 1 in leader epoch 0.
 22   6  t=109602  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:1 3:1  The produce request for “b” waits for the high watermark to reach 2.
 23   6  t=109602  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 24   6  t=109604  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 2 appends “b” from broker 1 at offset 1.
 25   6  t=109606  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 26   6  t=109606  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 2} has reached that offset.
 27   6  t=109608  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  Broker 1 acknowledges “b” at offset 1. The high watermark has reached 2.
 28   6  t=110108  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  Broker 2 raises its high watermark from 1 to 2, following the response from broker 1.
 29   6  t=110200  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:1  600 ms pass.
 30   7  t=110200  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 1 crashes.
 31   7  t=110200  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 2’s fetch from broker 1 gets no response. The follower schedules a retry in 1 s.
 32   8  t=110200  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 2 crashes.
 33   9  t=110200  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 3 starts. It has yet to register with the controller.
 34  10  t=110201  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  1 ms passes.
 35  11  t=113202  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  The controller registers broker 3 with broker epoch 6. The broker stays fenced until it is ready.
 36  11  t=113246  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 3 starts following broker 1 in leader epoch 0.
 37  11  t=113248  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  Broker 3’s fetch from broker 1 gets no response. The follower schedules a retry in 1 s.
 38  11  t=113534  L1 e0/1  ISR {1,2}     HW 1  LEO 1:2 2:2 3:1  The controller unfences broker 3. It can become leader and join the ISR again.
 39  11  t=118525  L1 e0/2  ISR {1}       HW 1  LEO 1:2 2:2 3:1  The controller fences broker 2. The ISR is {1} and the ELR is {2}.
 40  11  t=118525  L1 e0/2  ISR {1}       HW 1  LEO 1:2 2:2 3:1  The controller fences broker 2. A fenced broker cannot become leader or join the ISR.
 41  11  t=119650  L- e1/3  ISR {}        HW 1  LEO 1:2 2:2 3:1  The partition goes offline in epoch 1. The controller fences broker 1. Broker 1 is the last known leader. The ISR is empty and the ELR is {1, 2}.
 42  11  t=119650  L- e1/3  ISR {}        HW 1  LEO 1:2 2:2 3:1  The controller fences broker 1. A fenced broker cannot become leader or join the ISR.
 43  11  t=119692  L- e1/3  ISR {}        HW 1  LEO 1:2 2:2 3:1  Broker 3 learns that the partition has no leader in epoch 1.
 44  11  t=120700  L- e1/3  ISR {}        HW 1  LEO 1:2 2:2 3:1  10 s pass.
 45  12  t=120700  L- e1/3  ISR {}        HW 1  LEO 1:2 2:2 3:1  The ElectLeaders request from a client to the controller is in flight.
 46  13  t=120702  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:1  Broker 3 is elected from outside the ISR in epoch 2, risking data loss. The controller runs an unclean leader election. The ISR is {3} and the ELR is empty.
 47  13  t=120732  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:1  The controller reports that the unclean leader election succeeded.
 48  13  t=120744  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:1  Broker 3 becomes the leader in epoch 2. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 0.
 49  13  t=120760  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:1  60 ms pass.
 50  14  t=120760  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:1  A producer sends “c” to broker 3 with acks=1.
 51  15  t=120762  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 3 appends “c” at offset 1 in leader epoch 2.
 52  15  t=120764  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 3 acknowledges “c” at offset 1. With acks=1, it does not wait for the followers.
 53  15  t=120764  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  4 ms pass.
 54  16  t=120764  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 1 starts. It has yet to register with the controller.
 55  17  t=123766  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  The controller registers broker 1 with broker epoch 13. The broker stays fenced until it is ready.
 56  17  t=123801  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 1 starts following broker 3 in leader epoch 2.
 57  17  t=123803  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 3 tells broker 1 that their logs diverge. The follower fetched from offset 2, but epoch 0 ends at offset 1 on the leader.
 58  17  t=123805  L3 e2/4  ISR {3}       HW 0  LEO 1:1 2:2 3:2  Broker 1 truncates its log from offset 2 to 1, where it diverges from broker 3. “b” is removed.
 59  17  t=123807  L3 e2/4  ISR {3}       HW 0  LEO 1:1 2:2 3:2  Broker 3 responds to broker 1’s fetch from offset 1 with 1 record. The response carries high watermark 0.
 60  17  t=123807  L3 e2/4  ISR {3}       HW 0  LEO 1:1 2:2 3:2  Broker 3 receives broker 1’s first fetch in this leader epoch, from offset 1. The follower has not caught up yet.
 61  17  t=123809  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 1 appends “c” from broker 3 at offset 1.
 62  17  t=123811  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 3 receives broker 1’s fetch from offset 2. The follower is caught up.
 63  17  t=124098  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  The controller unfences broker 1. It can become leader and join the ISR again.
 64  17  t=124315  L3 e2/4  ISR {3}       HW 0  LEO 1:2 2:2 3:2  Broker 3 asks the controller to add broker 1 to the ISR. The follower’s LEO (2) has reached the high watermark (0) and the start of the leader epoch (1).
 65  17  t=124317  L3 e2/5  ISR {1,3}     HW 0  LEO 1:2 2:2 3:2  The controller adds broker 1 to the ISR, as broker 3 requested. The ISR is now {1, 3}. The partition epoch is now 5.
 66  17  t=124347  L3 e2/5  ISR {1,3}     HW 0  LEO 1:2 2:2 3:2  Broker 3 now uses the ISR {1, 3} instead of {3}. The controller’s response confirms it, with partition epoch 5.
 67  17  t=124347  L3 e2/5  ISR {1,3}     HW 2  LEO 1:2 2:2 3:2  Broker 3 advances the high watermark from 0 to 2. Every replica in the ISR {1, 3} has reached that offset.
 68  17  t=124364  L3 e2/5  ISR {1,3}     HW 2  LEO 1:2 2:2 3:2  3.6 s pass.
`;
