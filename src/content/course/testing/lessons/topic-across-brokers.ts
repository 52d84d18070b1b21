import type { Attempts } from '../attempts';
import { crash, restart, shutDown, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['crash 2', 'crash 4', 'start 4'],
    ['shutdown 4', 'shutdown 2', 'start 2'],
  ],
  wrong: [
    ['crash 2', 'start 2'],
    ['shutdown 2', 'shutdown 4', 'start 2'],
    ['crash 2', 'shutdown 1'],
  ],
  neutral: 'crash 1',
  setback: 'crash controller',
};

export const clicks: Clicks = [
  [crash(2), shutDown(4), restart(4)],
  [[crash(1)], 'in audit-1'],
];

export const tryRule: Rule = (partitions, furtherKeys) =>
  partitions <= 1 + +furtherKeys
    ? ['All are used', partitions]
    : ['Some stay empty', 1 + +furtherKeys];

export const golden = `
  0   0  t=100000  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “a”.
  2   2  t=100005  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “a” to broker 2 with acks=all.
  3   2  t=100007  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:0 4:0  Broker 2 appends “a” at offset 0 in leader epoch 0.
  4   2  t=100007  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:0 4:0  The produce request for “a” waits for the high watermark to reach 1.
  5   2  t=100007  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:0 4:0  Broker 2 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  6   2  t=100007  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:0 4:0  Broker 2 responds to broker 4’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  7   2  t=100009  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:1 4:0  Broker 3 appends “a” from broker 2 at offset 0.
  8   2  t=100009  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:1 4:1  Broker 4 appends “a” from broker 2 at offset 0.
  9   2  t=100011  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:1 4:1  Broker 2 receives broker 3’s fetch from offset 1. The follower is caught up.
 10   2  t=100011  orders-1  L2 e0/0  ISR {2,3,4}     HW 0  LEO 1:0 2:1 3:1 4:1  Broker 2 receives broker 4’s fetch from offset 1. The follower is caught up.
 11   2  t=100011  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:1 3:1 4:1  Broker 2 advances the high watermark from 0 to 1. Every replica in the ISR {2, 3, 4} has reached that offset.
 12   2  t=100013  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:1 3:1 4:1  Record “a” is acknowledged at offset 0.
 13   2  t=100100  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  100 ms pass.
 14   3  t=100100  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “b”.
 15   4  t=100105  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “b” to broker 1 with acks=all.
 16   4  t=100107  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 appends “b” at offset 0 in leader epoch 0.
 17   4  t=100107  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  The produce request for “b” waits for the high watermark to reach 1.
 18   4  t=100107  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 19   4  t=100107  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 20   4  t=100109  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:0 4:0  Broker 2 appends “b” from broker 1 at offset 0.
 21   4  t=100109  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:1 4:0  Broker 3 appends “b” from broker 1 at offset 0.
 22   4  t=100111  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:1 4:0  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 23   4  t=100111  orders-0  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:1 4:0  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 24   4  t=100111  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 25   4  t=100113  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  Record “b” is acknowledged at offset 0.
 26   4  t=100200  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  100 ms pass.
 27   5  t=100200  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “c”.
 28   6  t=100205  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “c” to broker 3 with acks=all.
 29   6  t=100207  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 appends “c” at offset 0 in leader epoch 0.
 30   6  t=100207  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  The produce request for “c” waits for the high watermark to reach 1.
 31   6  t=100207  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 responds to broker 1’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 32   6  t=100207  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:0 2:0 3:1 4:0  Broker 3 responds to broker 4’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 33   6  t=100209  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:0  Broker 1 appends “c” from broker 3 at offset 0.
 34   6  t=100209  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:1  Broker 4 appends “c” from broker 3 at offset 0.
 35   6  t=100211  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:1  Broker 3 receives broker 1’s fetch from offset 1. The follower is caught up.
 36   6  t=100211  orders-2  L3 e0/0  ISR {1,3,4}     HW 0  LEO 1:1 2:0 3:1 4:1  Broker 3 receives broker 4’s fetch from offset 1. The follower is caught up.
 37   6  t=100211  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Broker 3 advances the high watermark from 0 to 1. Every replica in the ISR {1, 3, 4} has reached that offset.
 38   6  t=100213  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Record “c” is acknowledged at offset 0.
 39   6  t=100300  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  100 ms pass.
 40   7  t=100300  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “d”.
 41   8  t=100305  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “d” to broker 4 with acks=all.
 42   8  t=100307  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:0 2:0 3:0 4:1  Broker 4 appends “d” at offset 0 in leader epoch 0.
 43   8  t=100307  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:0 2:0 3:0 4:1  The produce request for “d” waits for the high watermark to reach 1.
 44   8  t=100307  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:0 2:0 3:0 4:1  Broker 4 responds to broker 1’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 45   8  t=100307  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:0 2:0 3:0 4:1  Broker 4 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 46   8  t=100309  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:1 2:0 3:0 4:1  Broker 1 appends “d” from broker 4 at offset 0.
 47   8  t=100309  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:1 2:1 3:0 4:1  Broker 2 appends “d” from broker 4 at offset 0.
 48   8  t=100311  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:1 2:1 3:0 4:1  Broker 4 receives broker 1’s fetch from offset 1. The follower is caught up.
 49   8  t=100311  orders-3  L4 e0/0  ISR {1,2,4}     HW 0  LEO 1:1 2:1 3:0 4:1  Broker 4 receives broker 2’s fetch from offset 1. The follower is caught up.
 50   8  t=100311  orders-3  L4 e0/0  ISR {1,2,4}     HW 1  LEO 1:1 2:1 3:0 4:1  Broker 4 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 4} has reached that offset.
 51   8  t=100313  orders-3  L4 e0/0  ISR {1,2,4}     HW 1  LEO 1:1 2:1 3:0 4:1  Record “d” is acknowledged at offset 0.
 52   8  t=100400  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  100 ms pass.
 53   9  t=100401  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  1 ms passes.
 54  10  t=100401  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:1 3:1 4:1  The producer queues “e”.
 55  11  t=100406  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:1 3:1 4:1  The producer sends “e” to broker 2 with acks=all.
 56  11  t=100408  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:1 4:1  Broker 2 appends “e” at offset 1 in leader epoch 0.
 57  11  t=100408  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:1 4:1  The produce request for “e” waits for the high watermark to reach 2.
 58  11  t=100408  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:1 4:1  Broker 2 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 59  11  t=100408  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:1 4:1  Broker 2 responds to broker 4’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 60  11  t=100410  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:2 4:1  Broker 3 appends “e” from broker 2 at offset 1.
 61  11  t=100410  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:2 4:2  Broker 4 appends “e” from broker 2 at offset 1.
 62  11  t=100412  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:2 4:2  Broker 2 receives broker 3’s fetch from offset 2. The follower is caught up.
 63  11  t=100412  orders-1  L2 e0/0  ISR {2,3,4}     HW 1  LEO 1:0 2:2 3:2 4:2  Broker 2 receives broker 4’s fetch from offset 2. The follower is caught up.
 64  11  t=100412  orders-1  L2 e0/0  ISR {2,3,4}     HW 2  LEO 1:0 2:2 3:2 4:2  Broker 2 advances the high watermark from 1 to 2. Every replica in the ISR {2, 3, 4} has reached that offset.
 65  11  t=100414  orders-1  L2 e0/0  ISR {2,3,4}     HW 2  LEO 1:0 2:2 3:2 4:2  Record “e” is acknowledged at offset 1.
 66  11  t=100613  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
 67  11  t=100613  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
 68  11  t=100713  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Broker 1 raises its high watermark from 0 to 1, following the response from broker 3.
 69  11  t=100713  orders-2  L3 e0/0  ISR {1,3,4}     HW 1  LEO 1:1 2:0 3:1 4:1  Broker 4 raises its high watermark from 0 to 1, following the response from broker 3.
 70  11  t=100813  orders-3  L4 e0/0  ISR {1,2,4}     HW 1  LEO 1:1 2:1 3:0 4:1  Broker 1 raises its high watermark from 0 to 1, following the response from broker 4.
 71  11  t=100813  orders-3  L4 e0/0  ISR {1,2,4}     HW 1  LEO 1:1 2:1 3:0 4:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 4.
 72  11  t=100914  orders-1  L2 e0/0  ISR {2,3,4}     HW 2  LEO 1:0 2:2 3:2 4:2  Broker 3 raises its high watermark from 1 to 2, following the response from broker 2.
 73  11  t=100914  orders-1  L2 e0/0  ISR {2,3,4}     HW 2  LEO 1:0 2:2 3:2 4:2  Broker 4 raises its high watermark from 1 to 2, following the response from broker 2.
 74  11  t=101001  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  600 ms pass.
 75  12  t=101001  audit-1  L2 e0/0  ISR {2,4}       HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “f”.
 76  13  t=101006  audit-1  L2 e0/0  ISR {2,4}       HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “f” to broker 2 with acks=all.
 77  13  t=101008  audit-1  L2 e0/0  ISR {2,4}       HW 0  LEO 1:0 2:1 3:0 4:0  Broker 2 appends “f” at offset 0 in leader epoch 0.
 78  13  t=101008  audit-1  L2 e0/0  ISR {2,4}       HW 0  LEO 1:0 2:1 3:0 4:0  The produce request for “f” waits for the high watermark to reach 1.
 79  13  t=101008  audit-1  L2 e0/0  ISR {2,4}       HW 0  LEO 1:0 2:1 3:0 4:0  Broker 2 responds to broker 4’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 80  13  t=101010  audit-1  L2 e0/0  ISR {2,4}       HW 0  LEO 1:0 2:1 3:0 4:1  Broker 4 appends “f” from broker 2 at offset 0.
 81  13  t=101012  audit-1  L2 e0/0  ISR {2,4}       HW 0  LEO 1:0 2:1 3:0 4:1  Broker 2 receives broker 4’s fetch from offset 1. The follower is caught up.
 82  13  t=101012  audit-1  L2 e0/0  ISR {2,4}       HW 1  LEO 1:0 2:1 3:0 4:1  Broker 2 advances the high watermark from 0 to 1. Every replica in the ISR {2, 4} has reached that offset.
 83  13  t=101014  audit-1  L2 e0/0  ISR {2,4}       HW 1  LEO 1:0 2:1 3:0 4:1  Record “f” is acknowledged at offset 0.
 84  13  t=101101  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  100 ms pass.
 85  14  t=101101  audit-0  L1 e0/0  ISR {1,3}       HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “g”.
 86  15  t=101106  audit-0  L1 e0/0  ISR {1,3}       HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “g” to broker 1 with acks=all.
 87  15  t=101108  audit-0  L1 e0/0  ISR {1,3}       HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 appends “g” at offset 0 in leader epoch 0.
 88  15  t=101108  audit-0  L1 e0/0  ISR {1,3}       HW 0  LEO 1:1 2:0 3:0 4:0  The produce request for “g” waits for the high watermark to reach 1.
 89  15  t=101108  audit-0  L1 e0/0  ISR {1,3}       HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 90  15  t=101110  audit-0  L1 e0/0  ISR {1,3}       HW 0  LEO 1:1 2:0 3:1 4:0  Broker 3 appends “g” from broker 1 at offset 0.
 91  15  t=101112  audit-0  L1 e0/0  ISR {1,3}       HW 0  LEO 1:1 2:0 3:1 4:0  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 92  15  t=101112  audit-0  L1 e0/0  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 3} has reached that offset.
 93  15  t=101114  audit-0  L1 e0/0  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  Record “g” is acknowledged at offset 0.
 94  15  t=101514  audit-1  L2 e0/0  ISR {2,4}       HW 1  LEO 1:0 2:1 3:0 4:1  Broker 4 raises its high watermark from 0 to 1, following the response from broker 2.
 95  15  t=101614  audit-0  L1 e0/0  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:0  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
 96  15  t=101701  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  600 ms pass.
 97  16  t=101701  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  Broker 4 requests a controlled shutdown.
 98  17  t=101703  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  The controller marks broker 4 as shutting down. It can no longer become leader or join the ISR.
 99  17  t=101703  orders-1  L2 e0/1  ISR {2,3}       HW 2  LEO 1:0 2:2 3:2 4:2  The controller lets broker 4 shut down. The ISR is now {2, 3}.
100  17  t=101703  orders-2  L3 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:1  The controller lets broker 4 shut down. The ISR is now {1, 3}.
101  17  t=101703  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  Broker 1, the first active ISR member, becomes the leader in epoch 1. The controller lets broker 4 shut down. The ISR is now {1, 2}.
102  17  t=101703  audit-1  L2 e0/1  ISR {2}         HW 1  LEO 1:0 2:1 3:0 4:1  The controller lets broker 4 shut down. The ISR is now {2}.
103  17  t=101736  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  Broker 1 becomes the leader in epoch 1. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
104  17  t=101740  orders-1  L2 e0/1  ISR {2,3}       HW 2  LEO 1:0 2:2 3:2 4:2  Broker 2 now uses the ISR {2, 3} instead of {2, 3, 4}. A metadata update confirms it, with partition epoch 1.
105  17  t=101740  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  Broker 2 starts following broker 1 in leader epoch 1.
106  17  t=101740  audit-1  L2 e0/1  ISR {2}         HW 1  LEO 1:0 2:1 3:0 4:1  Broker 2 now uses the ISR {2} instead of {2, 4}. A metadata update confirms it, with partition epoch 1.
107  17  t=101745  orders-2  L3 e0/1  ISR {1,3}       HW 1  LEO 1:1 2:0 3:1 4:1  Broker 3 now uses the ISR {1, 3} instead of {1, 3, 4}. A metadata update confirms it, with partition epoch 1.
108  17  t=101751  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  Broker 4 learns that broker 1 is the leader in epoch 1, but does not fetch. It steps down as leader.
109  17  t=101751  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  Broker 4 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
110  17  t=101751  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  Broker 4 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
111  17  t=102127  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 1. The follower is caught up.
112  17  t=103785  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  The controller fences broker 4, which leads no partitions and can now shut down.
113  17  t=103815  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  Broker 4 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
114  17  t=103819  orders-3  L1 e1/1  ISR {1,2}       HW 1  LEO 1:1 2:1 3:0 4:1  The producer learns from broker 3 that broker 1 is the leader.
115  17  t=104701  orders-0  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  3 s pass.
`;
