import type { Attempts } from '../attempts';
import { produce, restart, RIGHT, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['start 2', 'produce x'],
    ['start 3', 'produce x'],
  ],
  wrong: [
    ['produce x acks=1'],
    ['start 2'],
    ['start 2', 'crash 2', 'alterConfig min.insync.replicas 1', 'produce x'],
    ['alterConfig min.insync.replicas 1', 'produce x'],
  ],
  neutral: 'produce x acks=1',
  setback: 'crash 1',
};

export const clicks: Clicks = [
  [restart(2), produce('all')],
  [
    [produce('all')],
    'min.insync.replicas is 2, so acks=all writes are rejected.',
    'Restart broker 2.',
  ],
  [[restart(3)], RIGHT, 'Produce a record with acks=all.'],
];

export const tryRule: Rule = (down, minimum) =>
  3 - down < +minimum ? ['Rejected', 0] : [down === 2 ? 'Only one copy' : 'Acknowledged', 3 - down];

export const golden = `
  0   0  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 3 is paused. Incoming messages queue up until it resumes.
  2   2  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  A producer sends “a” to broker 1 with acks=1.
  3   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “a” at offset 0 in leader epoch 0.
  4   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  5   3  t=100002  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  6   3  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 acknowledges “a” at offset 0. With acks=1, it does not wait for the followers.
  7   3  t=100004  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “a” from broker 1 at offset 0.
  8   3  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
  9   3  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  6 ms pass.
 10   4  t=100006  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  A producer sends “b” to broker 1 with acks=all.
 11   5  t=100008  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:1 3:0  Broker 1 appends “b” at offset 1 in leader epoch 0.
 12   5  t=100008  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:1 3:0  The produce request for “b” waits for the high watermark to reach 2.
 13   5  t=100008  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:1 3:0  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 0.
 14   5  t=100010  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  Broker 2 appends “b” from broker 1 at offset 1.
 15   5  t=100012  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 16   5  t=100015  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  9 ms pass.
 17   6  t=100015  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:0  Broker 3 resumes, unaware of anything that happened during the pause.
 18   7  t=100015  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:1  Broker 3 appends “a” from broker 1 at offset 0.
 19   7  t=100017  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 0.
 20   7  t=100017  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:2 2:2 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is behind and was last caught up 69 ms ago.
 21   7  t=100017  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 22   7  t=100019  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 3 appends “b” from broker 1 at offset 1.
 23   7  t=100021  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 24   7  t=100021  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 2, 3} has reached that offset.
 25   7  t=100023  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 acknowledges “b” at offset 1. The high watermark has reached 2.
 26   7  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  9 ms pass.
 27   8  t=100024  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 3 requests a controlled shutdown.
 28   9  t=100026  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  The controller lets broker 3 shut down. The ISR is now {1, 2}.
 29   9  t=100026  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  The controller fences broker 3. A fenced broker cannot become leader or join the ISR.
 30   9  t=100056  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  Broker 3 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 31   9  t=100059  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 32   9  t=100084  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  60 ms pass.
 33  10  t=100084  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  A producer sends “c” to broker 1 with acks=all.
 34  11  t=100086  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  Broker 1 appends “c” at offset 2 in leader epoch 0.
 35  11  t=100086  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  The produce request for “c” waits for the high watermark to reach 3.
 36  11  t=100086  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 2’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 37  11  t=100086  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 3’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 38  11  t=100088  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:3 3:2  Broker 2 appends “c” from broker 1 at offset 2.
 39  11  t=100090  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:3 3:2  Broker 1 receives broker 2’s fetch from offset 3. The follower is caught up.
 40  11  t=100090  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 1 advances the high watermark from 2 to 3. Every replica in the ISR {1, 2} has reached that offset.
 41  11  t=100092  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 1 acknowledges “c” at offset 2. The high watermark has reached 3.
 42  11  t=100093  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  9 ms pass.
 43  12  t=100093  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 2 requests a controlled shutdown.
 44  13  t=100095  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  The controller lets broker 2 shut down. The ISR is {1} and the ELR is {2}.
 45  13  t=100095  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  The controller fences broker 2. A fenced broker cannot become leader or join the ISR.
 46  13  t=100125  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  Broker 2 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 47  13  t=100128  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  Broker 1 now uses the ISR {1} instead of {1, 2}. A metadata update confirms it, with partition epoch 2.
 48  13  t=100153  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  60 ms pass.
 49  14  t=100153  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  A producer sends “d” to broker 1 with acks=all.
 50  15  t=100157  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  Broker 1 rejects “d” without appending it. The ISR size is 1, and min.insync.replicas is 2.
 51  15  t=100157  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  4 ms pass.
 52  16  t=100157  L1 e0/2  ISR {1}       HW 3  LEO 1:3 2:3 3:2  A producer sends “e” to broker 1 with acks=1.
 53  17  t=100159  L1 e0/2  ISR {1}       HW 3  LEO 1:4 2:3 3:2  Broker 1 appends “e” at offset 3 in leader epoch 0.
 54  17  t=100159  L1 e0/2  ISR {1}       HW 3  LEO 1:4 2:3 3:2  Broker 1 responds to broker 2’s fetch from offset 3 with 1 record. The response carries high watermark 3.
 55  17  t=100161  L1 e0/2  ISR {1}       HW 3  LEO 1:4 2:3 3:2  Broker 1 acknowledges “e” at offset 3. With acks=1, it does not wait for the followers.
 56  17  t=100161  L1 e0/2  ISR {1}       HW 3  LEO 1:4 2:3 3:2  4 ms pass.
 57  18  t=100161  L1 e0/2  ISR {1}       HW 3  LEO 1:4 2:3 3:2  The Fetch request from a client to broker 1 is in flight.
 58  19  t=100165  L1 e0/2  ISR {1}       HW 3  LEO 1:4 2:3 3:2  A consumer reads “a”, “b”, “c” from broker 1. The high watermark is 3.
 59  19  t=100165  L1 e0/2  ISR {1}       HW 3  LEO 1:4 2:3 3:2  4 ms pass.
`;
