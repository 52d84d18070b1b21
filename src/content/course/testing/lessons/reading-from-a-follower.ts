import type { Attempts } from '../attempts';
import { crash, isolate, on, pause, RIGHT, sendRecord, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['disconnect 3 holds=true', 'crash 3'],
    ['disconnect 3 controller holds=true', 'crash 3'],
    ['disconnect 3 1 holds=true', 'produce x', 'shutdown 3'],
  ],
  wrong: [
    ['disconnect 3 1 holds=true', 'produce x'],
    ['crash 3'],
    ['pause 3', 'produce x'],
    ['disconnect 3 client holds=true', 'disconnect 3 1 holds=true', 'produce x'],
  ],
  neutral: 'produce x',
  setback: 'pause 3',
};

export const clicks: Clicks = [
  [isolate(3), crash(3)],
  [[on(3, /^Disconnect from/, 'Broker 1'), sendRecord], RIGHT, 'Crash broker 3'],
  [[pause(3)], 'the consumer does not read from broker 3'],
];

export const tryRule: Rule = (ms, zone) =>
  zone === 'c'
    ? [ms > 1_000 ? 'Still waiting after 1 s' : 'Read within 1 s', ms, ms + 10]
    : ['Waits only for the commit', 1, 10];

export const golden = `
  0   0  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “a”.
  2   2  t=100005  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “a” to broker 1 with acks=all.
  3   2  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “a” at offset 0 in leader epoch 0.
  4   2  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “a” waits for the high watermark to reach 1.
  5   2  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  6   2  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  7   2  t=100009  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “a” from broker 1 at offset 0.
  8   2  t=100009  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 3 appends “a” from broker 1 at offset 0.
  9   2  t=100011  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 10   2  t=100011  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 11   2  t=100011  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 12   2  t=100013  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Record “a” is acknowledged at offset 0.
 13   2  t=100016  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The consumer reads “a” from broker 1.
 14   2  t=100513  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
 15   2  t=100513  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 3 raises its high watermark from 0 to 1, following the response from broker 1.
 16   2  t=101000  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  1 s passes.
 17   3  t=101000  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The consumer now runs with auto.offset.reset=earliest, client.rack=c.
 18   4  t=101028  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The leader sends the consumer to broker 3, a follower in its zone.
 19   4  t=102000  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  1 s passes.
 20   5  t=102000  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The producer queues “b”.
 21   6  t=102005  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The producer sends “b” to broker 1 with acks=all.
 22   6  t=102007  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 appends “b” at offset 1 in leader epoch 0.
 23   6  t=102007  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  The produce request for “b” waits for the high watermark to reach 2.
 24   6  t=102007  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 25   6  t=102007  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 26   6  t=102009  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:1  Broker 2 appends “b” from broker 1 at offset 1.
 27   6  t=102009  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 3 appends “b” from broker 1 at offset 1.
 28   6  t=102011  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 29   6  t=102011  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 30   6  t=102011  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 2, 3} has reached that offset.
 31   6  t=102013  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Record “b” is acknowledged at offset 1.
 32   6  t=102100  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  100 ms pass.
 33   7  t=102513  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 2 raises its high watermark from 1 to 2, following the response from broker 1.
 34   7  t=102513  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 3 raises its high watermark from 1 to 2, following the response from broker 1.
 35   7  t=102515  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The consumer reads “b” from broker 3.
 36   7  t=103000  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  900 ms pass.
 37   8  t=103000  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 3 requests a controlled shutdown.
 38   9  t=103002  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  The controller lets broker 3 shut down. The ISR is now {1, 2}.
 39   9  t=103002  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  The controller fences broker 3. A fenced broker cannot become leader or join the ISR.
 40   9  t=103032  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  Broker 3 shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.
 41   9  t=103032  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  Broker 3 does not respond, so the consumer returns to the leader.
 42   9  t=103035  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  Broker 1 now uses the ISR {1, 2} instead of {1, 2, 3}. A metadata update confirms it, with partition epoch 1.
 43   9  t=103040  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  40 ms pass.
 44  10  t=103040  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  The producer queues “c”.
 45  11  t=103045  L1 e0/1  ISR {1,2}     HW 2  LEO 1:2 2:2 3:2  The producer sends “c” to broker 1 with acks=all.
 46  11  t=103047  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  Broker 1 appends “c” at offset 2 in leader epoch 0.
 47  11  t=103047  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  The produce request for “c” waits for the high watermark to reach 3.
 48  11  t=103047  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 2’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 49  11  t=103047  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 3’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 50  11  t=103049  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:3 3:2  Broker 2 appends “c” from broker 1 at offset 2.
 51  11  t=103051  L1 e0/1  ISR {1,2}     HW 2  LEO 1:3 2:3 3:2  Broker 1 receives broker 2’s fetch from offset 3. The follower is caught up.
 52  11  t=103051  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 1 advances the high watermark from 2 to 3. Every replica in the ISR {1, 2} has reached that offset.
 53  11  t=103053  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Record “c” is acknowledged at offset 2.
 54  11  t=103140  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  The consumer reads “c” from broker 1.
 55  11  t=103553  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 2 raises its high watermark from 2 to 3, following the response from broker 1.
 56  11  t=113040  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  10 s pass.
 57  12  t=113040  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 3 starts. It has yet to register with the controller.
 58  13  t=116042  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  The controller registers broker 3 with broker epoch 6. The broker stays fenced until it is ready.
 59  13  t=116086  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 3 starts following broker 1 in leader epoch 0.
 60  13  t=116088  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:2  Broker 1 responds to broker 3’s fetch from offset 2 with 1 record. The response carries high watermark 3.
 61  13  t=116090  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  Broker 3 appends “c” from broker 1 at offset 2.
 62  13  t=116092  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  Broker 1 receives broker 3’s fetch from offset 3. The follower is caught up.
 63  13  t=116374  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  The controller unfences broker 3. It can become leader and join the ISR again.
 64  13  t=116596  L1 e0/1  ISR {1,2}     HW 3  LEO 1:3 2:3 3:3  Broker 1 asks the controller to add broker 3 to the ISR. The follower’s LEO (3) has reached the high watermark (3) and the start of the leader epoch (0).
 65  13  t=116598  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  The controller adds broker 3 to the ISR, as broker 1 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 66  13  t=116628  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  Broker 1 now uses the ISR {1, 2, 3} instead of {1, 2}. The controller’s response confirms it, with partition epoch 2.
 67  13  t=116852  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  The leader sends the consumer to broker 3, a follower in its zone.
 68  13  t=119040  L1 e0/2  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  6 s pass.
`;
