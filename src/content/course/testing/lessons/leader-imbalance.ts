import type { Attempts } from '../attempts';
import { electPreferred, restart, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['start 3', 'electLeader preferred']],
  wrong: [['start 3'], ['electLeader preferred', 'start 3']],
  neutral: 'electLeader preferred',
  setback: 'crash controller',
};

export const clicks: Clicks = [
  [restart(3), electPreferred],
  [[electPreferred], 'broker 3 has shut down', 'Restart broker 3'],
];

export const tryRule: Rule = (ms, isOn) =>
  isOn === 'true' && ms >= 300_000 ? ['Balanced', 1] : ['Imbalanced', 3];

export const unchangedOnPurpose = {
  returns: 'The preferred leader does not take over when it returns',
};

export const golden = `
  0   0  t=100000  orders-0  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  orders-0  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 2 requests a controlled shutdown.
  2   2  t=100002  orders-0  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller marks broker 2 as shutting down. It can no longer become leader or join the ISR.
  3   2  t=100002  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 2 shut down. The ISR is now {1, 3}.
  4   2  t=100002  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1, the first active ISR member, becomes the leader in epoch 1. The controller lets broker 2 shut down. The ISR is now {1, 3}.
  5   2  t=100002  orders-2  L3 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 2 shut down. The ISR is now {1, 3}.
  6   2  t=100035  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
  7   2  t=100035  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
  8   2  t=100039  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 learns that broker 1 is the leader in epoch 1, but does not fetch. It steps down as leader.
  9   2  t=100039  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 10   2  t=100039  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 11   2  t=100041  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3’s fetch from broker 2 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 12   2  t=100044  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts following broker 1 in leader epoch 1.
 13   2  t=100044  orders-2  L3 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 now uses the ISR {1, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 14   2  t=100452  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 0. The follower is caught up.
 15   2  t=102084  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The controller fences broker 2, which leads no partitions and can now shut down.
 16   2  t=102114  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 17   2  t=102118  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 1 that broker 1 is the leader.
 18   2  t=110000  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  10 s pass.
 19   3  t=110000  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 starts. It has yet to register with the controller.
 20   4  t=113002  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The controller registers broker 2 with broker epoch 11. The broker stays fenced until it is ready.
 21   4  t=113041  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 starts following broker 1 in leader epoch 0.
 22   4  t=113041  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 starts following broker 1 in leader epoch 1.
 23   4  t=113041  orders-2  L3 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 starts following broker 3 in leader epoch 0.
 24   4  t=113043  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 0. The follower is caught up.
 25   4  t=113334  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The controller unfences broker 2. It can become leader and join the ISR again.
 26   4  t=113547  orders-0  L1 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 2 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 27   4  t=113547  orders-1  L1 e1/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 2 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 28   4  t=113547  orders-2  L3 e0/1  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 asks the controller to add broker 2 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 29   4  t=113549  orders-0  L1 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 2 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 30   4  t=113549  orders-2  L3 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 2 to the ISR, as broker 3 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 31   4  t=113579  orders-0  L1 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 3}. The controller’s response confirms it, with partition epoch 2.
 32   4  t=113579  orders-2  L3 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 3 now uses the ISR {1, 2, 3} instead of {1, 3}. The controller’s response confirms it, with partition epoch 2.
 33   4  t=113581  orders-1  L1 e1/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 2 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 34   4  t=113611  orders-1  L1 e1/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 3}. The controller’s response confirms it, with partition epoch 2.
 35   4  t=115000  orders-0  L1 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  5 s pass.
 36   5  t=115000  orders-0  L1 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 3 requests a controlled shutdown.
 37   6  t=115002  orders-0  L1 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller marks broker 3 as shutting down. It can no longer become leader or join the ISR.
 38   6  t=115002  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 3 shut down. The ISR is now {1, 2}.
 39   6  t=115002  orders-1  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 3 shut down. The ISR is now {1, 2}.
 40   6  t=115002  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1, the first active ISR member, becomes the leader in epoch 1. The controller lets broker 3 shut down. The ISR is now {1, 2}.
 41   6  t=115035  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 3.
 42   6  t=115035  orders-1  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 3.
 43   6  t=115035  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
 44   6  t=115039  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 2 starts following broker 1 in leader epoch 1.
 45   6  t=115044  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 learns that broker 1 is the leader in epoch 1, but does not fetch. It steps down as leader.
 46   6  t=115044  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 47   6  t=115044  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 48   6  t=115059  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 0. The follower is caught up.
 49   6  t=117084  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The controller fences broker 3, which leads no partitions and can now shut down.
 50   6  t=117114  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 51   6  t=125000  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  10 s pass.
 52   7  t=125000  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts. It has yet to register with the controller.
 53   8  t=128002  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The controller registers broker 3 with broker epoch 21. The broker stays fenced until it is ready.
 54   8  t=128046  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts following broker 1 in leader epoch 0.
 55   8  t=128046  orders-1  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts following broker 1 in leader epoch 1.
 56   8  t=128046  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts following broker 1 in leader epoch 1.
 57   8  t=128048  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 0. The follower is caught up.
 58   8  t=128334  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The controller unfences broker 3. It can become leader and join the ISR again.
 59   8  t=128552  orders-0  L1 e0/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 60   8  t=128552  orders-1  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 61   8  t=128552  orders-2  L1 e1/3  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 62   8  t=128554  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 4.
 63   8  t=128584  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 4.
 64   8  t=128586  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 4.
 65   8  t=128586  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 4.
 66   8  t=128616  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 4.
 67   8  t=128616  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 4.
 68   8  t=130000  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  5 s pass.
 69   9  t=130000  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “a”.
 70  10  t=130000  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “b”.
 71  11  t=130000  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “c”.
 72  12  t=130005  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “a” to broker 1 with acks=all.
 73  12  t=130005  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “b” to broker 1 with acks=all.
 74  12  t=130005  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “c” to broker 3 with acks=all.
 75  12  t=130007  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “a” at offset 0 in leader epoch 0.
 76  12  t=130007  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “a” waits for the high watermark to reach 1.
 77  12  t=130007  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “b” at offset 0 in leader epoch 1.
 78  12  t=130007  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “b” waits for the high watermark to reach 1.
 79  12  t=130007  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 80  12  t=130007  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 81  12  t=130007  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 82  12  t=130007  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 83  12  t=130009  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:1  Broker 3 appends “a” from broker 1 at offset 0.
 84  12  t=130009  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:1  Broker 3 appends “b” from broker 1 at offset 0.
 85  12  t=130009  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 2 appends “a” from broker 1 at offset 0.
 86  12  t=130009  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 2 appends “b” from broker 1 at offset 0.
 87  12  t=130009  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Sending “c” fails with NOT_LEADER_OR_FOLLOWER. The producer backs off for 100 ms and retries, without telling the application.
 88  12  t=130009  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 3 that broker 1 is the leader.
 89  12  t=130009  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer resends “c” to broker 1 (retry 1).
 90  12  t=130011  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 91  12  t=130011  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 92  12  t=130011  orders-0  L1 e0/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 93  12  t=130011  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 94  12  t=130011  orders-1  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 95  12  t=130011  orders-1  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 96  12  t=130011  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “c” at offset 0 in leader epoch 1.
 97  12  t=130011  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “c” waits for the high watermark to reach 1.
 98  12  t=130011  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 99  12  t=130011  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
100  12  t=130013  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Record “a” is acknowledged at offset 0.
101  12  t=130013  orders-1  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Record “b” is acknowledged at offset 0.
102  12  t=130013  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
103  12  t=130013  orders-1  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
104  12  t=130013  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “c” from broker 1 at offset 0.
105  12  t=130013  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
106  12  t=130013  orders-1  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
107  12  t=130013  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 3 appends “c” from broker 1 at offset 0.
108  12  t=130015  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
109  12  t=130015  orders-2  L1 e1/4  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
110  12  t=130015  orders-2  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
111  12  t=130017  orders-2  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Record “c” is acknowledged at offset 0.
112  12  t=130517  orders-2  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
113  12  t=130517  orders-2  L1 e1/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
114  12  t=130600  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  600 ms pass.
115  13  t=130600  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The ElectLeaders request from a client to the controller is in flight.
116  14  t=130602  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 becomes the leader in epoch 2. The controller runs a preferred leader election.
117  14  t=130602  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 becomes the leader in epoch 2. The controller runs a preferred leader election.
118  14  t=130632  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  No preferred leader election was needed, because broker 1 was already the leader.
119  14  t=130632  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller reports that the preferred leader election succeeded.
120  14  t=130632  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller reports that the preferred leader election succeeded.
121  14  t=130635  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 starts following broker 2 in leader epoch 2. It steps down as leader.
122  14  t=130635  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 starts following broker 3 in leader epoch 2. It steps down as leader.
123  14  t=130635  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
124  14  t=130635  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
125  14  t=130635  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
126  14  t=130635  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
127  14  t=130637  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
128  14  t=130637  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
129  14  t=130637  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
130  14  t=130637  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
131  14  t=130637  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 rejects broker 1’s fetch with UNKNOWN_LEADER_EPOCH. The fetch has a newer leader epoch than broker 2 knows.
132  14  t=130637  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 rejects broker 1’s fetch with UNKNOWN_LEADER_EPOCH. The fetch has a newer leader epoch than broker 3 knows.
133  14  t=130639  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 becomes the leader in epoch 2. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
134  14  t=130639  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 starts following broker 3 in leader epoch 2.
135  14  t=130639  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1’s fetch from broker 2 fails with UNKNOWN_LEADER_EPOCH. The follower schedules a retry in 1 s.
136  14  t=130639  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1’s fetch from broker 3 fails with UNKNOWN_LEADER_EPOCH. The follower schedules a retry in 1 s.
137  14  t=130641  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 rejects broker 2’s fetch with UNKNOWN_LEADER_EPOCH. The fetch has a newer leader epoch than broker 3 knows.
138  14  t=130643  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2’s fetch from broker 3 fails with UNKNOWN_LEADER_EPOCH. The follower schedules a retry in 1 s.
139  14  t=130644  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 starts following broker 2 in leader epoch 2.
140  14  t=130644  orders-2  L3 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 becomes the leader in epoch 2. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
141  14  t=130646  orders-1  L2 e2/5  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 receives broker 3’s first fetch in this leader epoch, from offset 1. The follower is caught up.
142  14  t=130700  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  100 ms pass.
143  15  t=130700  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 requests a controlled shutdown.
144  16  t=130702  orders-0  L1 e0/4  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller marks broker 3 as shutting down. It can no longer become leader or join the ISR.
145  16  t=130702  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller lets broker 3 shut down. The ISR is now {1, 2}.
146  16  t=130702  orders-1  L2 e2/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller lets broker 3 shut down. The ISR is now {1, 2}.
147  16  t=130702  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1, the first active ISR member, becomes the leader in epoch 3. The controller lets broker 3 shut down. The ISR is now {1, 2}.
148  16  t=130735  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 5.
149  16  t=130735  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 becomes the leader in epoch 3. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
150  16  t=130739  orders-1  L2 e2/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 2 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 6.
151  16  t=130739  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 2 starts following broker 1 in leader epoch 3.
152  16  t=130744  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 learns that broker 1 is the leader in epoch 3, but does not fetch. It steps down as leader.
153  16  t=131143  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 1. The follower is caught up.
154  16  t=131641  orders-1  L2 e2/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 2 receives broker 1’s first fetch in this leader epoch, from offset 1. The follower is caught up.
155  16  t=132784  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3, which leads no partitions and can now shut down.
156  16  t=132814  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
157  16  t=132818  orders-1  L2 e2/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The producer learns from broker 2 that broker 2 is the leader.
158  16  t=132818  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The producer learns from broker 2 that broker 1 is the leader.
159  16  t=140700  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  10 s pass.
160  17  t=140700  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts. It has yet to register with the controller.
161  18  t=143702  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller registers broker 3 with broker epoch 33. The broker stays fenced until it is ready.
162  18  t=143746  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts following broker 1 in leader epoch 0.
163  18  t=143746  orders-1  L2 e2/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts following broker 2 in leader epoch 2.
164  18  t=143746  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts following broker 1 in leader epoch 3.
165  18  t=143748  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 1. The follower is caught up.
166  18  t=144034  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller unfences broker 3. It can become leader and join the ISR again.
167  18  t=144252  orders-0  L1 e0/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (0).
168  18  t=144252  orders-2  L1 e3/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (1).
169  18  t=144252  orders-1  L2 e2/6  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 2 asks the controller to add broker 3 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (1).
170  18  t=144254  orders-0  L1 e0/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 6.
171  18  t=144254  orders-1  L2 e2/7  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 3 to the ISR, as broker 2 requested. The ISR is now {1, 2, 3}. The partition epoch is now 7.
172  18  t=144284  orders-0  L1 e0/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 6.
173  18  t=144284  orders-1  L2 e2/7  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 7.
174  18  t=144286  orders-2  L1 e3/7  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 7.
175  18  t=144316  orders-2  L1 e3/7  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 7.
176  18  t=145700  orders-0  L1 e0/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  5 s pass.
177  19  t=145701  orders-0  L1 e0/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  1 ms passes.
178  20  t=399400  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 becomes the leader in epoch 4. The controller runs a preferred leader election.
179  20  t=399433  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 starts following broker 3 in leader epoch 4. It steps down as leader.
180  20  t=399433  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
181  20  t=399433  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
182  20  t=399435  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
183  20  t=399435  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
184  20  t=399435  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 rejects broker 1’s fetch with UNKNOWN_LEADER_EPOCH. The fetch has a newer leader epoch than broker 3 knows.
185  20  t=399437  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 starts following broker 3 in leader epoch 4.
186  20  t=399437  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1’s fetch from broker 3 fails with UNKNOWN_LEADER_EPOCH. The follower schedules a retry in 1 s.
187  20  t=399439  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 rejects broker 2’s fetch with UNKNOWN_LEADER_EPOCH. The fetch has a newer leader epoch than broker 3 knows.
188  20  t=399441  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2’s fetch from broker 3 fails with UNKNOWN_LEADER_EPOCH. The follower schedules a retry in 1 s.
189  20  t=399442  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 becomes the leader in epoch 4. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
190  20  t=400439  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 tells broker 1 that their logs diverge. The follower fetched from offset 1, but epoch 1 ends at offset 1 on the leader.
191  20  t=400443  orders-2  L3 e4/8  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 receives broker 2’s first fetch in this leader epoch, from offset 1. The follower is caught up.
192  20  t=400701  orders-0  L1 e0/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  255 s pass.
193  21  t=400701  orders-0  L1 e0/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 requests a controlled shutdown.
194  22  t=400703  orders-0  L1 e0/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller marks broker 3 as shutting down. It can no longer become leader or join the ISR.
195  22  t=400703  orders-0  L1 e0/7  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller lets broker 3 shut down. The ISR is now {1, 2}.
196  22  t=400703  orders-1  L2 e2/8  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller lets broker 3 shut down. The ISR is now {1, 2}.
197  22  t=400703  orders-2  L1 e5/9  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1, the first active ISR member, becomes the leader in epoch 5. The controller lets broker 3 shut down. The ISR is now {1, 2}.
198  22  t=400736  orders-0  L1 e0/7  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 7.
199  22  t=400736  orders-2  L1 e5/9  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 becomes the leader in epoch 5. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
200  22  t=400740  orders-1  L2 e2/8  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 2 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 8.
201  22  t=400740  orders-2  L1 e5/9  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 2 starts following broker 1 in leader epoch 5.
202  22  t=400745  orders-2  L1 e5/9  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 learns that broker 1 is the leader in epoch 5, but does not fetch. It steps down as leader.
203  22  t=400745  orders-2  L1 e5/9  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
204  22  t=400949  orders-2  L1 e5/9  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 1. The follower is caught up.
205  22  t=402785  orders-0  L1 e0/7  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3, which leads no partitions and can now shut down.
206  22  t=402815  orders-0  L1 e0/7  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
207  22  t=410701  orders-0  L1 e0/7  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  10 s pass.
208  23  t=410701  orders-0  L1 e0/7  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The ElectLeaders request from a client to the controller is in flight.
209  24  t=410705  orders-2  L1 e5/9  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller could not elect the preferred leader. Broker 3 was either inactive or not in the ISR.
210  24  t=410801  orders-0  L1 e0/7  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  100 ms pass.
`;
