import { messages, type Value } from '#i18n/messages';

/** Event sentences about follower fetches and log truncation. */
export const replication = messages('replication', {
  fetchRejected: (leader: Value, follower: Value, error: Value) =>
    `Broker ${leader} rejects broker ${follower}’s fetch with ${error}.`,
  divergedAtLastEpoch: (leader: Value, follower: Value, offset: Value, end: Value) =>
    `Broker ${leader} tells broker ${follower} that their logs diverge. The follower fetched from offset ${offset}, but its last epoch ends at offset ${end} on the leader.`,
  diverged: (leader: Value, follower: Value, offset: Value, epoch: Value, end: Value) =>
    `Broker ${leader} tells broker ${follower} that their logs diverge. The follower fetched from offset ${offset}, but epoch ${epoch} ends at offset ${end} on the leader.`,
  noRecords: 'no records',
  oneRecord: '1 record',
  records: (count: Value) => `${count} records`,
  fetchResponse: (leader: Value, follower: Value, offset: Value, records: Value) =>
    `Broker ${leader} responds to broker ${follower}’s fetch from offset ${offset} with ${records}.`,
  fetchResponseWithHighWatermark: (
    leader: Value,
    follower: Value,
    offset: Value,
    records: Value,
    highWatermark: Value,
  ) =>
    `Broker ${leader} responds to broker ${follower}’s fetch from offset ${offset} with ${records}. The response carries high watermark ${highWatermark}.`,
  olderEpoch: 'The fetch has a stale leader epoch.',
  newerEpoch: (leader: Value) => `The fetch has a newer leader epoch than broker ${leader} knows.`,
  notLeader: (leader: Value, follower: Value) =>
    `Either broker ${leader} is not the leader, or broker ${follower} has a new broker epoch.`,
  outsideLog: (leader: Value) => `The fetch offset is outside broker ${leader}’s log.`,
  fetchOffsetDecreased: (leader: Value, follower: Value, to: Value, from: Value) =>
    `Broker ${leader} sees broker ${follower}’s fetch offset drop from ${from} to ${to}. The follower’s log has been truncated.`,
  fetchReceived: (leader: Value, follower: Value, offset: Value) =>
    `Broker ${leader} receives broker ${follower}’s fetch from offset ${offset}.`,
  firstFetchReceived: (leader: Value, follower: Value, offset: Value) =>
    `Broker ${leader} receives broker ${follower}’s first fetch in this leader epoch, from offset ${offset}.`,
  caughtUp: 'The follower is caught up.',
  nothingNew: (broker: Value, leader: Value) =>
    `Broker ${broker} receives no new records from broker ${leader}.`,
  appends: (broker: Value, values: Value, leader: Value, place: Value) =>
    `Broker ${broker} appends ${values} from ${leader} at ${place}.`,
  highWatermarkLowered: (broker: Value, from: Value, to: Value, leader: Value) =>
    `Broker ${broker} lowers its high watermark from ${from} to ${to}, following the response from ${leader}.`,
  highWatermarkRaised: (broker: Value, from: Value, to: Value, leader: Value) =>
    `Broker ${broker} raises its high watermark from ${from} to ${to}, following the response from ${leader}.`,
  noResponse: (broker: Value, leader: Value) =>
    `Broker ${broker}’s fetch from broker ${leader} gets no response.`,
  fetchFailed: (broker: Value, leader: Value, error: Value) =>
    `Broker ${broker}’s fetch from broker ${leader} fails with ${error}.`,
  fetchingStops: 'The follower stops fetching until it learns of a newer leader epoch.',
  retry: (delay: Value) => `The follower will retry in ${delay}.`,
  theLeader: 'the leader',
  leader: (leader: Value) => `broker ${leader}`,
  formerLeader: (leader: Value) => `its former leader (broker ${leader})`,
  truncatedAtDivergence: (broker: Value, from: Value, to: Value, leader: Value, removed: Value) =>
    `Broker ${broker} truncates its log from offset ${from} to ${to}, where it diverges from ${leader}. ${removed}.`,
  truncatedToHighWatermark: (broker: Value, from: Value, to: Value, removed: Value) =>
    `Broker ${broker} truncates its log from offset ${from} to ${to}, its own high watermark. ${removed}.`,
  withHighWatermarkWarning: (truncation: Value, highWatermark: Value) =>
    `${truncation} It warns that its high watermark was ${highWatermark}.`,
  truncatedToLeaderEnd: (broker: Value, from: Value, to: Value, leader: Value, removed: Value) =>
    `Broker ${broker} truncates its log from offset ${from} to ${to}. That is where the log of ${leader} ends. ${removed}.`,
  losesLog: (broker: Value, from: Value, removed: Value) =>
    `Broker ${broker} loses its entire log, which ended at offset ${from}. ${removed}.`,
  losesTail: (broker: Value, to: Value, removed: Value) =>
    `Broker ${broker} loses its unflushed records, starting at offset ${to}. ${removed}.`,
  truncated: (broker: Value, from: Value, to: Value, removed: Value) =>
    `Broker ${broker} truncates its log from offset ${from} to ${to}. ${removed}.`,
  neverCaughtUp: 'The follower has not caught up yet.',
  behind: (ago: Value) => `The follower is behind and was last caught up ${ago} ago.`,
  replicaOffline: (leader: Value) => `Broker ${leader}’s replica is offline.`,
});
