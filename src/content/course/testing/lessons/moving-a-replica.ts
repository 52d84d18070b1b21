import type { Attempts } from '../attempts';
import { RIGHT, shutDown, type Action, type Clicks } from '../clicks';
import type { Rule } from '../try-rule';

export const attempts: Attempts = {
  right: [
    ['reassign 1 3 4 throttle=500000', 'verifyReassignment'],
    ['reassign 4 3 1 throttle=1', 'verifyReassignment'],
  ],
  detours: [
    [
      'crash 3',
      'reassign 1 3 4 throttle=500000',
      'verifyReassignment',
      'start 3',
      'verifyReassignment',
    ],
  ],
  wrong: [
    ['reassign 1 3 4 throttle=500000'],
    ['reassign 1 3 4', 'verifyReassignment'],
    ['reassign 1 2 3 4 throttle=500000', 'verifyReassignment'],
    ['crash 3', 'reassign 1 3 4 throttle=500000', 'verifyReassignment'],
  ],
  neutral: 'produce x',
  setback: 'reassign 1 3 4',
};

/** From broker 2 to broker 3. */
const moveReplica = (throttle: string): Action => ({
  menu: ['controller', /^Reassign/],
  checkboxes: ['Broker 2', 'Broker 3'],
  fields: throttle === '' ? [] : [[/^Throttle/, throttle]],
});

export const clicks: Clicks = [
  [moveReplica('1'), ['controller', /^Remove the throttle/]],
  [[moveReplica('')], 'the replicas were moved without a throttle'],
  [[moveReplica('1')], RIGHT, 'Remove it in the controller’s menu'],
  [[shutDown(2)], 'replica list is', 'Reassign the partition to 1, 3, 4'],
];

// Six records of 1 MB, of which the first is not throttled. Two in-sync followers take 500 kB/s of the throttle.
export const tryRule: Rule = (rate, interval) => {
  const idleMs = 5_000_000_000 / rate;
  if (interval === '0') return ['Finishes', idleMs, idleMs + 1_100];
  return rate <= 600_000
    ? ['Unfinished after 1 min', Infinity]
    : ['Finishes', idleMs + 1_100, 60_000];
};

