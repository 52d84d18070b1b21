import { nextAlarm } from '../store/known-lines';
import type { Family } from './family';
import { matchAt, numberOrNull, PARTITION, partitionName, sticky } from './patterns';

/** The groups are the follower and the leader, in today's prefix, in that before Kafka 1.0, and in the manager's line. */
const FETCHER = sticky`ReplicaFetcher(?: replicaId=(\d{1,9}), leaderId=(\d{1,9}), fetcherId=\d+\]|Thread-\d+-(\d{1,9})\]|Manager on broker (\d{1,9})\] Added fetcher to broker (?:BrokerEndPoint\(id=)?(\d{1,9}))`;
const NAMED = new RegExp(
  String.raw`(?:[Pp]artition |Truncating )(${PARTITION})|(?<=[({ ])(${PARTITION}) ?(?:->|=) ?(?:\(offset|InitialFetchState)`,
  'g',
);

/** Whatever a fetcher logs about a partition, its prefix names the broker that the follower takes for the leader. */
export const fetcherLines: Family = (findings, line) => ({
  ReplicaFetcher(text, at) {
    const [, follower, leader, oldLeader, manager, addedLeader] = matchAt(FETCHER, text, at) ?? [];
    const named = numberOrNull(leader ?? oldLeader ?? addedLeader);
    if (named === null) return false;
    line.resumeAt = FETCHER.lastIndex;
    const partitions = Array.from(text.slice(line.resumeAt).matchAll(NAMED), ([, one, listed]) =>
      partitionName(one ?? listed ?? ''),
    );
    if (partitions.length === 0) return false;
    const source = {
      ...findings.sourceLine('fetcherLine', line),
      writer: numberOrNull(follower ?? manager),
    };
    for (const partition of partitions)
      findings.fetchers.add(partition, { leader: named, line: source });
    // Further down in a file, only the warnings that stay unrecognized are looked up among the known messages.
    return findings.knownLines.isNearTop || nextAlarm(text, 0) === Infinity;
  },
});
