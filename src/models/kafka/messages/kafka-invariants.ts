import { messages, type Value } from '#i18n/messages';

/** The invariants checked on every Kafka frame. Keys that start with “broken” describe a violation. */
export const kafkaInvariantMessages = messages('kafka-invariants', {
  nobody: 'no broker',
  quorumSuperset: 'The leader’s maximal ISR includes every member of the controller’s ISR.',
  brokenQuorum: (broker: Value, leader: Value, counted: Value) =>
    `Broker ${broker} is in the controller’s ISR, but the leader, broker ${leader}, only waits for ${counted}.`,
  brokenEpochLed: (epoch: Value, was: Value, is: Value) =>
    `Epoch ${epoch} was led by ${was} and is now led by ${is}.`,
  brokenBothLead: (one: Value, other: Value, epoch: Value) =>
    `Brokers ${one} and ${other} both act as leader in epoch ${epoch}.`,
  brokenNotRegistered: (broker: Value, epoch: Value, registered: Value) =>
    `Broker ${broker} acts as leader in epoch ${epoch}, but the controller elected ${registered}.`,
  epochsNeverFall:
    'The leader epoch and partition epoch never decrease, on the controller or on any broker.',
  brokenLeaderEpochFell: (was: Value, is: Value) =>
    `The controller’s leader epoch decreased from ${was} to ${is}.`,
  brokenPartitionEpochFell: (was: Value, is: Value) =>
    `The controller’s partition epoch decreased from ${was} to ${is}.`,
  brokenEpochFell: (broker: Value) => `An epoch decreased on broker ${broker}.`,
  registrationShape:
    'The ISR and ELR are disjoint sets of replicas. If there is a leader, the ISR contains it and no fenced broker.',
  brokenIsrSet: (isr: Value) => `The ISR ${isr} is not a valid set of replicas.`,
  brokenElrSet: (elr: Value) => `The ELR ${elr} is not a valid set of replicas.`,
  brokenInBoth: (broker: Value) => `Broker ${broker} is in both the ISR and the ELR.`,
  brokenElrLeft: (isr: Value, elr: Value) =>
    `The ISR ${isr} satisfies min.insync.replicas, but the ELR is still ${elr}.`,
  brokenLeaderOutside: (leader: Value, isr: Value) =>
    `The leader, broker ${leader}, is not in the ISR ${isr}.`,
  brokenIsrEmpty: 'The ISR is empty although ELR is disabled.',
  brokenFencedInIsr: (broker: Value) => `Broker ${broker} is fenced but still in the ISR.`,
  uncleanExclusion:
    'With ELR enabled, a broker stays out of the ISR and the ELR after an unclean shutdown, until it has caught up.',
  brokenUncleanBack: (broker: Value) =>
    `Broker ${broker} is still in the ISR or ELR after an unclean shutdown.`,
  brokenUncleanJoins: (broker: Value, end: Value) =>
    `Broker ${broker} is elected with LEO ${end} after an unclean shutdown. Kafka does this as a last resort, although the broker may have lost unflushed records.`,
  noCommittedLoss: 'Every elected leader has all committed records.',
  brokenCommittedLoss: (leader: Value, offset: Value) =>
    `Broker ${leader} is the leader but is missing the committed record at offset ${offset}.`,
  ackedAllDurable:
    'A record acknowledged with acks=all is committed and stays in the leader’s log.',
  brokenAckedAbove: (end: Value, exposed: Value) =>
    `A write ending at offset ${end} was acknowledged, but the high watermark never exceeded ${exposed}.`,
  brokenAckedMissing: (offset: Value, leader: Value) =>
    `The record at offset ${offset} was acknowledged with acks=all but is missing from the leader, broker ${leader}.`,
  brokenAckedLoss: (leader: Value, offset: Value) =>
    `Broker ${leader} is the leader but is missing the record at offset ${offset}, which was acknowledged with acks=all.`,
  consistentRead:
    'Consumers always read the same record at a given offset below the high watermark.',
  brokenRead: (broker: Value, offset: Value) =>
    `Broker ${broker} serves a different record at offset ${offset} than consumers could read before.`,
  isrHoldsCommitted: 'Every running member of the ISR and ELR has all committed records.',
  brokenIsrLacks: (broker: Value, offset: Value) =>
    `Broker ${broker} can be elected but is missing the committed record at offset ${offset}.`,
  highWatermarkInsideLog: 'A replica’s high watermark never exceeds its log end offset.',
  brokenMarkOutside: (broker: Value, highWatermark: Value, end: Value) =>
    `Broker ${broker}’s high watermark is ${highWatermark}, but its log ends at offset ${end}.`,
  termHighWatermarkNeverFalls:
    'Within a leader epoch, the leader’s high watermark never decreases.',
  brokenTermMark: (leader: Value, was: Value, is: Value) =>
    `Broker ${leader}’s high watermark decreased from ${was} to ${is} while it was the leader.`,
  highWatermarkNeedsMinIsr:
    'The high watermark does not advance while the ISR is below min.insync.replicas.',
  brokenMinIsr: (leader: Value, highWatermark: Value, size: Value, least: Value) =>
    `Broker ${leader} advanced the high watermark to ${highWatermark} with an ISR size of ${size}, below min.insync.replicas (${least}).`,
  countsSameEpochOnly: 'Only fetches in the current leader epoch advance the high watermark.',
  none: 'none',
  brokenOtherEpoch: (leader: Value, epoch: Value, broker: Value, fetched: Value) =>
    `Broker ${leader}, the leader in epoch ${epoch}, relies on a fetch by broker ${broker} from another epoch (${fetched}).`,
  epochOffsetUnique: 'A leader epoch and an offset identify the same record on every replica.',
  brokenUnique: (one: Value, other: Value, epoch: Value, offset: Value) =>
    `Brokers ${one} and ${other} have different records at offset ${offset} in epoch ${epoch}.`,
  epochsRiseAlongLog: 'Leader epochs never decrease within a log.',
  brokenRise: (broker: Value, epoch: Value, offset: Value, former: Value) =>
    `Broker ${broker} has a record from epoch ${epoch} at offset ${offset}, after one from epoch ${former}.`,
  epochCacheFits:
    'The leader epoch cache is in increasing order and matches the epoch of every record.',
  brokenCacheRise: (broker: Value, epoch: Value) =>
    `Broker ${broker}’s leader epoch cache is out of order at epoch ${epoch}.`,
  brokenCacheAbove: (broker: Value, epoch: Value, start: Value, end: Value) =>
    `Broker ${broker}’s leader epoch cache starts epoch ${epoch} at offset ${start}, beyond its LEO (${end}).`,
  nothing: 'nothing',
  brokenCacheOther: (broker: Value, epoch: Value, offset: Value, said: Value) =>
    `Broker ${broker} has a record from epoch ${epoch} at offset ${offset}, but its leader epoch cache says ${said}.`,
  idempotence:
    'Within a producer epoch, each sequence number appears once, in order, in the leader’s log.',
  brokenSequence: (
    producer: Value,
    batch: { readonly epoch: Value; readonly sequence: Value },
    former: Value,
    next: Value,
  ) =>
    `Producer ${producer} has a batch with epoch ${batch.epoch} and sequence ${batch.sequence}, but sequence ${next} of epoch ${former} was expected.`,
});
