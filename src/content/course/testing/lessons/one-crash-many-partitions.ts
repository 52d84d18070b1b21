import type { Attempts } from '../attempts';
import { crash, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['crash 4']],
  detours: [['shutdown 3', 'start 3', 'shutdown 4']],
  wrong: [['crash 3'], ['crash 1', 'crash 4']],
  neutral: 'produce x',
  setback: 'crash 3',
};

export const clicks: Clicks = [[crash(4)], [[crash(3)], 'orders-0']];

export const tryRule: Rule = (replicas, crashed) => {
  if (replicas - +crashed >= 2) return ['Writable', 0];
  return [replicas <= +crashed ? 'Offline' : 'Below min ISR', 1, 3];
};

export const unchangedOnPurpose = {
  follower: 'acks=all waits for the whole ISR, not for min.insync.replicas',
};

export const golden = `
  0   0  t=100000  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  Broker 2 crashes.
  2   1  t=100000  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  Broker 3’s fetch from broker 2 gets no response. The follower schedules a retry in 1 s.
  3   1  t=100000  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  Broker 4’s fetch from broker 2 gets no response. The follower schedules a retry in 1 s.
  4   2  t=104000  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  4 s pass.
  5   3  t=104000  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “a”.
  6   4  t=104005  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “a” to broker 3 with acks=all.
  7   4  t=104007  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 appends “a” at offset 0 in leader epoch 0.
  8   4  t=104007  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  The produce request for “a” waits for the high watermark to reach 1.
  9   4  t=104007  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 responds to broker 1’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 10   4  t=104007  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 responds to broker 4’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 11   4  t=104009  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:0  Broker 1 appends “a” from broker 3 at offset 0.
 12   4  t=104009  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:1  Broker 4 appends “a” from broker 3 at offset 0.
 13   4  t=104011  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:1  Broker 3 receives broker 1’s fetch from offset 1. The follower is caught up.
 14   4  t=104011  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:1  Broker 3 receives broker 4’s fetch from offset 1. The follower is caught up.
 15   4  t=104011  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Broker 3 advances the high watermark from 0 to 1. Every replica in the ISR {1, 3, 4} has reached that offset.
 16   4  t=104013  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Record “a” is acknowledged at offset 0.
 17   4  t=104100  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  100 ms pass.
 18   5  t=104100  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “b”.
 19   6  t=104105  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “b” to broker 1 with acks=all.
 20   6  t=104107  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 appends “b” at offset 0 in leader epoch 0.
 21   6  t=104107  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  The produce request for “b” waits for the high watermark to reach 1.
 22   6  t=104107  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 23   6  t=104109  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:1 4:0  Broker 3 appends “b” from broker 1 at offset 0.
 24   6  t=104111  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:1 4:0  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 25   6  t=104513  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Broker 1 raises its high watermark from 0 to 1, following the response from broker 3.
 26   6  t=104513  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Broker 4 raises its high watermark from 0 to 1, following the response from broker 3.
 27   6  t=105100  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:1 4:0  1 s passes.
 28   7  t=105100  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “c”.
 29   8  t=106100  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:1 4:0  1 s passes.
 30   9  t=106101  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:1 4:0  1 ms passes.
 31  10  t=109525  orders-0  L1 e0/1  ISR {1,3}       HW 0  LEO 1:1 2:0 3:1 4:0  The controller fences broker 2. The ISR is now {1, 3}.
 32  10  t=109525  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:0 4:0  Broker 3, the first active ISR member, becomes the leader in epoch 1. The controller fences broker 2. The ISR is now {3, 4}.
 33  10  t=109525  clicks-0  L- e1/1  ISR {}          HW 0  LEO 1:0 2:0 3:0 4:0  The partition goes offline in epoch 1. The controller fences broker 2. Broker 2 is the last known leader. The ISR is empty and the ELR is {2}.
 34  10  t=109525  orders-0  L1 e0/1  ISR {1,3}       HW 0  LEO 1:1 2:0 3:1 4:0  The controller fences broker 2. A fenced broker cannot become leader or join the ISR.
 35  10  t=109530  orders-0  L1 e0/1  ISR {1,3}       HW 0  LEO 1:1 2:0 3:1 4:0  3.4 s pass.
 36  11  t=109558  orders-0  L1 e0/1  ISR {1,3}       HW 0  LEO 1:1 2:0 3:1 4:0  Broker 1 now uses the ISR {1, 3} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 37  11  t=109558  orders-0  L1 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 3} has reached that offset.
 38  11  t=109560  orders-0  L1 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  Record “b” is acknowledged at offset 0.
 39  11  t=109567  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:0 4:0  Broker 3 becomes the leader in epoch 1. The epoch starts at offset 0, and the broker keeps its log and its high watermark of 0.
 40  11  t=109573  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:0 4:0  Broker 4 starts following broker 3 in leader epoch 1.
 41  11  t=109653  orders-0  L1 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
 42  11  t=110059  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:0 4:0  Broker 3 receives broker 4’s first fetch in this leader epoch, from offset 0. The follower is caught up.
 43  11  t=110309  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:0 4:0  The producer learns from broker 4 that broker 3 is the leader.
 44  11  t=110309  clicks-0  L- e1/1  ISR {}          HW 0  LEO 1:0 2:0 3:0 4:0  The producer learns from broker 4 that the partition has no leader.
 45  11  t=110309  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “c” to broker 3 with acks=all.
 46  11  t=110311  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 appends “c” at offset 0 in leader epoch 1.
 47  11  t=110311  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:1 4:0  The produce request for “c” waits for the high watermark to reach 1.
 48  11  t=110311  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 responds to broker 4’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 49  11  t=110313  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:1 4:1  Broker 4 appends “c” from broker 3 at offset 0.
 50  11  t=110315  orders-1  L3 e1/1  ISR {3,4}       HW 0  LEO 1:0 2:0 3:1 4:1  Broker 3 receives broker 4’s fetch from offset 1. The follower is caught up.
 51  11  t=110315  orders-1  L3 e1/1  ISR {3,4}       HW 1  LEO 1:0 2:0 3:1 4:1  Broker 3 advances the high watermark from 0 to 1. Every replica in the ISR {3, 4} has reached that offset.
 52  11  t=110317  orders-1  L3 e1/1  ISR {3,4}       HW 1  LEO 1:0 2:0 3:1 4:1  Record “c” is acknowledged at offset 0.
 53  11  t=110817  orders-1  L3 e1/1  ISR {3,4}       HW 1  LEO 1:0 2:0 3:1 4:1  Broker 4 raises its high watermark from 0 to 1, following the response from broker 3.
 54  11  t=111530  orders-0  L1 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  2 s pass.
 55  12  t=111530  clicks-0  L- e1/1  ISR {}          HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “d”.
 56  13  t=111530  clicks-1  L4 e0/0  ISR {4}         HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “e”.
 57  14  t=111535  clicks-1  L4 e0/0  ISR {4}         HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “e” to broker 4 with acks=all.
 58  14  t=111537  clicks-1  L4 e0/0  ISR {4}         HW 0  LEO 1:0 2:0 3:0 4:1  Broker 4 appends “e” at offset 0 in leader epoch 0.
 59  14  t=111537  clicks-1  L4 e0/0  ISR {4}         HW 1  LEO 1:0 2:0 3:0 4:1  Broker 4 advances the high watermark from 0 to 1. It is the only member of the ISR.
 60  14  t=111539  clicks-1  L4 e0/0  ISR {4}         HW 1  LEO 1:0 2:0 3:0 4:1  Record “e” is acknowledged at offset 0.
 61  14  t=112530  orders-0  L1 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  1 s passes.
 62  15  t=231530  clicks-0  L- e1/1  ISR {}          HW 0  LEO 1:0 2:0 3:0 4:0  Record “d” reaches delivery.timeout.ms. The application gets a TimeoutException.
 63  15  t=231630  orders-0  L1 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  119 s pass.
`;
