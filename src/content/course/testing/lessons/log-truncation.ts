import type { Attempts } from '../attempts';
import { isolate, produce, produceTo, restore, type Clicks } from '../clicks';
import { sentBefore, type Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['disconnect 2 holds=true', 'produce x acks=1 broker=2', 'reconnect 2'],
    ['disconnect 2 holds=true', 'produce x broker=2', 'reconnect 2'],
  ],
  wrong: [['produce x acks=1', 'disconnect 2 holds=true', 'reconnect 2']],
  neutral: 'produce x acks=1',
  setback: 'crash 2',
};

export const clicks: Clicks = [
  [isolate(2), produceTo(2, '1'), restore(2)],
  [[produce('1')], 'only a follower truncates its log'],
  [[isolate(2), restore(2)], 'has no record that the new leader, broker 1, lacks'],
];

export const tryRule: Rule = (ms, acks) => {
  if (ms >= 5_000) return ['Copied in time', 0];
  if (acks === 'all') return ['Never acknowledged', 0];
  return ['Acknowledged, then lost', sentBefore(ms, [1_200, 2_200, 3_200])];
};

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
 15   3  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 is isolated from the rest of the cluster, but not from clients.
 16   4  t=100600  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  A producer sends “b”, “c” to broker 1 with acks=1.
 17   5  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:3 2:1 3:1  Broker 1 appends “b”, “c” at offsets 1 to 2 in leader epoch 0.
 18   5  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:3 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 2 records. The response carries high watermark 1.
 19   5  t=100602  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:3 2:1 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 2 records. The response carries high watermark 1.
 20   5  t=100604  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:3 2:1 3:1  Broker 1 acknowledges “b”, “c” at offsets 1 to 2. With acks=1, it does not wait for the followers.
 21   5  t=100604  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:3 2:1 3:1  4 ms pass.
 22   6  t=100605  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:3 2:1 3:1  1 ms passes.
 23   7  t=109525  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:1 3:1  Broker 2, the first active ISR member, becomes the leader in epoch 1. The controller fences broker 1. The ISR is now {2, 3}.
 24   7  t=109525  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:1 3:1  The controller fences broker 1. A fenced broker cannot become leader or join the ISR.
 25   7  t=109562  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:1 3:1  Broker 2 becomes the leader in epoch 1. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
 26   7  t=109567  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:1 3:1  Broker 3 starts following broker 2 in leader epoch 1.
 27   7  t=109569  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:1 3:1  Broker 2 receives broker 3’s first fetch in this leader epoch, from offset 1. The follower is caught up.
 28   7  t=109600  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:1 3:1  9 s pass.
 29   8  t=109600  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:1 3:1  A producer sends “d” to broker 2 with acks=all.
 30   9  t=109602  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:2 3:1  Broker 2 appends “d” at offset 1 in leader epoch 1.
 31   9  t=109602  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:2 3:1  The produce request for “d” waits for the high watermark to reach 2.
 32   9  t=109602  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:2 3:1  Broker 2 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 33   9  t=109604  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:2 3:2  Broker 3 appends “d” from broker 2 at offset 1.
 34   9  t=109606  L2 e1/1  ISR {2,3}     HW 1  LEO 1:3 2:2 3:2  Broker 2 receives broker 3’s fetch from offset 2. The follower is caught up.
 35   9  t=109606  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  Broker 2 advances the high watermark from 1 to 2. Every replica in the ISR {2, 3} has reached that offset.
 36   9  t=109608  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  Broker 2 acknowledges “d” at offset 1. The high watermark has reached 2.
 37   9  t=110108  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  Broker 3 raises its high watermark from 1 to 2, following the response from broker 2.
 38   9  t=111208  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  1.6 s pass.
 39  10  t=111208  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  Broker 1 is reconnected to the cluster.
 40  11  t=112407  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  Broker 1 starts following broker 2 in leader epoch 1. It steps down as leader.
 41  11  t=112407  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  1.2 s pass.
 42  12  t=112409  L2 e1/1  ISR {2,3}     HW 2  LEO 1:3 2:2 3:2  Broker 2 tells broker 1 that their logs diverge. The follower fetched from offset 3, but epoch 0 ends at offset 1 on the leader.
 43  12  t=112411  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 1 truncates its log from offset 3 to 1, where it diverges from broker 2. “b”, “c” are removed.
 44  12  t=112411  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  4 ms pass.
 45  13  t=112413  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 2 responds to broker 1’s fetch from offset 1 with 1 record. The response carries high watermark 2.
 46  13  t=112413  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 2 receives broker 1’s first fetch in this leader epoch, from offset 1. The follower has not caught up yet.
 47  13  t=112415  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  Broker 1 appends “d” from broker 2 at offset 1.
 48  13  t=112417  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  Broker 2 receives broker 1’s fetch from offset 2. The follower is caught up.
 49  13  t=113902  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  The controller unfences broker 1. It can become leader and join the ISR again.
 50  13  t=114433  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  Broker 2 asks the controller to add broker 1 to the ISR. The follower’s LEO (2) has reached the high watermark (2) and the start of the leader epoch (1).
 51  13  t=114435  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The controller adds broker 1 to the ISR, as broker 2 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 52  13  t=114465  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 2 now uses the ISR {1, 2, 3} instead of {2, 3}. The controller’s response confirms it, with partition epoch 2.
 53  13  t=114511  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  2.1 s pass.
 54  14  t=114511  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The Fetch request from a client to broker 2 is in flight.
 55  15  t=114515  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  A consumer reads “a”, “d” from broker 2. The high watermark is 2.
 56  15  t=114515  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  4 ms pass.
`;
