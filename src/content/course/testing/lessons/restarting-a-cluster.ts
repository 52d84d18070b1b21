import type { Attempts } from '../attempts';
import { restart, RIGHT, shutDown, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['shutdown 1', 'start 1', 'shutdown 2', 'start 2']],
  wrong: [
    ['shutdown 1', 'start 1', 'shutdown 2'],
    ['crash 1', 'start 1', 'crash 2', 'start 2'],
    ['shutdown 1', 'shutdown 2', 'start 1', 'start 2', 'shutdown 2', 'start 2'],
  ],
  neutral: 'produce x',
  setback: 'crash 1',
};

export const clicks: Clicks = [
  [shutDown(1), restart(1), shutDown(2), restart(2)],
  [[shutDown(1)], RIGHT, 'Restart broker 1.'],
  [[shutDown(1), shutDown(2)], 'min.insync.replicas'],
];

export const tryRule: Rule = (ms, startUp) => (ms <= +startUp ? ['Too soon', 3] : ['Safe', 0]);

export const golden = `
  0   0  t=100000  orders-0  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  orders-0  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 requests a controlled shutdown.
  2   2  t=100002  orders-0  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller marks broker 1 as shutting down. It can no longer become leader or join the ISR.
  3   2  t=100002  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2, the first active ISR member, becomes the leader in epoch 1. The controller lets broker 1 shut down. The ISR is now {2, 3}.
  4   2  t=100002  orders-1  L2 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 1 shut down. The ISR is now {2, 3}.
  5   2  t=100002  orders-2  L3 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 1 shut down. The ISR is now {2, 3}.
  6   2  t=100035  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 learns that broker 2 is the leader in epoch 1, but does not fetch. It steps down as leader.
  7   2  t=100035  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
  8   2  t=100035  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
  9   2  t=100037  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 10   2  t=100037  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 11   2  t=100039  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
 12   2  t=100039  orders-1  L2 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 now uses the ISR {2, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 13   2  t=100044  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts following broker 2 in leader epoch 1.
 14   2  t=100044  orders-2  L3 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 now uses the ISR {2, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 15   2  t=100452  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 receives broker 3’s first fetch in this leader epoch, from offset 0. The follower is caught up.
 16   2  t=102084  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  The controller fences broker 1, which leads no partitions and can now shut down.
 17   2  t=102114  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 18   2  t=102118  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 2 that broker 2 is the leader.
 19   2  t=103000  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  3 s pass.
 20   3  t=103000  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  The producer queues “a”.
 21   4  t=103005  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  The producer sends “a” to broker 2 with acks=all.
 22   4  t=103007  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:1 3:0  Broker 2 appends “a” at offset 0 in leader epoch 1.
 23   4  t=103007  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:1 3:0  The produce request for “a” waits for the high watermark to reach 1.
 24   4  t=103007  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:1 3:0  Broker 2 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 25   4  t=103009  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:1 3:1  Broker 3 appends “a” from broker 2 at offset 0.
 26   4  t=103011  orders-0  L2 e1/1  ISR {2,3}     HW 0  LEO 1:0 2:1 3:1  Broker 2 receives broker 3’s fetch from offset 1. The follower is caught up.
 27   4  t=103011  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  Broker 2 advances the high watermark from 0 to 1. Every replica in the ISR {2, 3} has reached that offset.
 28   4  t=103013  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  Record “a” is acknowledged at offset 0.
 29   4  t=103500  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  500 ms pass.
 30   5  t=103513  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 2.
 31   5  t=110000  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  6.5 s pass.
 32   6  t=110000  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  Broker 1 starts. It has yet to register with the controller.
 33   7  t=113002  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  The controller registers broker 1 with broker epoch 11. The broker stays fenced until it is ready.
 34   7  t=113037  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  Broker 1 starts following broker 2 in leader epoch 1.
 35   7  t=113037  orders-1  L2 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 starts following broker 2 in leader epoch 0.
 36   7  t=113037  orders-2  L3 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 starts following broker 3 in leader epoch 0.
 37   7  t=113039  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  Broker 2 responds to broker 1’s fetch from offset 0 with 1 record. The response carries high watermark 1.
 38   7  t=113039  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:0 2:1 3:1  Broker 2 receives broker 1’s first fetch in this leader epoch, from offset 0. The follower has not caught up yet.
 39   7  t=113041  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 1 appends “a” from broker 2 at offset 0.
 40   7  t=113043  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 receives broker 1’s fetch from offset 1. The follower is caught up.
 41   7  t=113334  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  The controller unfences broker 1. It can become leader and join the ISR again.
 42   7  t=113543  orders-2  L3 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 asks the controller to add broker 1 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 43   7  t=113545  orders-2  L3 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 1 to the ISR, as broker 3 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 44   7  t=113547  orders-0  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 asks the controller to add broker 1 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (0).
 45   7  t=113547  orders-1  L2 e0/1  ISR {2,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 asks the controller to add broker 1 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 46   7  t=113549  orders-0  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 1 to the ISR, as broker 2 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 47   7  t=113575  orders-2  L3 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 3 now uses the ISR {1, 2, 3} instead of {2, 3}. The controller’s response confirms it, with partition epoch 2.
 48   7  t=113579  orders-0  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 now uses the ISR {1, 2, 3} instead of {2, 3}. The controller’s response confirms it, with partition epoch 2.
 49   7  t=113581  orders-1  L2 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 1 to the ISR, as broker 2 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 50   7  t=113611  orders-1  L2 e0/2  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 2 now uses the ISR {1, 2, 3} instead of {2, 3}. The controller’s response confirms it, with partition epoch 2.
 51   7  t=115000  orders-0  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  5 s pass.
 52   8  t=115000  orders-0  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 requests a controlled shutdown.
 53   9  t=115002  orders-0  L2 e1/2  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller marks broker 2 as shutting down. It can no longer become leader or join the ISR.
 54   9  t=115002  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 1, the first active ISR member, becomes the leader in epoch 2. The controller lets broker 2 shut down. The ISR is now {1, 3}.
 55   9  t=115002  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3, the first active ISR member, becomes the leader in epoch 1. The controller lets broker 2 shut down. The ISR is now {1, 3}.
 56   9  t=115002  orders-2  L3 e0/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 2 shut down. The ISR is now {1, 3}.
 57   9  t=115035  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 1 becomes the leader in epoch 2. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
 58   9  t=115035  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 starts following broker 3 in leader epoch 1.
 59   9  t=115039  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 learns that broker 1 is the leader in epoch 2, but does not fetch. It steps down as leader.
 60   9  t=115039  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 learns that broker 3 is the leader in epoch 1, but does not fetch. It steps down as leader.
 61   9  t=115039  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 62   9  t=115039  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 63   9  t=115039  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 64   9  t=115039  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 65   9  t=115041  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 3’s fetch from broker 2 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 66   9  t=115041  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3’s fetch from broker 2 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 67   9  t=115044  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts following broker 1 in leader epoch 2.
 68   9  t=115044  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
 69   9  t=115044  orders-2  L3 e0/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 now uses the ISR {1, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 3.
 70   9  t=115046  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 1. The follower is caught up.
 71   9  t=115055  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 receives broker 1’s first fetch in this leader epoch, from offset 0. The follower is caught up.
 72   9  t=117084  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 2, which leads no partitions and can now shut down.
 73   9  t=117114  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 74   9  t=117118  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The producer learns from broker 1 that broker 1 is the leader.
 75   9  t=117118  orders-1  L3 e1/3  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 1 that broker 3 is the leader.
 76   9  t=125000  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  10 s pass.
 77  10  t=125000  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 starts. It has yet to register with the controller.
 78  11  t=125100  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  100 ms pass.
 79  12  t=125100  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 3 requests a controlled shutdown.
 80  13  t=125102  orders-0  L1 e2/3  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The controller marks broker 3 as shutting down. It can no longer become leader or join the ISR.
 81  13  t=125102  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  The controller lets broker 3 shut down. The ISR is {1} and the ELR is {3}.
 82  13  t=125102  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1, the first active ISR member, becomes the leader in epoch 2. The controller lets broker 3 shut down. The ISR is {1} and the ELR is {3}.
 83  13  t=125102  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1, the first active ISR member, becomes the leader in epoch 1. The controller lets broker 3 shut down. The ISR is {1} and the ELR is {3}.
 84  13  t=125135  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1} instead of {1, 3}. A metadata update confirms it, with partition epoch 4.
 85  13  t=125135  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1 becomes the leader in epoch 2. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
 86  13  t=125135  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
 87  13  t=125144  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 3 learns that broker 1 is the leader in epoch 2, but does not fetch. It steps down as leader.
 88  13  t=125144  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 3 learns that broker 1 is the leader in epoch 1, but does not fetch. It steps down as leader.
 89  13  t=125144  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 3 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 90  13  t=125144  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 3 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 91  13  t=127184  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3, which leads no partitions and can now shut down.
 92  13  t=127214  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  Broker 3 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 93  13  t=127300  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  2.2 s pass.
 94  14  t=127300  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  The producer queues “b”.
 95  15  t=127309  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 1 that broker 1 is the leader.
 96  15  t=127309  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 1 that broker 1 is the leader.
 97  15  t=127309  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  The producer sends “b” to broker 1 with acks=all.
 98  15  t=127313  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Sending “b” fails with NOT_ENOUGH_REPLICAS. This attempt appended nothing. The producer backs off for 100 ms and retries, without telling the application.
 99  15  t=127320  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  20 ms pass.
100  16  t=127413  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  The producer resends “b” to broker 1 (retry 1).
101  16  t=127417  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Sending “b” fails with NOT_ENOUGH_REPLICAS. This attempt appended nothing. The producer backs off for 200 ms and retries, without telling the application.
102  16  t=127617  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  The producer resends “b” to broker 1 (retry 2).
103  16  t=127621  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Sending “b” fails with NOT_ENOUGH_REPLICAS. This attempt appended nothing. The producer backs off for 400 ms and retries, without telling the application.
104  16  t=128002  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  The controller registers broker 2 with broker epoch 26. The broker stays fenced until it is ready.
105  16  t=128021  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  The producer resends “b” to broker 1 (retry 3).
106  16  t=128025  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Sending “b” fails with NOT_ENOUGH_REPLICAS. This attempt appended nothing. The producer backs off for 800 ms and retries, without telling the application.
107  16  t=128041  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  Broker 2 starts following broker 1 in leader epoch 2.
108  16  t=128041  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 2 starts following broker 1 in leader epoch 2.
109  16  t=128041  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 2 starts following broker 1 in leader epoch 1.
110  16  t=128043  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 1. The follower is caught up.
111  16  t=128043  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 0. The follower is caught up.
112  16  t=128043  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 0. The follower is caught up.
113  16  t=128334  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  The controller unfences broker 2. It can become leader and join the ISR again.
114  16  t=128547  orders-0  L1 e2/4  ISR {1}       HW 1  LEO 1:1 2:1 3:1  Broker 1 asks the controller to add broker 2 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (1).
115  16  t=128547  orders-1  L1 e2/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 2 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
116  16  t=128547  orders-2  L1 e1/4  ISR {1}       HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 2 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
117  16  t=128549  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller adds broker 2 to the ISR, as broker 1 requested. The ISR is {1, 2} and the ELR is empty. The partition epoch is now 5.
118  16  t=128579  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2} instead of {1}. The controller’s response confirms it, with partition epoch 5.
119  16  t=128581  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The controller adds broker 2 to the ISR, as broker 1 requested. The ISR is {1, 2} and the ELR is empty. The partition epoch is now 5.
120  16  t=128581  orders-2  L1 e1/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The controller adds broker 2 to the ISR, as broker 1 requested. The ISR is {1, 2} and the ELR is empty. The partition epoch is now 5.
121  16  t=128611  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2} instead of {1}. The controller’s response confirms it, with partition epoch 5.
122  16  t=128611  orders-2  L1 e1/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2} instead of {1}. The controller’s response confirms it, with partition epoch 5.
123  16  t=128825  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The producer resends “b” to broker 1 (retry 4).
124  16  t=128827  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “b” at offset 0 in leader epoch 2.
125  16  t=128827  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:1 2:0 3:0  The produce request for “b” waits for the high watermark to reach 1.
126  16  t=128827  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
127  16  t=128829  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “b” from broker 1 at offset 0.
128  16  t=128831  orders-1  L1 e2/5  ISR {1,2}     HW 0  LEO 1:1 2:1 3:0  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
129  16  t=128831  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2} has reached that offset.
130  16  t=128833  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Record “b” is acknowledged at offset 0.
131  16  t=129333  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
132  16  t=130320  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  3 s pass.
133  17  t=134820  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  4.5 s pass.
134  18  t=134820  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts. It has yet to register with the controller.
135  19  t=137822  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller registers broker 3 with broker epoch 31. The broker stays fenced until it is ready.
136  19  t=137866  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts following broker 1 in leader epoch 2.
137  19  t=137866  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Broker 3 starts following broker 1 in leader epoch 2.
138  19  t=137866  orders-2  L1 e1/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts following broker 1 in leader epoch 1.
139  19  t=137868  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 1.
140  19  t=137868  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 0. The follower has not caught up yet.
141  19  t=137868  orders-2  L1 e1/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 0. The follower is caught up.
142  19  t=137870  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 3 appends “b” from broker 1 at offset 0.
143  19  t=137872  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
144  19  t=138154  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller unfences broker 3. It can become leader and join the ISR again.
145  19  t=138376  orders-0  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (1).
146  19  t=138376  orders-1  L1 e2/5  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (0).
147  19  t=138376  orders-2  L1 e1/5  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
148  19  t=138378  orders-0  L1 e2/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 6.
149  19  t=138408  orders-0  L1 e2/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 6.
150  19  t=138410  orders-1  L1 e2/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 6.
151  19  t=138410  orders-2  L1 e1/6  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 6.
152  19  t=138440  orders-1  L1 e2/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 6.
153  19  t=138440  orders-2  L1 e1/6  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 6.
154  19  t=139820  orders-0  L1 e2/6  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  5 s pass.
`;
