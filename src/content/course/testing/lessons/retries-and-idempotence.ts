import type { Attempts } from '../attempts';
import { crash, isolate, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [['crash 1'], ['shutdown 1']],
  wrong: [['crash 2'], ['pause 3', 'crash 1']],
  setback: 'crash 2',
};

export const clicks: Clicks = [
  [crash(1)],
  [[crash(2)], 'another broker responded to the retry'],
  [
    [isolate(1)],
    'has missed the goal',
    'this time crash or shut down the leader with your first action',
  ],
];

export const tryRule: Rule = (ms, isIdempotent) => {
  if (ms <= 2_000) return ['No retry', 1];
  return isIdempotent === 'true'
    ? ['Retried, stored once', 1]
    : ['Duplicated', Math.ceil(ms / 2_000)];
};

export const golden = `
  0   0  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  Broker 3 is paused. Incoming messages queue up until it resumes.
  2   2  t=100000  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer queues “a”.
  3   3  t=100005  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:0 2:0 3:0  The producer sends “a” to broker 1 with acks=all.
  4   3  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 appends “a” at offset 0 in leader epoch 0.
  5   3  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  The produce request for “a” waits for the high watermark to reach 1.
  6   3  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  7   3  t=100007  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:0 3:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
  8   3  t=100009  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 2 appends “a” from broker 1 at offset 0.
  9   3  t=100011  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 10   3  t=102005  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Sending “a” fails with REQUEST_TIMED_OUT. The producer backs off for 100 ms and retries, without telling the application.
 11   3  t=102020  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  2 s pass.
 12   4  t=102020  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:0  Broker 3 resumes, unaware of anything that happened during the pause.
 13   5  t=102020  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 3 appends “a” from broker 1 at offset 0.
 14   5  t=102022  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 15   5  t=102022  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 16   5  t=102025  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  Broker 2 raises its high watermark from 0 to 1, following the response from broker 1.
 17   5  t=102029  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  9 ms pass.
 18   6  t=102105  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:1 2:1 3:1  The producer resends “a” to broker 1 (retry 1). The record from an earlier attempt is already in the leader’s log.
 19   6  t=102107  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 appends “a” at offset 1 in leader epoch 0.
 20   6  t=102107  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  The produce request for “a” waits for the high watermark to reach 2.
 21   6  t=102107  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 22   6  t=102107  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 23   6  t=102107  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:1  The leader’s log now has 2 copies of “a”, which the application sent once.
 24   6  t=102109  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:1 3:2  Broker 3 appends “a” from broker 1 at offset 1.
 25   6  t=102109  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 2 appends “a” from broker 1 at offset 1.
 26   6  t=102111  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 27   6  t=102111  L1 e0/0  ISR {1,2,3}   HW 1  LEO 1:2 2:2 3:2  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 28   6  t=102111  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 2, 3} has reached that offset.
 29   6  t=102113  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Record “a” is acknowledged at offset 1.
 30   6  t=102149  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  120 ms pass.
 31   7  t=102149  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The producer now runs with request.timeout.ms=2000, enable.idempotence=true.
 32   8  t=102149  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 3 is paused. Incoming messages queue up until it resumes.
 33   9  t=102149  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The producer queues “b”.
 34  10  t=102154  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The producer sends “b” to broker 1 with acks=all.
 35  10  t=102156  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  Broker 1 appends “b” at offset 2 in leader epoch 0.
 36  10  t=102156  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  The produce request for “b” waits for the high watermark to reach 3.
 37  10  t=102156  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 2’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 38  10  t=102156  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:2 3:2  Broker 1 responds to broker 3’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 39  10  t=102158  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  Broker 2 appends “b” from broker 1 at offset 2.
 40  10  t=102160  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  Broker 1 receives broker 2’s fetch from offset 3. The follower is caught up.
 41  10  t=102179  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  30 ms pass.
 42  11  t=104154  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  Sending “b” fails with REQUEST_TIMED_OUT. The producer backs off for 100 ms and retries, without telling the application.
 43  11  t=104169  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  2 s pass.
 44  12  t=104169  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:2  Broker 3 resumes, unaware of anything that happened during the pause.
 45  13  t=104169  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:3  Broker 3 appends “b” from broker 1 at offset 2.
 46  13  t=104171  L1 e0/0  ISR {1,2,3}   HW 2  LEO 1:3 2:3 3:3  Broker 1 receives broker 3’s fetch from offset 3. The follower is caught up.
 47  13  t=104171  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  Broker 1 advances the high watermark from 2 to 3. Every replica in the ISR {1, 2, 3} has reached that offset.
 48  13  t=104174  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  Broker 2 raises its high watermark from 2 to 3, following the response from broker 1.
 49  13  t=104178  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  9 ms pass.
 50  14  t=104254  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  The producer resends “b” to broker 1 (retry 1). The record from an earlier attempt is already in the leader’s log.
 51  14  t=104258  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  Record “b” is acknowledged at its original offset 2. The leader recognized the retry and wrote no second copy.
 52  14  t=104298  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  120 ms pass.
 53  15  t=104298  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  The producer queues “c”.
 54  16  t=104303  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:3 2:3 3:3  The producer sends “c” to broker 1 with acks=all.
 55  16  t=104305  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  Broker 1 appends “c” at offset 3 in leader epoch 0.
 56  16  t=104305  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  The produce request for “c” waits for the high watermark to reach 4.
 57  16  t=104305  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  Broker 1 responds to broker 3’s fetch from offset 3 with 1 record. The response carries high watermark 3.
 58  16  t=104305  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:3  Broker 1 responds to broker 2’s fetch from offset 3 with 1 record. The response carries high watermark 3.
 59  16  t=104307  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:3 3:4  Broker 3 appends “c” from broker 1 at offset 3.
 60  16  t=104307  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:4 3:4  Broker 2 appends “c” from broker 1 at offset 3.
 61  16  t=104309  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:4 3:4  Broker 1 receives broker 2’s fetch from offset 4. The follower is caught up.
 62  16  t=104309  L1 e0/0  ISR {1,2,3}   HW 3  LEO 1:4 2:4 3:4  Broker 1 receives broker 3’s fetch from offset 4. The follower is caught up.
 63  16  t=104309  L1 e0/0  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  Broker 1 advances the high watermark from 3 to 4. Every replica in the ISR {1, 2, 3} has reached that offset.
 64  16  t=104311  L1 e0/0  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  Record “c” is acknowledged at offset 3.
 65  16  t=104318  L1 e0/0  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  20 ms pass.
 66  17  t=104318  L1 e0/0  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  The consumer starts polling.
 67  18  t=104326  L1 e0/0  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  The consumer resets its position to the log start offset, 0.
 68  18  t=104330  L1 e0/0  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  The consumer reads “a”, “a”, “b”, “c” from broker 1.
 69  18  t=104348  L1 e0/0  ISR {1,2,3}   HW 4  LEO 1:4 2:4 3:4  30 ms pass.
`;