export const golden = `
  0   0  t=100000  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  Broker 1 is the leader in epoch 0. All 3 replicas are empty and in the ISR.
  1   1  t=100000  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “a”.
  2   2  t=100000  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “b” behind 1 unfinished record.
  3   3  t=100000  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer queues “c” behind 2 unfinished records.
  4   4  t=100005  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “a” to broker 1 with acks=all.
  5   4  t=100005  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “b” to broker 1 with acks=all.
  6   4  t=100005  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:0 2:0 3:0 4:0  The producer sends “c” to broker 1 with acks=all.
  7   4  t=100007  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 appends “a” at offset 0 in leader epoch 0.
  8   4  t=100007  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  The produce request for “a” waits for the high watermark to reach 1.
  9   4  t=100007  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 responds to broker 2’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 10   4  t=100007  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:0 3:0 4:0  Broker 1 responds to broker 3’s fetch from offset 0 with 1 record. The response carries high watermark 0.
 11   4  t=100009  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:0 4:0  Broker 2 appends “a” from broker 1 at offset 0.
 12   4  t=100009  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:1 4:0  Broker 3 appends “a” from broker 1 at offset 0.
 13   4  t=100011  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:1 4:0  Broker 1 receives broker 2’s fetch from offset 1. The follower is caught up.
 14   4  t=100011  L1 e0/0  ISR {1,2,3}     HW 0  LEO 1:1 2:1 3:1 4:0  Broker 1 receives broker 3’s fetch from offset 1. The follower is caught up.
 15   4  t=100011  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:1 2:1 3:1 4:0  Broker 1 advances the high watermark from 0 to 1. Every replica in the ISR {1, 2, 3} has reached that offset.
 16   4  t=100011  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:1 3:1 4:0  Broker 1 appends “b” at offset 1 in leader epoch 0.
 17   4  t=100011  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:1 3:1 4:0  The produce request for “b” waits for the high watermark to reach 2.
 18   4  t=100011  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:1 3:1 4:0  Broker 1 responds to broker 2’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 19   4  t=100011  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:1 3:1 4:0  Broker 1 responds to broker 3’s fetch from offset 1 with 1 record. The response carries high watermark 1.
 20   4  t=100013  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:1 3:1 4:0  Record “a” is acknowledged at offset 0.
 21   4  t=100013  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:2 3:1 4:0  Broker 2 appends “b” from broker 1 at offset 1.
 22   4  t=100013  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:2 3:2 4:0  Broker 3 appends “b” from broker 1 at offset 1.
 23   4  t=100015  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:2 3:2 4:0  Broker 1 receives broker 2’s fetch from offset 2. The follower is caught up.
 24   4  t=100015  L1 e0/0  ISR {1,2,3}     HW 1  LEO 1:2 2:2 3:2 4:0  Broker 1 receives broker 3’s fetch from offset 2. The follower is caught up.
 25   4  t=100015  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:2 2:2 3:2 4:0  Broker 1 advances the high watermark from 1 to 2. Every replica in the ISR {1, 2, 3} has reached that offset.
 26   4  t=100015  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:2 3:2 4:0  Broker 1 appends “c” at offset 2 in leader epoch 0.
 27   4  t=100015  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:2 3:2 4:0  The produce request for “c” waits for the high watermark to reach 3.
 28   4  t=100015  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:2 3:2 4:0  Broker 1 responds to broker 2’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 29   4  t=100015  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:2 3:2 4:0  Broker 1 responds to broker 3’s fetch from offset 2 with 1 record. The response carries high watermark 2.
 30   4  t=100017  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:2 3:2 4:0  Record “b” is acknowledged at offset 1.
 31   4  t=100017  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:3 3:2 4:0  Broker 2 appends “c” from broker 1 at offset 2.
 32   4  t=100017  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:3 3:3 4:0  Broker 3 appends “c” from broker 1 at offset 2.
 33   4  t=100019  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:3 3:3 4:0  Broker 1 receives broker 2’s fetch from offset 3. The follower is caught up.
 34   4  t=100019  L1 e0/0  ISR {1,2,3}     HW 2  LEO 1:3 2:3 3:3 4:0  Broker 1 receives broker 3’s fetch from offset 3. The follower is caught up.
 35   4  t=100019  L1 e0/0  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Broker 1 advances the high watermark from 2 to 3. Every replica in the ISR {1, 2, 3} has reached that offset.
 36   4  t=100021  L1 e0/0  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Record “c” is acknowledged at offset 2.
 37   4  t=100521  L1 e0/0  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Broker 2 raises its high watermark from 2 to 3, following the response from broker 1.
 38   4  t=100521  L1 e0/0  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Broker 3 raises its high watermark from 2 to 3, following the response from broker 1.
 39   4  t=101000  L1 e0/0  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  1 s passes.
 40   5  t=101000  L1 e0/0  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  The AlterPartitionReassignments request from a client to the controller is in flight.
 41   6  t=101002  L1 e0/0  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Copying to replicas outside the ISR is throttled to 250 kB/s.
 42   6  t=101002  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  The controller starts a reassignment to [1, 2, 4]. The reassignment waits for broker 4 to join the ISR.
 43   6  t=101032  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  The controller has accepted the reassignment to [1, 2, 4].
 44   6  t=101050  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Broker 4 starts following broker 1 in leader epoch 0.
 45   6  t=101052  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Broker 1 responds to broker 4’s fetch from offset 0 with 1 record. The response carries high watermark 3.
 46   6  t=101052  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:0  Broker 1 receives broker 4’s first fetch in this leader epoch, from offset 0. The follower has not caught up yet.
 47   6  t=101054  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:1  Broker 4 appends “a” from broker 1 at offset 0.
 48   6  t=101054  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:1  Broker 4 has used up its throttled rate and pauses its copying.
 49   6  t=102000  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:1  1 s passes.
 50   7  t=105056  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:1  Broker 1 responds to broker 4’s fetch from offset 1 with 1 record. The response carries high watermark 3.
 51   7  t=105056  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:1  Broker 1 receives broker 4’s fetch from offset 1. The follower has not caught up yet.
 52   7  t=105058  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:2  Broker 4 appends “b” from broker 1 at offset 1.
 53   7  t=105058  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:2  Broker 4 has used up its throttled rate and pauses its copying.
 54   7  t=106000  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:2  4 s pass.
 55   8  t=106000  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:2  The producer queues “d”.
 56   9  t=106005  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:3 2:3 3:3 4:2  The producer sends “d” to broker 1 with acks=all.
 57   9  t=106007  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:3 3:3 4:2  Broker 1 appends “d” at offset 3 in leader epoch 0.
 58   9  t=106007  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:3 3:3 4:2  The produce request for “d” waits for the high watermark to reach 4.
 59   9  t=106007  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:3 3:3 4:2  Broker 1 responds to broker 2’s fetch from offset 3 with 1 record. The response carries high watermark 3.
 60   9  t=106007  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:3 3:3 4:2  Broker 1 responds to broker 3’s fetch from offset 3 with 1 record. The response carries high watermark 3.
 61   9  t=106009  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:4 3:3 4:2  Broker 2 appends “d” from broker 1 at offset 3.
 62   9  t=106009  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:4 3:4 4:2  Broker 3 appends “d” from broker 1 at offset 3.
 63   9  t=106011  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:4 3:4 4:2  Broker 1 receives broker 2’s fetch from offset 4. The follower is caught up.
 64   9  t=106011  L1 e0/1  ISR {1,2,3}     HW 3  LEO 1:4 2:4 3:4 4:2  Broker 1 receives broker 3’s fetch from offset 4. The follower is caught up.
 65   9  t=106011  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  Broker 1 advances the high watermark from 3 to 4. Every replica in the ISR {1, 2, 3} has reached that offset.
 66   9  t=106013  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  Record “d” is acknowledged at offset 3.
 67   9  t=106100  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  100 ms pass.
 68  10  t=106101  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  1 ms passes.
 69  11  t=106513  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  Broker 2 raises its high watermark from 3 to 4, following the response from broker 1.
 70  11  t=106513  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  Broker 3 raises its high watermark from 3 to 4, following the response from broker 1.
 71  11  t=109060  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  Broker 1 receives broker 4’s fetch from offset 2. The follower has not caught up yet.
 72  11  t=109060  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  Broker 1 has used up its throttled rate, so broker 4 gets no records for now.
 73  11  t=116112  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:2  Broker 1 responds to broker 4’s fetch from offset 2 with 1 record. The response carries high watermark 4.
 74  11  t=116114  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:3  Broker 4 appends “c” from broker 1 at offset 2.
 75  11  t=116114  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:3  Broker 4 has used up its throttled rate and pauses its copying.
 76  11  t=120116  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:3  Broker 1 responds to broker 4’s fetch from offset 3 with 1 record. The response carries high watermark 4.
 77  11  t=120116  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:3  Broker 1 receives broker 4’s fetch from offset 3. The follower has not caught up yet.
 78  11  t=120118  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 4 appends “d” from broker 1 at offset 3.
 79  11  t=120120  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 1 receives broker 4’s fetch from offset 4. The follower is caught up.
 80  11  t=120120  L1 e0/1  ISR {1,2,3}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 1 asks the controller to add broker 4 to the ISR. The follower’s LEO (4) has reached the high watermark (4) and the start of the leader epoch (0).
 81  11  t=120122  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  The controller adds broker 4 to the ISR, as broker 1 requested. The reassignment to [1, 2, 4] is complete. Broker 1 remains the leader, now in epoch 1.
 82  11  t=120152  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 1 keeps its proposal pending until a metadata update settles it.
 83  11  t=120155  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 1 becomes the leader in epoch 1. The epoch starts at offset 4, and the broker keeps its log and its high watermark of 4.
 84  11  t=120155  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 1 rejects broker 4’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 85  11  t=120155  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 1 rejects broker 2’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 86  11  t=120155  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 1 rejects broker 3’s fetch with FENCED_LEADER_EPOCH. The fetch has a stale leader epoch.
 87  11  t=120157  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 4’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 88  11  t=120157  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 2’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 89  11  t=120157  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 3’s fetch from broker 1 fails with FENCED_LEADER_EPOCH. The follower stops fetching until it learns of a newer leader epoch.
 90  11  t=120159  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:4 4:4  Broker 2 starts following broker 1 in leader epoch 1.
 91  11  t=120164  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:0 4:4  Broker 3 learns that it is no longer a replica and deletes its log.
 92  11  t=120170  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:0 4:4  Broker 4 starts following broker 1 in leader epoch 1.
 93  11  t=120170  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:0 4:4  Broker 4 has used up its throttled rate and pauses its copying.
 94  11  t=136101  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:0 4:4  30 s pass.
 95  12  t=137101  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:0 4:4  1 s passes.
 96  13  t=137101  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:0 4:4  The throttle is removed.
 97  14  t=137201  L1 e1/2  ISR {1,2,4}     HW 4  LEO 1:4 2:4 3:0 4:4  100 ms pass.
`;
