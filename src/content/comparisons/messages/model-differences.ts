import { messages } from '#i18n/messages';

/** How MiniKafka and Kafka differ, and the names of the steps that show it. */
export const modelDifferences = messages('model-differences', {
  promotionTitle: 'A follower becomes the leader',
  promotionInMiniKafka:
    'The new leader truncates its own log to the high watermark, and the ISR shrinks to that one broker.',
  promotionInKafka:
    'The new leader keeps every record that it has. The followers adapt their logs to it and stay in the ISR.',

  divergentTailTitle: 'Two logs of equal length have different records',
  divergentTailInMiniKafka:
    'Only log lengths are compared. The follower keeps its divergent record and counts as in sync.',
  divergentTailInKafka:
    'The follower’s first fetch carries its last leader epoch. The leader reports where the logs diverge, and the follower truncates there.',

  restartTitle: 'The cluster restarts',
  restartInMiniKafka:
    'The ISR and the high watermark are recomputed from the logs. The shortest log sets the high watermark, even if it was outside the ISR.',
  restartInKafka:
    'The ISR comes from the metadata log, and each broker reads its high watermark from a checkpoint. A broker must register again before it can lead.',

  electionTitle: 'Who chooses the leader',
  electionInMiniKafka: 'You promote an ISR member by hand. No other kind of election exists.',
  electionInKafka:
    'The controller elects an ISR member. If the ISR is empty, it can use an eligible leader replica, the last known leader or an unclean election.',

  staleLeaderTitle: 'A write reaches a former leader',
  staleLeaderInMiniKafka:
    'The produce request carries a leader epoch and is rejected with FENCED_LEADER_EPOCH.',
  staleLeaderInKafka:
    'Produce requests have no leader epoch. A former leader accepts acks=1 writes until it learns of the election, and then returns NOT_LEADER_OR_FOLLOWER.',

  returningBrokerTitle: 'A failed broker returns',
  returningBrokerInMiniKafka:
    'The broker truncates its log to the high watermark before it fetches.',
  returningBrokerInKafka:
    'The broker fetches from its log end offset and truncates only what diverges from the leader’s log.',

  capturedSetTitle: 'A follower leaves the ISR while an acks=all write waits',
  capturedSetInMiniKafka:
    'The write waits for the brokers that were in the ISR when it was appended, including the one that has left.',
  capturedSetInKafka:
    'The write waits for the high watermark. It is acknowledged once every member of the smaller ISR has the record.',

  belowMinimumTitle: 'The ISR falls below min.insync.replicas while a write waits',
  belowMinimumInMiniKafka: 'The write fails immediately with NOT_ENOUGH_REPLICAS_AFTER_APPEND.',
  belowMinimumInKafka:
    'The write keeps waiting. Unless a follower rejoins in time, it ends with REQUEST_TIMED_OUT.',

  retryTitle: 'A producer retries a batch that is not replicated yet',
  retryInMiniKafka:
    'The leader recognizes the duplicate and acknowledges it at once, although no follower has the record.',
  retryInKafka:
    'The leader recognizes the duplicate, but the retry waits until the original batch is committed.',

  timeoutTitle: 'A follower never fetches an acks=all write',
  timeoutInMiniKafka: 'The write has no timeout and can wait forever.',
  timeoutInKafka:
    'The write ends with REQUEST_TIMED_OUT after request.timeout.ms, which is 30 s by default.',

  minimumAboveReplicasTitle: 'min.insync.replicas exceeds the replication factor',
  minimumAboveReplicasInMiniKafka:
    'The minimum can never be met, so every acks=all write is rejected.',
  minimumAboveReplicasInKafka:
    'The minimum is capped at the replication factor, so writes succeed while all replicas are in sync.',

  firstSequenceTitle: 'An unknown producer sends its first batch',
  firstSequenceInMiniKafka:
    'The sequence number must be 0. The leader remembers only the latest batch of each producer.',
  firstSequenceInKafka:
    'Any sequence number is accepted. The leader remembers the last five batches of each producer.',

  noAcksTitle: 'An acks=0 write fails',
  noAcksInMiniKafka: 'The caller sees the error, because it runs in the same process.',
  noAcksInKafka: 'The broker sends no response and closes the connection.',

  lagByOffsetsTitle: 'A follower falls several records behind',
  lagByOffsetsInMiniKafka:
    'A follower leaves the ISR as soon as it is more than a set number of offsets behind, or has not fetched for too long.',
  lagByOffsetsInKafka:
    'Only time counts. A follower leaves the ISR when it has not caught up for replica.lag.time.max.ms.',

  lagCheckTitle: 'When lag is checked',
  lagCheckInMiniKafka:
    'The ISR is refreshed after every fetch round. Any fetch resets a follower’s timer.',
  lagCheckInKafka:
    'The leader checks at intervals of half of replica.lag.time.max.ms. Only a fetch that catches up resets the timer.',

  joiningTitle: 'A follower rejoins the ISR',
  joiningInMiniKafka:
    'The follower rejoins as soon as it has reached the high watermark and is within both lag limits.',
  joiningInKafka:
    'The follower must reach the high watermark and the start of the leader epoch, and must not be fenced. The controller then confirms the change.',

  isrChangeTitle: 'How the ISR changes',
  isrChangeInMiniKafka:
    'The ISR is a set in memory. A change takes effect at once, and you can remove a member by hand.',
  isrChangeInKafka:
    'The leader proposes a change with AlterPartition, which the controller can reject. Until it is confirmed, the leader waits for the maximal ISR.',

  fetchingTitle: 'How followers fetch',
  fetchingInMiniKafka: 'One command copies records to the followers. No network is involved.',
  fetchingInKafka:
    'Each follower sends its own fetch requests, which wait at the leader for up to 500 ms and can be delayed or lost.',

  watermarkBelowMinimumTitle: 'An acks=1 write arrives while the ISR is below min.insync.replicas',
  watermarkBelowMinimumInMiniKafka:
    'The high watermark advances, so consumers can read a record that has only one copy.',
  watermarkBelowMinimumInKafka:
    'The write is acknowledged, but the high watermark does not advance. Consumers cannot read the record yet.',

  watermarkCopiesTitle: 'Who knows the high watermark',
  watermarkCopiesInMiniKafka: 'All replicas share one value.',
  watermarkCopiesInKafka:
    'Each replica has its own value. Followers learn it from fetch responses, so a new leader’s value can be lower for a while.',

  controllerTitle: 'Who detects a failed broker',
  controllerInMiniKafka: 'Nothing does. MiniKafka has no controller, sessions or broker epochs.',
  controllerInKafka:
    'The controller fences a broker whose session expires and removes it from the ISR. The other brokers learn this from the metadata log.',

  startStep: 'Start',
  commitStep: 'Write with acks=all',
  writeStep: 'Write',
  partlyReplicatedStep: 'Only broker 2 fetches',
  burstStep: 'Two more records',
  shrinkStep: 'The ISR shrinks',
  failoverStep: 'Failover',
  newWriteStep: 'Write to the new leader',
  rejoinStep: 'Broker 1 fetches',
  restartStep: 'Restart',
  retryStep: 'Retry',
  waitStep: 'Time passes',
  readStep: 'Read',
});
