import { FAMILY_OF_FORM, type Brokers, type PartitionEvidence } from '../../evidence';

/** Finds `ClusterHistory.loggingBrokers`. */
export class StateChangeWriters {
  private readonly brokers = new Set<number>();
  private hasController = false;

  add({ states, fromMetadataDump }: PartitionEvidence): void {
    this.hasController ||= fromMetadataDump;
    for (const { lines, offsets } of states) {
      // A shared incident keeps the offsets, but not who wrote a line.
      for (const { broker } of offsets) this.brokers.add(broker);
      for (const { form, writer } of lines) {
        if (form === 'changedPartition' || form === 'cachedLeaderInfo') this.hasController = true;
        else if (writer !== null && FAMILY_OF_FORM[form] === 'stateChangeLog')
          this.brokers.add(writer);
      }
    }
  }

  finish(): Brokers {
    return this.hasController ? [] : [...this.brokers];
  }
}
