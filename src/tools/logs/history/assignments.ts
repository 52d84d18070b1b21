/** Which brokers hold a partition at each of its states. Few lines list them, and a reassignment changes them. */
import { NO_BROKERS, type Brokers, type PartitionEvidence, type PartitionState } from '../evidence';
import { without } from '../explain/partition';
import { removedBy, type ReassignmentPeriod } from '../explain/reassignment-period';
import { lastAssignment, reassignmentsIn } from '../explain/reassignments';
import { beforeFirst } from './before-first';
import type { Outages } from './outages';

export class Assignments {
  /** The replicas that should be in sync at the end. */
  readonly last: Brokers;
  /** By the index of a state, the reassignment that runs during it, and the one that it ends. */
  private readonly running: (ReassignmentPeriod | undefined)[] = [];
  private readonly ended: (ReassignmentPeriod | undefined)[] = [];
  private readonly sizes: number[];

  constructor(partition: PartitionEvidence, outages: Outages) {
    const { states } = partition;
    for (const period of reassignmentsIn(partition)) {
      const end = period.to ?? states.length;
      for (let index = period.from; index < end; index++) this.running[index] = period;
      if (period.to !== null) this.ended[end] = period;
    }
    const replicas = lastAssignment(partition).replicas ?? this.isrMembers(partition, outages);
    this.last = without(replicas, this.beingAdded(states.length - 1));
    this.sizes = new Array<number>(states.length).fill(0);
    for (let index = states.length - 1, size = this.last.length; index >= 0; index--) {
      const listed = states[index]?.replicas;
      if (listed) size = without(listed, this.beingAdded(index)).length;
      this.sizes[index] = size;
      const period = this.ended[index];
      if (period?.isCompleted === true) size += period.removing.length - period.adding.length;
    }
  }

  /** The size of a full ISR. */
  sizeAt(stateIndex: number): number {
    return this.sizes[stateIndex] ?? 0;
  }

  /** These need not be in sync yet. */
  beingAdded(stateIndex: number): Brokers {
    return (this.running.length === 0 ? null : this.running[stateIndex]?.adding) ?? NO_BROKERS;
  }

  /** Whether a reassignment is why the broker leaves the ISR at this state. */
  movesOut(broker: number, { replicas }: PartitionState, stateIndex: number): boolean {
    return replicas?.includes(broker) === false || this.removedBy(stateIndex).includes(broker);
  }

  movesIn(broker: number, stateIndex: number): boolean {
    return this.beingAdded(stateIndex - 1).includes(broker);
  }

  private removedBy(stateIndex: number): Brokers {
    const period = this.ended[stateIndex];
    return period === undefined ? NO_BROKERS : removedBy(period);
  }

  /** The members of any ISR, except those that a reassignment took out since. */
  private isrMembers(partition: PartitionEvidence, outages: Outages): Brokers {
    const { states } = partition;
    const first = states.find(({ isr }) => isr !== null);
    let members = (first && beforeFirst(first, partition, outages).isr) ?? NO_BROKERS;
    for (let index = 0; index < states.length; index++) {
      members = without(members, this.removedBy(index));
      const added = without(states[index]?.isr ?? null, members);
      if (added.length > 0) members = [...members, ...added];
    }
    return members;
  }
}
