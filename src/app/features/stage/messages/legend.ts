import { messages } from '../../../../i18n/messages';

/** What the marks of both stages mean. */
export const legend = messages('legend', {
  leadsByTheControllers: 'leads, by the controller’s registration',
  believesThatItLeads:
    'believes that it leads: it has not heard of the change; or is down, and still registered as leader',
  recordBelowThisReplicas:
    'record below this replica’s own high watermark; hue and eN are its leader epoch',
  recordAboveItOn: 'record above it; on a follower or a new leader it can be committed already',
  recordCutOffIn: 'record cut off in this frame',
  aLeaderEpochBegins: 'a leader epoch begins here, by this replica’s epoch cache',
  logEndOffsetLeo: 'log end offset (LEO), in the next, empty place',
  theLeadersHighWatermark:
    'the leader’s high watermark; a dotted thread leads to the replica that holds it back',
  theHighWatermarkThat:
    'the high watermark that this replica knows; while it is down, its checkpoint',
  firstOffsetAtWhich: 'first offset at which this log and the leader’s differ',
  outlineCommittedIsr: 'outline: committed ISR',
  dottedOuterOutlineMaximal:
    'dotted outline: whom the leader counts with (maximal ISR), while that differs',
  leadersBookTimeSince:
    'leader’s book: time since caught up; full at replica.lag.time.max.ms, then red if it lacks records',
  hasNotFetchedIn: 'has not fetched in this leader epoch',
  fetchThatWaitsAt: 'fetch that waits at the leader, with its leader epoch and its time',
  requestOnItsWay: 'request on its way',
  replyWithRecordsAnd: 'reply with records and the high watermark that it brings',
  metadataRecordsOnTheir: 'metadata records on their way; numbers as in the stack',
  heldOrWaitsAt: 'held, or waits at a paused receiver',
  lostHereOnA: 'lost here; on a dashed line: the link is cut',
  theRecordWithThe: 'the record with the current registration; stripe: leader epoch',
  thisBrokerHasApplied: 'this broker has applied the metadata log up to here; ×3: three brokers',
  hasNotAppliedThe: 'has not applied the current registration',
  sessionLeftRegisteredTwice: 'session left; ×2: registered twice',
  fencedNoSession: 'fenced by the controller',
  promiseAcknowledgedAtThis: 'promise: acknowledged at this offset',
  promiseStillOpenOr: 'promise still open, or outcome unknown',
  acknowledgedNotInThe: 'acknowledged, and not in the newest leader’s log',
  whatGoesWrongIn: 'what goes wrong in this frame',
  anInvariantBrokenFrom: 'an invariant; broken from this frame on',
  leader: 'leader',
  recordBelowTheHigh: 'record below the high watermark; hue and eN are its leader epoch',
  recordAboveTheHigh: 'record above the high watermark',
  theHighWatermarkOne: 'the high watermark: one line through all logs',
  outlineIsr: 'outline: ISR',
  notInTheIsr: 'not in the ISR',
  timeSinceTheLast: 'time since the last fetch; full at replica.lag.time.max.ms',
  fetch: 'fetch',
  answerWithItsRecords: 'answer with its records',
  refusedItTurnsBack: 'refused: it turns back with an error',
  promiseAcknowledged: 'promise: acknowledged',
  acknowledgedAndLost: 'acknowledged and lost',
});
