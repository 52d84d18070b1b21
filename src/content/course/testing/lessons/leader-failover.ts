import type { Attempts } from '../attempts';
import { crash, electPreferred, RIGHT, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['crash 1', 'crash 2'],
    ['shutdown 2', 'shutdown 1'],
  ],
  wrong: [['crash 1']],
  neutral: 'produce x',
  setback: 'crash 3',
};

export const clicks: Clicks = [
  [crash(1), crash(2)],
  [[crash(1)], RIGHT, 'Crash or shut down broker 2.'],
  [[electPreferred], 'broker 1 leads and is healthy'],
];

export const tryRule: Rule = (ms, session) =>
  ms <= +session ? ['Stays the leader', ms] : ['Replaced', +session, +session + 1_000];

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
 15   3  t=100600  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 1 crashes.
 16   3  t=100600  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 2’s fetch from broker 1 gets no response. The follower schedules a retry in 1 s.
 17   3  t=100600  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  Broker 3’s fetch from broker 1 gets no response. The follower schedules a retry in 1 s.
 18   4  t=106600  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  6 s pass.
 19   5  t=106601  L1 e0/0  ISR {1,2,3}   HW 0  LEO 1:1 2:1 3:1  1 ms passes.
 20   6  t=109525  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2, the first active ISR member, becomes the leader in epoch 1. The controller fences broker 1. The ISR is now {2, 3}.
 21   6  t=109525  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  The controller fences broker 1. A fenced broker cannot become leader or join the ISR.
 22   6  t=109525  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  2.9 s pass.
 23   7  t=109562  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 becomes the leader in epoch 1. The epoch starts at offset 1, and the broker keeps its log and its high watermark of 1.
 24   7  t=109567  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 3 starts following broker 2 in leader epoch 1.
 25   7  t=109569  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  Broker 2 receives broker 3’s first fetch in this leader epoch, from offset 1. The follower is caught up.
 26   7  t=109575  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  50 ms pass.
 27   8  t=109575  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:1 3:1  A producer sends “b” to broker 2 with acks=all.
 28   9  t=109577  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:2 3:1  Broker 2 appends “b” at offset 1 in leader epoch 1.
 29   9  t=109577  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:2 3:1  The produce request for “b” waits for the high watermark to reach 2.
 30   9  t=109577  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:2 3:1  Broker 2 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 31   9  t=109579  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:2 3:2  Broker 3 appends “b” from broker 2 at offset 1.
 32   9  t=109581  L2 e1/1  ISR {2,3}     HW 1  LEO 1:1 2:2 3:2  Broker 2 receives broker 3’s fetch from offset 2. The follower is caught up.
 33   9  t=109581  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 2 advances the high watermark from 1 to 2. Every replica in the ISR {2, 3} has reached that offset.
 34   9  t=109583  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 2 acknowledges “b” at offset 1. The high watermark has reached 2.
 35   9  t=110083  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 3 raises its high watermark from 1 to 2, following the response from broker 2.
 36   9  t=110175  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  600 ms pass.
 37  10  t=110175  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 1 starts. It has yet to register with the controller.
 38  11  t=113177  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  The controller registers broker 1 with broker epoch 6. The broker stays fenced until it is ready.
 39  11  t=113212  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 1 starts following broker 2 in leader epoch 1.
 40  11  t=113214  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 2 responds to broker 1’s fetch from offset 1 with 1 record. The response carries high watermark 2.
 41  11  t=113214  L2 e1/1  ISR {2,3}     HW 2  LEO 1:1 2:2 3:2  Broker 2 receives broker 1’s first fetch in this leader epoch, from offset 1. The follower has not caught up yet.
 42  11  t=113216  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  Broker 1 appends “b” from broker 2 at offset 1.
 43  11  t=113218  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  Broker 2 receives broker 1’s fetch from offset 2. The follower is caught up.
 44  11  t=113509  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  The controller unfences broker 1. It can become leader and join the ISR again.
 45  11  t=113722  L2 e1/1  ISR {2,3}     HW 2  LEO 1:2 2:2 3:2  Broker 2 asks the controller to add broker 1 to the ISR. The follower’s LEO (2) has reached the high watermark (2) and the start of the leader epoch (1).
 46  11  t=113724  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The controller adds broker 1 to the ISR, as broker 2 requested. The ISR is now {1, 2, 3}. The partition epoch is now 2.
 47  11  t=113754  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 2 now uses the ISR {1, 2, 3} instead of {2, 3}. The controller’s response confirms it, with partition epoch 2.
 48  11  t=113775  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  3.6 s pass.
 49  12  t=113775  L2 e1/2  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The ElectLeaders request from a client to the controller is in flight.
 50  13  t=113777  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 becomes the leader in epoch 2. The controller runs a preferred leader election.
 51  13  t=113807  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  The controller reports that the preferred leader election succeeded.
 52  13  t=113810  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 becomes the leader in epoch 2. The epoch starts at offset 2, and the broker keeps its log and its high watermark of 2.
 53  13  t=113814  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 2 starts following broker 1 in leader epoch 2. It steps down as leader.
 54  13  t=113814  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 2 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 55  13  t=113814  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 2 rejects broker 1’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 56  13  t=113816  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 3’s fetch from broker 2 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 57  13  t=113816  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 receives broker 2’s first fetch in this leader epoch, from offset 2. The follower is caught up.
 58  13  t=113819  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 3 starts following broker 1 in leader epoch 2.
 59  13  t=113821  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  Broker 1 receives broker 3’s first fetch in this leader epoch, from offset 2. The follower is caught up.
 60  13  t=113835  L1 e2/3  ISR {1,2,3}   HW 2  LEO 1:2 2:2 3:2  60 ms pass.
`;
