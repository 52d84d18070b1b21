import { messages } from '#i18n/messages';

/** The article of “Kafka replication in one minute”. */
export const commentary = messages('commentary', {
  decidesTitle: 'Who decides',
  decidesText:
    'A follower falls out of the in-sync replicas (ISR) and later rejoins them. Who decides that, and how do the others find out? The work is shared. Only the leader receives the followers’ fetches, so it is the one that notices lag and proposes a new ISR. The controller checks each proposal, and the ISR does not change until the controller accepts. A follower has no say.',
  decidesToday:
    'The controller does more than store the ISR. It removes a broker from the ISR by itself if that broker stops sending heartbeats or shuts down.',
  leavesTitle: 'How a follower falls out',
  leavesText:
    'Each fetch names the offset that the follower needs next, which tells the leader how far that follower has come. The leader notes when each follower was last caught up. It compares that time with replica.lag.time.max.ms, at intervals of half that limit. The default is 30 s, and this cluster uses 10 s. If a follower is over the limit, the leader sends the controller an AlterPartition request with the smaller ISR.',
  leavesToday:
    'Silence alone is not lag. A follower that has all of the leader’s records passes this check, however long ago it fetched.',
  spreadsTitle: 'How a change spreads',
  spreadsText:
    'The controller writes the new ISR to its metadata log, and responds to the leader. Until the leader hears of that, it keeps waiting for the old ISR, because any of its members could still be elected.',
  spreadsToday:
    'The controller sends no LeaderAndIsr requests, which belonged to clusters with ZooKeeper. Each broker fetches the metadata log at its own pace.',
  writesTitle: 'What a smaller ISR means for writes',
  writesText:
    'The high watermark now depends on fewer replicas. Writes with acks=all succeed again, but a committed record has fewer copies. If the ISR falls below min.insync.replicas, the leader rejects new writes with acks=all with NOT_ENOUGH_REPLICAS.',
  writesToday:
    'Below the minimum, the high watermark does not advance. A write that is already waiting therefore times out, unless enough replicas return. Before Kafka 3.7, such a write failed with NOT_ENOUGH_REPLICAS_AFTER_APPEND.',
  rejoinsTitle: 'How the follower rejoins',
  rejoinsText:
    'The follower never asks to come back. It just keeps fetching. When a fetch shows that it has come far enough, the leader proposes the larger ISR with the same kind of request, and writes wait for that follower again.',
  rejoinsToday:
    'The follower does not have to reach the end of the leader’s log. It must reach the high watermark and the start of the current leader epoch.',
  fencingTitle: 'Why a deposed leader cannot change the ISR',
  fencingText:
    'An isolated leader sees only followers that have stopped fetching, and tries to remove them. By then, one of them may be the real leader. Every election therefore raises the leader epoch, and every proposal carries the epoch that its sender knows. The controller rejects an older one with FENCED_LEADER_EPOCH.',
  fencingToday:
    'The leader epoch is only one of the checks. A proposal must also have the current partition epoch, which is the number that an ISR change raises.',
  metricsTitle: 'Which metrics move',
  metricsText:
    'Broker 1 counts the removal of broker 3 in IsrShrinksPerSec, and the return in IsrExpandsPerSec. In between, the leader’s UnderReplicatedPartitions is 1. UnderMinIsrPartitionCount stays at 0, because two replicas satisfy this topic’s minimum. Above 0, it means that writes with acks=all are being rejected.',
  metricsToday:
    'The two rates count only changes that a leader has proposed, and only if the response reaches it before the metadata does. When the controller removes broker 1 in the election, neither of them moves.',
  flappingTitle: 'When a follower flaps',
  flappingText:
    'A follower that stalls again and again goes through this whole cycle each time, which usually keeps both rates above zero. Look for the cause in disks, the network or garbage collection, on the leader too. A higher lag limit makes removals rarer, but writes then wait longer for a follower that has stalled.',
  flappingToday:
    'Below min.insync.replicas, there is another cause. The high watermark stays where it is, so a slow follower reaches it, rejoins, and is removed by the next check.',
  diesTitle: 'If the leader dies during a shrink',
  diesText:
    'The controller elects a leader from the ISR in its own log. If the proposal never arrived, that ISR still includes the lagging follower. Electing it is safe, because the old leader committed nothing without it. If the proposal was accepted, the controller chooses from the smaller ISR.',
  diesToday:
    'New clusters from Kafka 4.1 also track eligible leader replicas (ELR). If no ISR member is left, the controller elects one of those, even with unclean election disabled. Its last resort is the last known leader, which may have lost records.',
});
