import type { Attempts } from '../attempts';
import { crash, isolate, produce, produceTo, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['disconnect 2 holds=true', 'produce x broker=2']],
  wrong: [
    ['disconnect 2 holds=true', 'produce x acks=1 broker=2'],
    ['crash 2'],
    ['shutdown 2'],
    ['electLeader preferred'],
  ],
  neutral: 'produce x',
  setback: 'crash 2',
};

export const clicks: Clicks = [
  [isolate(2), produceTo(2, 'all')],
  [[crash(2)], 'no longer thinks that it leads.', 'Try again, and this time isolate broker 2'],
  [
    [isolate(2), produce('all')],
    'no acks=all record is waiting at the deposed broker 2.',
    'Open broker 2’s menu',
  ],
];

/** A heartbeat is sent just before the fault, and the session lasts for 9 s. */
export const tryRule: Rule = (ms) =>
  ms <= 9_000 ? ['Same epoch, accepted', 1] : ['Old epoch, fenced', 0];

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
 15   3  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 is disconnected from broker 2 in both directions.
 16   4  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The link from broker 1 to the controller now holds all messages.
 17   5  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The link from the controller to broker 1 now holds all messages.
 18   6  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  A producer sends “b” to broker 1 with acks=all.
 19   7  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 appends “b” at offset 1 in leader epoch 0.
 20   7  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  The produce request for “b” waits for the high watermark to reach 2.
 21   7  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 22   7  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 23   7  t=100604  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:2  Broker 3 appends “b” from broker 1 at offset 1.
 24   7  t=100606  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:2  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 25   7  t=100609  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:2  9 ms pass.
 26   8  t=108509  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:2  7.9 s pass.
 27   9  t=108509  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:2  The link from the controller to broker 3 now holds all messages.
 28  10  t=109525  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 2, the first active ISR member, becomes the leader in epoch 1. The controller fences broker 1. The ISR is now {2, 3}.
 29  10  t=109525  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  The controller fences broker 1. A fenced broker cannot become leader or join the ISR.
 30  10  t=109562  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 2 becomes the leader in epoch 1. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
 31  10  t=109609  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  1.1 s pass.
 32  11  t=110650  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 1 asks the controller to remove broker 2 from the ISR. The follower was last caught up 10,140 ms ago, and the limit is 10,000 ms.
 33  11  t=110650  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  1 s passes.
 34  12  t=110650  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  The link from broker 1 to the controller now delivers messages.
 35  13  t=110650  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  The controller unfences broker 1. It can become leader and join the ISR again.
 36  13  t=110652  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  The controller rejects broker 1’s proposed ISR {1, 3} with FENCED_LEADER_EPOCH. The request has a stale leader epoch.
 37  13  t=110652  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  2 ms pass.
 38  14  t=110682  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  30 ms pass.
 39  15  t=110682  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  The link from the controller to broker 1 now delivers messages.
 40  16  t=110682  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 1 starts following broker 2 in leader epoch 1. It steps down as leader.
 41  16  t=110682  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 1 ignores the AlterPartition response. A metadata update has already settled the proposal.
 42  16  t=110684  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 1 cannot acknowledge the request because it is no longer the leader. The record was appended, but the next leader may not have it.
 43  16  t=110684  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  2 ms pass.
 44  17  t=110686  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 1 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 45  17  t=110686  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  2 ms pass.
 46  18  t=110686  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 1 is reconnected to broker 2.
 47  19  t=110686  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  The link from the controller to broker 3 now delivers messages.
 48  20  t=110686  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 3 starts following broker 2 in leader epoch 1.
 49  20  t=110688  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:2  Broker 2 tells broker 3 that their logs diverge. The follower fetched from offset 2, but epoch 0 ends at offset 1 on the leader.
 50  20  t=110690  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:1  Broker 3 truncates its log from offset 2 to 1, where it diverges from broker 2. “b” is removed.
 51  20  t=110692  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:1  Broker 2 receives broker 3’s first fetch in this leader epoch, from offset 1. The follower is caught up.
 52  20  t=140682  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:1  Broker 1’s fetch from broker 2 gets no response. The follower schedules a retry in 1 s.
 53  20  t=141684  L2 e1/1  ISR {2,3}     HW 1  LEO 1:2 2:1 3:1  Broker 2 tells broker 1 that their logs diverge. The follower fetched from offset 2, but epoch 0 ends at offset 1 on the leader.
 54  20  t=141686  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 1 truncates its log from offset 2 to 1, where it diverges from broker 2. “b” is removed.
 55  20  t=142688  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 receives broker 1’s first fetch in this leader epoch, from offset 1. The follower is caught up.
 56  20  t=142688  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 asks the controller to add broker 1 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (1).
 57  20  t=142690  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 1 to the ISR, as broker 2 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 58  20  t=142720  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 now uses the ISR {1, 2, 3} instead of {2, 3}. The controller’s response confirms it, with partition epoch 2.
 59  20  t=143686  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  33 s pass.
`;
