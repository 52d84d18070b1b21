import { messages, type Value } from '#i18n/messages';

/** The sandbox's goals and hints. A hint that ends in `Call` is MiniKafka's. */
export const goals = messages('goals', {
  goals: 'Goals',
  canYou: 'Can you…',
  count: (met: Value, all: Value) => `${met} of ${all}`,
  shortCount: (met: Value, all: Value) => `${met}/${all}`,
  goal: (goal: Value) => `Goal: ${goal}`,
  nextStep: 'Now try several partitions',
  allGoals: (met: Value, all: Value) => `All goals, ${met} of ${all} met`,
  metGoal: (goal: Value) => `Goal met: ${goal}`,
  openGoal: (goal: Value) => `Goal not met yet: ${goal}`,
  replay: 'Replays the step that met this goal.',
  showHint: 'Shows a hint.',
  metEarlier: 'You have done this before.',
  allMet: 'All done!',
  showMe: 'Show me',
  stop: 'Stop',
  closeHint: 'Close the hint',
  notPossible: 'The controls cannot bring that about in this cluster. Try it in a new run.',
  commit: 'Commit a record',
  commitHint: 'Send a record. It is committed once every replica in the ISR has fetched it.',
  commitCall: 'Append a record. It is committed once every replica in the ISR has fetched it.',
  stall: 'Stall the watermark',
  stallHint:
    'The high watermark waits for every follower in the ISR. Keep one of them from fetching.',
  stallCall: 'Append a record, and let time pass without a fetch.',
  shrink: 'Shrink the ISR',
  shrinkHint:
    'A follower that has stopped fetching is removed after a while. Stop one, and then wait or skip to what happens.',
  shrinkCall: 'Let a follower fall behind by more than the lag limit, and refresh the ISR.',
  expand: 'Grow the ISR again',
  expandHint:
    'A follower rejoins once it has caught up. Wait until one is out of the ISR, and then repair its fault.',
  expandCall: 'A follower that is out of the ISR rejoins once it has fetched every record.',
  election: 'Elect a leader',
  electionHint:
    'The controller elects a new leader once the old one’s heartbeats have stopped for long enough.',
  electionCall: 'MiniKafka has no controller, so you promote a follower in the ISR yourself.',
  rejection: 'Have a write rejected',
  rejectionHint:
    'With acks=all, the leader rejects writes while the ISR is smaller than its minimum. Shrink the ISR, or raise the minimum.',
  rejectionCall: 'Make the ISR smaller than its minimum, and then append with acks=all.',
  fenced: 'Fence a request',
  fencedHint:
    'A request with an old leader epoch is fenced. Disconnect the leader from the controller, wait for the election, and reconnect it.',
  fencedCall: 'Promote a follower. Then lower the producer’s epoch, and append a record.',
  loss: 'Lose an acknowledged record',
  lossHint:
    'With acks=1, the leader acknowledges a record alone. Keep all followers from fetching it, and then crash the leader.',
  lossCall: 'Append a record with acks=1, and promote a follower that has not fetched it.',
  truncation: 'Truncate a log',
  truncationHint:
    'Give the leader a record that no follower has, and replace that leader. When it comes back, it has to drop the record.',
  truncationCall: 'Replace a leader that has an uncommitted record, and then let it rejoin.',
  messageTip: 'Click or tap this message to hold or drop it.',
  faultTip: 'Drag this bar, or its ends, to change when the fault happened.',
});
