import { FAMILY_OF_FORM, type Brokers, type PartitionEvidence } from '../../evidence';

/** Finds `ClusterHistory.loggingBrokers`. */
export class StateChangeWriters {
  private readonly brokers = new Set<number>();
  private hasController = false;

  add({ states, fromMetadataDump }: PartitionEvidence): void {
    this.hasController ||= fromMetadataDump;
    for (const { lines } of states) {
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
