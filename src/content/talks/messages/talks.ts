import { messages } from '#i18n/messages';

/** The slides and speaker notes of the ready-made talks. */
export const talks = messages('talks', {
  overviewTitle: 'Kafka replication in five minutes',
  isrTitle: 'The ISR: shrinking, rejoining and fencing',
  courseTitle: 'How Kafka keeps your data, and how it can lose it',
  welcome: 'Say that every picture comes from a running model of Kafka.',
  newCluster: 'This part starts with a new cluster.',
  overviewSubtitle: 'When a record is safe, and why it survives a failover',
  isrSubtitle: 'Who decides which replicas are in sync',
  courseSubtitle: 'Replication, from the first write to the last retry',
  summaryHeading: 'What to remember',
  overviewSummary:
    'A record is committed only when every in-sync replica has it.\nAny in-sync replica can take over without losing a committed record.\nWith acks=all, the producer waits for the commit.',
  isrSummary:
    'A record is committed only when every member of the ISR has it.\nThe leader proposes ISR changes, and the controller decides.\nTo rejoin, a follower must be unfenced and reach the high watermark.\nThe leader epoch keeps a deposed leader from changing the ISR.',
  courseSummary:
    'Keep three replicas, and set min.insync.replicas=2.\nProduce with acks=all. With acks=1, a failover can lose records.\nLeave idempotence on, so that a retry writes no duplicate.\nLeave unclean leader election off, unless you can afford data loss.\nCheck that eligible leader replicas are on, as in new clusters from Kafka 4.1.\nAlert on under-replicated partitions and on those under min ISR.',
  courseClosing:
    'Close with the checklist. The audience has now seen the reason for each item. A drill follows.',
  commitTry: 'Ask: would a faster broker 3 help? Then press Next.',
  acksTry:
    'Ask how many brokers may be down, and then press Next for each result. Writes are rejected once the ISR is smaller than min.insync.replicas.',
  shrinkTry:
    'Take guesses: does a longer outage always mean a longer wait? The wait stops growing once broker 3 leaves the ISR.',
  failoverTry:
    'Ask how long a garbage collection pause may last, and then press Next for each result. The leader is replaced once its session expires.',
  fencingTry:
    'These writes use acks=1. Take guesses, and then watch the producer’s card. With acks=all, nothing is acknowledged.',
  restartTry:
    'Ask how long people’s restart scripts wait, and then press Next for each result. The next stop is safe only once broker 1 is back in every ISR.',
  moveTry:
    'Ask whether a lower throttle is always safer, and then press Next for each result. If the throttle is too low, the new replica does not catch up.',
  replicasSection: 'Leader and followers',
  replicasQuestion: 'How does a record reach every replica?',
  commitSection: 'Committing a record',
  commitQuestion: 'When is a record safe?',
  acksSection: 'acks and min.insync.replicas',
  acksQuestion: 'What does an acknowledgement guarantee?',
  shrinkSection: 'Leaving the ISR',
  shrinkQuestion: 'What happens when a follower is stuck?',
  rejoinSection: 'Rejoining the ISR',
  rejoinQuestion: 'How does a crashed follower get back in?',
  failoverSection: 'Leader failover',
  failoverQuestion: 'Who takes over when the leader crashes?',
  fencingSection: 'Fencing a deposed leader',
  fencingQuestion: 'What if two brokers both think they lead?',
  truncationSection: 'Log truncation',
  truncationQuestion: 'What happens to records that were never committed?',
  uncleanSection: 'Unclean leader election',
  uncleanQuestion: 'What if no in-sync replica is left?',
  retriesSection: 'Retries and idempotence',
  retriesQuestion: 'Is it safe to send a record again?',
  opening: 'Each row is one broker’s copy, and the blue outline is the ISR.',
  overviewClosing: 'Close with the first point. The others follow from it.',
  isrClosing: 'Stress the second point, and take questions. W plays a what-if.',
  replicasStart:
    'Ask who has set acks or a replication factor without being sure what it guarantees. We will follow one partition and break it in several ways. Each row is one broker’s copy.',
  replicasAppend:
    'Point at the cell as it lands. For the moment, one broker has this record. Everything in this talk is about the time between now and the last copy.',
  replicasCopied:
    'Followers pull: each question mark is a fetch that waits at the leader. Stress this, because a fetch is the only way the leader learns how a follower is doing.',
  replicasBehind:
    'Leave the audience with a question: two brokers have this record and one does not. Is it safe? May a consumer see it? The next part answers both.',
  commitStart:
    'Trace the blue outline with the pointer. That is the ISR: the replicas that the leader waits for. It is also the list of brokers that can safely take over.',
  commitAppend:
    'Explain the two fills once: hatched means written, and solid means committed. Broker 3’s link is slow on purpose, so that we can stop in between.',
  commitStored:
    'Point at the offset in the fetch request. One number does two jobs: it asks for the next record, and it confirms everything before it.',
  commitTracked:
    'Each bar is a follower’s progress, and the question mark is a waiting fetch. The shortest bar holds the high watermark back.',
  commitInvisible:
    'Anyone who knows Raft will expect two of three to be enough. Kafka waits for the whole ISR instead. That is why any single member can take over later.',
  commitCommitted:
    'This is the moment that acks=all waits for. From here on, every in-sync replica has the records, and consumers are allowed to read them.',
  commitRead:
    'Note the cost: the slowest in-sync replica sets the latency for producers that use acks=all, and for every consumer.',
  acksStart:
    'These two settings usually belong to different teams: the application sets acks, and the operator sets min.insync.replicas. Durability needs both.',
  acksOne:
    'The producer has been told that the write succeeded, yet the cell is still hatched. Ask people to remember this picture. Later we will lose records like this one.',
  acksAll:
    'This is a very common misunderstanding. min.insync.replicas is not the number of copies to wait for. It is only a lower limit on the size of the ISR.',
  acksTwoLeft:
    'This is why three replicas and a minimum of two go together: you can restart one broker and keep writing. With a minimum of three, every restart would block acks=all.',
  acksRejected:
    'Read the check aloud: one in-sync replica is less than two. Kafka gives up availability for durability. Nothing was written, so a retry is safe.',
  shrinkStart:
    'Introduce the controller card. When a follower is stuck, who notices, and who decides?',
  shrinkWaiting:
    'Broker 3 is healthy and still talks to the controller. Only the leader can see that something is wrong, because only the leader receives its fetches.',
  shrinkRing: 'Point at the ring as it fills.',
  shrinkLagging:
    'Point at the ring as it fills. Early versions also counted records, and a burst of traffic could push healthy followers out. A time limit works at any throughput.',
  shrinkProposed:
    'The leader only asks. Its check runs at half the lag limit, so with the defaults a stuck follower holds up writes for 30 to 45 seconds.',
  shrinkAccepted:
    'Ask why the leader cannot simply stop waiting. Until this entry exists, the controller could still elect broker 3, and broker 3 does not have the record.',
  shrinkConfirmed:
    'Broker 3’s bar no longer counts, so the record is committed although broker 3 never copied it. From the outside, this looks like one spike in produce latency.',
  shrinkPropagated:
    'People who ran Kafka with ZooKeeper will remember the controller pushing updates. With KRaft, brokers pull metadata, much as followers pull records.',
  shrinkMetrics:
    'Give the operators a rule of thumb. Under-replicated means that the safety margin is shrinking. Under min ISR means that acks=all writes are already failing.',
  rejoinStart:
    'There is a second way out of the ISR. The leader watches fetches, and the controller watches heartbeats. Whichever timer expires first removes the follower.',
  rejoinFenced: 'The controller acts without being asked, long before the lag limit.',
  rejoinMissed:
    'Point at the gap in broker 3’s log. If it were let back in now and then elected, two committed records would disappear. Warn the operators: an alert on IsrShrinksPerSec alone can miss a dead broker.',
  rejoinCaughtUp:
    'A running broker is not necessarily in sync. In a rolling restart, wait for the ISR to be complete, not just for the process to start.',
  rejoinUnfenced: 'The controller has unfenced broker 3, so the leader can propose it.',
  rejoinProposed:
    'The controller has unfenced broker 3, so the leader can propose it. The target is the high watermark, because that is what has been promised to clients. The leader starts waiting for broker 3 now, before the controller responds.',
  rejoinRejoined:
    'Sum up both directions in one sentence: the leader proposes, the controller decides, and the metadata log tells everyone.',
  failoverStart:
    'So far, only followers have failed. Now it is the leader’s turn. Think of the epoch as a version number for leadership: the higher number always wins.',
  failoverCrash:
    'Now we crash the leader. The record is committed, so both followers have it. What remains is for the controller, which manages the cluster, to notice.',
  failoverUnavailable:
    'Most of a failover is this wait. A controlled shutdown avoids it, because the broker hands over its leadership before it stops.',
  failoverElected:
    'Nobody compares logs, and nobody votes. The hard work was done at commit time, so the controller can simply pick a live member of the ISR.',
  failoverWrite:
    'To the application, this was a pause and a few retries. Check that your producers’ delivery.timeout.ms is comfortably longer than a failover.',
  fencingStart:
    'A crash is the easy case. The hard case is a leader that is replaced while it keeps running. Every election raises the leader epoch, and that number is the defence.',
  fencingPartition:
    'Take a moment to show which links are down. Broker 1 can still reach the producer and one follower, so it has no reason to stop.',
  fencingDeposed:
    'Point at the two crowns. This is what people call split brain. Kafka does not prevent it. Kafka prevents the old leader from committing a record that the new leader lacks.',
  fencingProposed:
    'Broker 1 is following the normal rule for a lagging follower. If leaders could change the ISR on their own, we would now lose an acknowledged record.',
  fencingFenced:
    'Pause on the two hexagons, because this is the central idea. The controller needs no clock: it compares two integers. Press R to show it again.',
  fencingStaleFetch:
    'The same check protects replication between brokers. A few of these errors around a leader change are normal, and they show that fencing works.',
  fencingStepsDown:
    'With acks=all, the producer was never told that the write had succeeded. Press W to try acks=1.',
  fencingRecovered:
    'Two of three brokers had this record, and it was still removed. Only a commit makes a record safe, not the number of copies.',
  truncationIsolated:
    'Here is the answer for acks=1. The producer has two acknowledgements and has moved on. Both records exist only on a broker that is about to be replaced.',
  truncationElected:
    'Nothing is misconfigured on the brokers, and this election is clean. Kafka protects committed records, and these two were never committed.',
  truncationDiverged:
    'Read down the column for offset 1. The offset is the same, but the records and the colours differ. Only an offset and an epoch together identify a record.',
  truncationStepsDown:
    'Broker 1 does not guess what to remove. It tells the new leader where its log ends and in which epoch, and lets the leader compare.',
  truncationTruncated:
    'Before Kafka 0.11, followers truncated to their own high watermark, which could lose committed records. KIP-101 replaced that with this epoch comparison.',
  truncationLost:
    'Broker 1 is back in the ISR: it was unfenced, and the leader proposed it. No client saw an error, which makes this loss hard to find. Use acks=1 only for data that you can afford to lose.',
  uncleanTwoCopies:
    'Can acks=all lose data too? Set the scene: the producer did everything right, and the record is committed on two brokers.',
  uncleanOutage:
    'Two failures at once sound unlikely, until both brokers share a rack or a power supply. This is the reason to set broker.rack.',
  uncleanOffline:
    'Ask for a show of hands: who would wait, and who would bring the partition back now? The answer may differ between payments and click tracking. Waiting is no guarantee: a crashed broker leaves the ELR when it returns, and the last known leader may have lost records.',
  uncleanElected:
    'This is a business decision, so make it for each topic before the outage. Once the new leader is elected, it cannot be taken back.',
  uncleanReused:
    'The damage reaches beyond Kafka. Any system that stored this offset now refers to a different record.',
  uncleanTruncated:
    'Many people expect the record to come back with the broker. If you need to rescue it, copy the log directory before you restart that broker.',
  retriesStart:
    'We have told producers to retry several times today. The last part is about what a retry costs, and why you should leave idempotence turned on.',
  retriesTimeout:
    'Point at the pending retry on the producer, and then at the record in the log. A timeout means that the outcome is unknown, not that the write failed.',
  retriesCommitted:
    'We can see that the write succeeded, but the producer cannot. If it gives up, it may lose a record. If it retries, it may write one twice.',
  retriesDuplicate:
    'This is at-least-once delivery. Ask what a second copy of a record would do in the audience’s own systems.',
  retriesIdempotent:
    'The sequence number lives in the log, not only in the leader’s memory. That is why a new leader can recognize a retry after a failover.',
  retriesAgain:
    'The failure is exactly the same as before. Idempotence does not prevent timeouts, and the producer knows no more than it did. It only makes the retry safe.',
  retriesRecognized:
    'The producer gets an ordinary success and never learns that this was a duplicate. The application needs no code for it.',
  retriesRead:
    'Compare the two retries in the log. The failure was the same, but only the retry without idempotence left a duplicate.',
  clusterTitle: 'Running a Kafka cluster',
  clusterSubtitle: 'Crashes, restarts, disks and reassignments',
  clusterSummary:
    'Alert on offline and under-replicated partitions, and on free disk space.\nRestart the next broker only when no partition is under-replicated.\nAfter restarts, elect the preferred leaders.\nRepair a disk, or format its replacement, then restart the broker.\nThrottle a reassignment, and remove the throttle afterwards.',
  clusterClosing:
    'Close with the checklist. In each case, a running broker was not enough: what mattered was the ISR of each partition. A drill follows.',
  topicSection: 'Topics and partitions',
  topicQuestion: 'Where does a record go?',
  topicStart:
    'Ask who has been paged for a Kafka cluster. Explain the grid once: read a row to see one broker’s work, and a column to see one partition’s health.',
  topicKey:
    'The producer chooses the partition, not the cluster. Ask people to remember this, because it decides who suffers in an outage.',
  topicOtherKeys:
    'More partitions let more brokers share the writes. One very busy key still goes to one partition, however many there are.',
  topicSameKey:
    'There is no table of keys anywhere. Producers agree only as long as they use the same hash function and partition count.',
  topicOrdered:
    'Ask what must stay in order in the audience’s systems, such as the events of one account. That should be the key.',
  topicReplicas:
    'There is no such thing as a leader broker or a standby broker. Leadership belongs to a partition, so every broker has both roles.',
  topicShutdown:
    'Count down the columns with the audience. Under-replicated means that a copy is missing. It does not mean that clients see errors.',
  crashSection: 'A broker crashes',
  crashQuestion: 'Why do only some requests fail?',
  crashStart:
    'Go along broker 2’s row, and name its role in each column. Ask the audience to guess which partition will suffer most.',
  crashCrash:
    'Point at the controller’s counts. Until broker 2’s session expires, they say that everything is fine.',
  crashUnaffected:
    'A health check that always writes the same key could pass throughout this outage. Probe every partition instead.',
  crashFollower:
    'Most people expect only a crashed leader to hurt. With acks=all, a crashed follower delays writes for just as long.',
  crashLeader:
    'The record waits in the producer’s memory. If the application exits now, the record is gone, and no broker has ever seen it.',
  crashFenced:
    'Point at the offline partition. Ask who has checked for topics with a replication factor of 1, which is the broker’s default.',
  crashRecovered:
    'Nobody had to act, and the application saw only a pause. But these partitions cannot spare another broker, so the alert still matters.',
  crashOffline:
    'From the outside, some customers fail every time and the others never do. That pattern points to a partition, not to the network.',
  restartSection: 'Rolling restarts',
  restartQuestion: 'When may the next broker stop?',
  restartStart:
    'Brokers restart far more often for upgrades than for failures. This part is about the outages that we cause ourselves.',
  restartShutdown:
    'Compare this with the crash. Give a broker enough time to shut down, or your orchestrator will turn every restart into a crash.',
  restartRejoined:
    'This is the condition to put in a restart script: no under-replicated partitions.',
  restartStarting:
    'Ask what the audience’s readiness checks test. An open port says nothing about the ISR.',
  restartTooFast:
    'Nothing has failed here. Two correct shutdowns, too close together, have stopped the writes.',
  restartRejected:
    'It is tempting to lower min.insync.replicas now. That restores the writes, but each of them then has only one copy.',
  restartRecovered:
    'Kafka gave up availability, not data. The producer’s retries hid this outage, because it was shorter than delivery.timeout.ms.',
  balanceSection: 'Leader imbalance',
  balanceQuestion: 'Why is one broker busy after a restart?',
  balanceStart:
    'Read one replica list aloud. Its order is not cosmetic: it is all that Kafka knows about how to balance the leaders.',
  balanceShutdown:
    'Look at the second place in each list. If it is often the same broker, that broker inherits all of the load.',
  balanceReturns:
    'Every leader change makes clients retry, so Kafka is in no hurry to make another. A broker that keeps crashing would cause one each time.',
  balanceImbalanced:
    'Point at the crowns, which are all in one row. Graph the leader count of each broker, because the health metrics are all green.',
  balancePreferred:
    'This is cheap, because no data moves. Make it the last step of every rolling restart.',
  diskSection: 'Disks',
  diskQuestion: 'What happens when a disk fails or fills up?',
  diskStart:
    'Ask who gives a broker more than one disk. Kafka does not mirror between them, because the other copies are on other brokers.',
  diskOffline:
    'The broker is still up, so a process check sees nothing. Alert on OfflineLogDirectoryCount.',
  diskOthers:
    'This is the benefit of several directories. Only one disk’s replicas have to be recovered, instead of the whole broker’s.',
  diskRepaired:
    'Put the restart in the runbook. Until then, this partition has one copy fewer. In KRaft, a replaced disk needs kafka-storage.sh format before the restart.',
  diskRestarted:
    'The restart takes the healthy replicas out of their ISRs too. Treat it like one step of a rolling restart.',
  diskHalts:
    'Replicas grow at the same rate, so the other brokers may be nearly full too. Alert on free space long before this.',
  zonesSection: 'Reading from a follower',
  zonesQuestion: 'Can a consumer stay in its own zone?',
  zonesLeader:
    'Point at the three zones. With leaders spread evenly, about two thirds of all reads cross a zone boundary.',
  zonesRedirected:
    'The reason is usually the bill for traffic between zones. Producers still write to the leader.',
  zonesNotYet:
    'Compare the leader’s high watermark with broker 3’s thin line. The consumer never sees an uncommitted record, but it sees committed ones later.',
  zonesVisible:
    'Half a second is nothing for analytics, but it may matter for a request that waits for a response. Decide for each consumer.',
  moveSection: 'Moving a replica',
  moveQuestion: 'How does a new broker get its data?',
  moveData:
    'Work through one example: at 50 MB/s, a replica of 500 GB takes almost three hours to copy.',
  moveAdding:
    'Adding a broker moves nothing by itself. A reassignment copies first and deletes last, so it needs spare disk space.',
  moveCopying:
    'Leave headroom in the rate. In-sync replication counts against it too, and a move that is outpaced never finishes.',
  moveComplete: 'The same rule as always decides: the new replica counts once it is in the ISR.',
  moveLeftOver:
    'Ask who has verified their last reassignment. A forgotten throttle shows up months later, as a broker that is slow to catch up.',
  moveVerified:
    'The option sounds as if it only checked something, but it also changes the configuration. Make it part of the procedure.',
  chapterTitle: 'MiniKafka: the ISR and fencing',
  chapterSubtitle: 'Chapter 6 in five experiments',
  chapterWelcome:
    'Say that MiniKafka is a small teaching model with no network and no controller. Nothing happens until we give a command. The captions say where Kafka differs.',
  chapterSummary:
    'An ISR member needs low lag, a recent fetch and every committed record.\nAfter an error, an acks=all record may still be in the log.\nmin.insync.replicas rejects only acks=all writes.\nThe leader epoch fences stale requests.\nTruncating to the high watermark can lose committed records.',
  chapterClosing:
    'Have the audience name the experiment behind each point. Then set the chapter’s own experiment as homework: shrink the ISR, recover it, and fence a request.',
  rejoinCrash: 'The ring counts the time since the last heartbeat.',
  conditionsSection: 'Three conditions for the ISR',
  conditionsQuestion: 'When is a follower in sync?',
  conditionsStart:
    'Each row is one broker’s copy. Read the follower’s three conditions aloud. We will break them one at a time.',
  conditionsNear:
    'In sync does not mean identical. Broker 2 has nothing, and as a member of the ISR it holds back the high watermark.',
  conditionsFar:
    'Nobody copied anything, and yet two records were committed. Press R, and have the audience watch only the high watermark.',
  conditionsOnTime:
    'Broker 2 has caught up, and then gone silent. Point at the time since its last fetch.',
  conditionsLate:
    'Ask why a complete log is not enough. On an idle partition, a dead follower would have no lag either.',
  conditionsRemoved:
    'We take broker 2 out by hand, so that the leader can commit a record without it.',
  conditionsUncovered:
    'The lag is 1, as in the first question, but the result differs. This time the missing record is committed, and promoting broker 2 would lose it.',
  errorsSection: 'Two ways for acks=all to fail',
  errorsQuestion: 'Does an error mean that nothing was written?',
  errorsShrink:
    'Compare the size of the ISR with the minimum. Ask people to count the records in broker 1’s log.',
  errorsBefore:
    'This is the harmless error. The check comes before the append, so a retry cannot create a duplicate.',
  errorsWait:
    'We skipped ahead through a successful retry. Now “c” has passed the same check, and is already in the log.',
  errorsAfter:
    'Point at the producer’s error, and then at “c”. The end of the error’s name is the important part.',
  errorsTwice:
    'Ask what a second “c” would mean if it were a payment. This is why producers need idempotence.',
  minimumSection: 'The minimum ISR size',
  minimumQuestion: 'Which writes does the minimum protect?',
  minimumOneCopy: 'The operator has asked for two copies, and only one broker is in sync.',
  minimumAcksOne:
    'The operator’s setting did nothing here. Durability needs the application’s acks too.',
  minimumRejected:
    'Only the most careful producer gets an error. Ask who would be tempted to fix that by lowering acks.',
  epochSection: 'Fencing with the leader epoch',
  epochQuestion: 'What if a client has missed a leader change?',
  epochTail: 'Point at the leader’s epoch. Ask people to remember “b”, which has only one copy.',
  epochPromote:
    'MiniKafka has no controller, so we choose the leader ourselves. Nobody has told the client.',
  epochLate: 'Fencing needs no clock, and no help from the old leader. It compares two integers.',
  epochTruncated:
    'Come back to “b”. Fencing stops stale requests, but it cannot save a record that was never replicated.',
  limitsSection: 'MiniKafka’s limits',
  limitsQuestion: 'Does a committed record survive a restart and a promotion?',
  limitsAcknowledged:
    'The producer has done everything right. Ask for a show of hands: who thinks that this payment is safe?',
  limitsRestart:
    'No record has gone yet. MiniKafka has only forgotten which records were committed.',
  limitsPromote:
    'Each of the two shortcuts looks harmless alone. Together they delete a committed record.',
  limitsTruncated:
    'Pause on the three empty logs. This is a limit of the teaching model, and it shows what Kafka’s extra rules are for.',
  diskFails: 'Have the audience find the replicas on that disk.',
  conditionsCovering:
    'All three conditions hold again. Ask which of them protects the data, and which two keep writes moving.',
  epochEarly:
    'Ask who is out of date when a request has a newer epoch than the broker. In a real cluster, it is the broker.',
});
