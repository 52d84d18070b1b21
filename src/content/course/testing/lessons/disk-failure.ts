import type { Attempts } from '../attempts';
import { on, restart, RIGHT, type Clicks } from '../clicks';
import { REJOIN, type Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['repairLogDir 3', 'start 3']],
  detours: [['start 3', 'repairLogDir 3', 'start 3']],
  wrong: [['start 3'], ['repairLogDir 3'], ['start 3', 'repairLogDir 3']],
  neutral: 'start 3',
  setback: 'crash 1',
};

export const clicks: Clicks = [
  [on(3, /^Disk/, /^Repair/), restart(3)],
  [[restart(3)], 'disk is full', 'Repair'],
  [[on(3, /^Disk/, /^Repair/)], RIGHT, 'Restart broker 3'],
];

export const tryRule: Rule = (ms) =>
  ms < 20_000
    ? ['Stays offline', Infinity]
    : ['Recovers', ms + REJOIN.min, ms + 2_000 + REJOIN.max];

export const unchangedOnPurpose = {
  repaired: 'A repaired log directory stays offline until its broker restarts',
};

export const golden = `
  0   0  t=100000  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The disk of broker 2’s log directory 1 fails. The broker notices at its next write.
  2   2  t=100000  orders-1  L2 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “a”.
  3   3  t=100005  orders-1  L2 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “a” to broker 2 with acks=all.
  4   3  t=100007  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 2 takes log directory 1 offline and keeps running. It stops serving and fetching orders-1.
  5   3  t=100007  orders-1  L2 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 2 rejects broker 1’s fetch with KAFKA_STORAGE_ERROR. Broker 2’s replica is offline.
  6   3  t=100007  orders-1  L2 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 2 rejects broker 3’s fetch with KAFKA_STORAGE_ERROR. Broker 2’s replica is offline.
  7   3  t=100009  orders-1  L2 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Sending “a” fails with KAFKA_STORAGE_ERROR. The producer backs off for 100 ms and retries, without telling the application.
  8   3  t=100009  orders-1  L2 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1’s fetch from broker 2 fails with KAFKA_STORAGE_ERROR. The follower schedules a retry in 1 s.
  9   3  t=100009  orders-1  L2 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 3’s fetch from broker 2 fails with KAFKA_STORAGE_ERROR. The follower schedules a retry in 1 s.
 10   3  t=100009  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller learns that a log directory of broker 2 is offline. The broker is not fenced.
 11   3  t=100009  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1, the first active ISR member, becomes the leader in epoch 1. The controller learns that the replica on broker 2 is offline. The ISR is now {1, 3}.
 12   3  t=100042  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 1 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
 13   3  t=100051  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 starts following broker 1 in leader epoch 1.
 14   3  t=100109  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The producer resends “a” to broker 2 (retry 1).
 15   3  t=100113  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Sending “a” fails with KAFKA_STORAGE_ERROR. The producer backs off for 200 ms and retries, without telling the application.
 16   3  t=100117  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 2 that broker 1 is the leader.
 17   3  t=100117  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The producer resends “a” to broker 1 (retry 2).
 18   3  t=100119  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “a” at offset 0 in leader epoch 1.
 19   3  t=100119  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:1 2:0 3:0  The produce request for “a” waits for the high watermark to reach 1.
 20   3  t=100452  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 21   3  t=100452  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:1 2:0 3:0  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 0. The follower is behind and was last caught up 410 ms ago.
 22   3  t=100454  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:1 2:0 3:1  Broker 3 appends “a” from broker 1 at offset 0.
 23   3  t=100456  orders-1  L1 e1/2  ISR {1,3}     HW 0  LEO 1:1 2:0 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 24   3  t=100456  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:1 2:0 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 3} has reached that offset.
 25   3  t=100458  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:1 2:0 3:1  Record “a” is acknowledged at offset 0.
 26   3  t=100958  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:1 2:0 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
 27   3  t=102000  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  2 s pass.
 28   4  t=102000  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “b”.
 29   5  t=102005  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “b” to broker 1 with acks=all.
 30   5  t=102007  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “b” at offset 0 in leader epoch 0.
 31   5  t=102007  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “b” waits for the high watermark to reach 1.
 32   5  t=102007  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 33   5  t=102007  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 34   5  t=102009  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “b” from broker 1 at offset 0.
 35   5  t=102009  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 3 appends “b” from broker 1 at offset 0.
 36   5  t=102011  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 37   5  t=102011  orders-0  L1 e0/1  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 38   5  t=102011  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 39   5  t=102013  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Record “b” is acknowledged at offset 0.
 40   5  t=102513  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
 41   5  t=102513  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
 42   5  t=102600  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  600 ms pass.
 43   6  t=102600  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The disk of broker 2’s log directory 1 is repaired. The directory stays offline until the broker starts again.
 44   7  t=102600  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:1 2:0 3:1  The producer queues “c”.
 45   8  t=102605  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:1 2:0 3:1  The producer sends “c” to broker 1 with acks=all.
 46   8  t=102607  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:2 2:0 3:1  Broker 1 appends “c” at offset 1 in leader epoch 1.
 47   8  t=102607  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:2 2:0 3:1  The produce request for “c” waits for the high watermark to reach 2.
 48   8  t=102607  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:2 2:0 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 49   8  t=102609  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:2 2:0 3:2  Broker 3 appends “c” from broker 1 at offset 1.
 50   8  t=102611  orders-1  L1 e1/2  ISR {1,3}     HW 1  LEO 1:2 2:0 3:2  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 51   8  t=102611  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:0 3:2  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 3} has reached that offset.
 52   8  t=102613  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:0 3:2  Record “c” is acknowledged at offset 1.
 53   8  t=103113  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:0 3:2  Broker 3 raises its high watermark from 1 to 2, following the response from broker 1.
 54   8  t=112600  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  10 s pass.
 55   9  t=112600  orders-0  L1 e0/1  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 requests a controlled shutdown.
 56  10  t=112602  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The controller lets broker 2 shut down. The ISR is now {1, 3}.
 57  10  t=112602  orders-2  L3 e0/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  The controller lets broker 2 shut down. The ISR is now {1, 3}.
 58  10  t=112602  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 2. A fenced broker cannot become leader or join the ISR.
 59  10  t=112632  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 shuts down. It cannot write a clean-shutdown marker to every log directory.
 60  10  t=112635  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 2.
 61  10  t=112644  orders-2  L3 e0/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 now uses the ISR {1, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 2.
 62  10  t=117600  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  5 s pass.
 63  11  t=117600  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 starts. It has yet to register with the controller.
 64  12  t=120602  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The controller rejects broker 2’s registration. The session of its previous incarnation has not expired. The broker schedules a retry in 2 s.
 65  12  t=122606  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The controller registers broker 2 with broker epoch 14. The broker stays fenced until it is ready.
 66  12  t=122645  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 starts following broker 1 in leader epoch 0.
 67  12  t=122645  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:0 3:2  Broker 2 starts following broker 1 in leader epoch 1.
 68  12  t=122645  orders-2  L3 e0/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 2 starts following broker 3 in leader epoch 0.
 69  12  t=122647  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:0 3:2  Broker 1 responds to broker 2’s fetch from offset 0 with 2 records. The response carries high watermark 2.
 70  12  t=122647  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:0 3:2  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 0. The follower has not caught up yet.
 71  12  t=122649  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:2 3:2  Broker 2 appends “a”, “c” from broker 1 at offsets 0 to 1.
 72  12  t=122651  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:2 3:2  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 73  12  t=122938  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  The controller unfences broker 2. It can become leader and join the ISR again.
 74  12  t=123151  orders-2  L3 e0/2  ISR {1,3}     HW 0  LEO 1:0 2:0 3:0  Broker 3 asks the controller to add broker 2 to the ISR. The follower’s LEO (0) has reached the high watermark (0) and the start of the leader epoch (0).
 75  12  t=123153  orders-2  L3 e0/3  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The controller adds broker 2 to the ISR, as broker 3 requested. The ISR is now {1, 2, 3}. The partition epoch is now 3.
 76  12  t=123155  orders-0  L1 e0/2  ISR {1,3}     HW 1  LEO 1:1 2:1 3:1  Broker 1 asks the controller to add broker 2 to the ISR. The follower’s LEO (1) has reached the high watermark (1) and the start of the leader epoch (0).
 77  12  t=123155  orders-1  L1 e1/2  ISR {1,3}     HW 2  LEO 1:2 2:2 3:2  Broker 1 asks the controller to add broker 2 to the ISR. The follower’s LEO (2) has reached the high watermark (2) and the start of the leader epoch (0).
 78  12  t=123157  orders-0  L1 e0/3  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The controller adds broker 2 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 3.
 79  12  t=123183  orders-2  L3 e0/3  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 3 now uses the ISR {1, 2, 3} instead of {1, 3}. The controller’s response confirms it, with partition epoch 3.
 80  12  t=123187  orders-0  L1 e0/3  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 3}. The controller’s response confirms it, with partition epoch 3.
 81  12  t=123189  orders-1  L1 e1/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The controller adds broker 2 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 3.
 82  12  t=123219  orders-1  L1 e1/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 3}. The controller’s response confirms it, with partition epoch 3.
 83  12  t=125600  orders-0  L1 e0/3  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  8 s pass.
 84  13  t=125600  orders-0  L1 e0/3  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3’s disk is full. The broker notices at its next write.
 85  14  t=125600  orders-2  L3 e0/3  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “d”.
 86  15  t=125605  orders-2  L3 e0/3  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “d” to broker 3 with acks=all.
 87  15  t=125607  orders-0  L1 e0/3  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 gets an I/O error in its only log directory.
 88  15  t=125607  orders-0  L1 e0/3  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 halts because of its disk, without a controlled shutdown.
 89  15  t=125607  orders-2  L3 e0/3  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1’s fetch from broker 3 gets no response. The follower schedules a retry in 1 s.
 90  15  t=125607  orders-2  L3 e0/3  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 2’s fetch from broker 3 gets no response. The follower schedules a retry in 1 s.
 91  15  t=125609  orders-2  L3 e0/3  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Sending “d” fails with KAFKA_STORAGE_ERROR. The producer backs off for 100 ms and retries, without telling the application.
 92  15  t=126200  orders-0  L1 e0/3  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  600 ms pass.
 93  16  t=134275  orders-0  L1 e0/4  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3. The ISR is now {1, 2}.
 94  16  t=134275  orders-1  L1 e1/4  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  The controller fences broker 3. The ISR is now {1, 2}.
 95  16  t=134275  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 2, the first active ISR member, becomes the leader in epoch 1. The controller fences broker 3. The ISR is now {1, 2}.
 96  16  t=134275  orders-0  L1 e0/4  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 3. A fenced broker cannot become leader or join the ISR.
 97  16  t=134308  orders-0  L1 e0/4  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 4.
 98  16  t=134308  orders-1  L1 e1/4  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 4.
 99  16  t=134308  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1 starts following broker 2 in leader epoch 1.
100  16  t=134310  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 2 rejects broker 1’s fetch with UNKNOWN_LEADER_EPOCH. The fetch has a newer leader epoch than broker 2 knows.
101  16  t=134312  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 2 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
102  16  t=134312  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  Broker 1’s fetch from broker 2 fails with UNKNOWN_LEADER_EPOCH. The follower schedules a retry in 1 s.
103  16  t=135013  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The producer learns from broker 1 that broker 2 is the leader.
104  16  t=135013  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:0 3:0  The producer resends “d” to broker 2 (retry 1).
105  16  t=135015  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:1 3:0  Broker 2 appends “d” at offset 0 in leader epoch 1.
106  16  t=135015  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:1 3:0  The produce request for “d” waits for the high watermark to reach 1.
107  16  t=135314  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:1 3:0  Broker 2 responds to broker 1’s fetch from offset 0 with 1 record. The response carries high watermark 0.
108  16  t=135314  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:0 2:1 3:0  Broker 2 receives broker 1’s first fetch in this leader epoch, from offset 0. The follower is behind and was last caught up 1 s ago.
109  16  t=135316  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:1 2:1 3:0  Broker 1 appends “d” from broker 2 at offset 0.
110  16  t=135318  orders-2  L2 e1/4  ISR {1,2}     HW 0  LEO 1:1 2:1 3:0  Broker 2 receives broker 1’s fetch from offset 1. The follower is caught up.
111  16  t=135318  orders-2  L2 e1/4  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Broker 2 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2} has reached that offset.
112  16  t=135320  orders-2  L2 e1/4  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Record “d” is acknowledged at offset 0.
113  16  t=135820  orders-2  L2 e1/4  ISR {1,2}     HW 1  LEO 1:1 2:1 3:0  Broker 1 raises its high watermark from 0 to 1, following the response from broker 2.
114  16  t=138200  orders-0  L1 e0/4  ISR {1,2}     HW 1  LEO 1:1 2:1 3:1  12 s pass.
`;
