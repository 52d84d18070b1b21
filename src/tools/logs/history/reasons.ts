/**
 * Why brokers leave and rejoin one partition's ISR. A broker that leaves has the first of these reasons that fits: a
 * reassignment, its own outage, and lag if the leader made the change.
 */
import type { PartitionState } from '../evidence';
import type { Assignments } from './assignments';
import { CLOCK_SKEW_MS, type Bounds } from './bounds';
import type { Change, Movement } from './change';
import { mayBeLink } from './outage-lines';
import { showsDeparture, type Outage, type Outages } from './outages';

interface Removal {
  readonly time: Bounds | null;
  /** The first state without the broker. */
  readonly state: PartitionState;
  readonly stateIndex: number;
  readonly isByLeader: boolean;
  /** When a line last had the broker in the ISR. */
  readonly lastSeenAt: number | null;
}

export class Reasons {
  /** Why each broker that is out of the ISR left it, and when. */
  private readonly absent: { readonly movement: Movement; readonly time: number }[] = [];
  /** The outages that have changed the partition already. */
  readonly used = new Set<Outage>();

  constructor(
    private readonly outages: Outages,
    private readonly assignments: Assignments,
  ) {}

  /** The outages that keep brokers out of the ISR. */
  get absences(): Outage[] {
    return this.absent.flatMap(({ movement: each }) =>
      each.reason === 'outage' && each.outage.removal !== null ? each.outage : [],
    );
  }

  note(change: Change): void {
    const { absent } = this;
    for (const movement of change.left) {
      const at = this.positionOf(movement.broker);
      absent[at] = { movement, time: change.time?.latest ?? -Infinity };
      if (movement.reason === 'outage') this.used.add(movement.outage);
    }
    if (change.source !== 'inferred')
      for (const { broker } of change.joined) absent.splice(this.positionOf(broker), 1);
  }

  /** In `absent`, or else its end. */
  private positionOf(broker: number): number {
    const at = this.absent.findIndex(({ movement }) => movement.broker === broker);
    return at < 0 ? this.absent.length : at;
  }

  ofRemoval(
    broker: number,
    { time, state, stateIndex, isByLeader, lastSeenAt }: Removal,
  ): Movement {
    const { outages } = this;
    if (this.assignments.movesOut(broker, state, stateIndex))
      return { broker, reason: 'reassignment' };
    if (outages.all.length === 0) return { broker, reason: isByLeader ? 'lag' : 'unknown' };
    // An outage is over for this partition once a later ISR has the broker.
    const inSyncAt = (lastSeenAt ?? -Infinity) - CLOCK_SKEW_MS;
    // A start alone may be the broker's first, unless an earlier line has it in the ISR.
    const wasRunningBefore = ({ began }: Outage): boolean =>
      began === null || (lastSeenAt ?? Infinity) + CLOCK_SKEW_MS < began.latest;
    const possible = (
      time === null
        ? [outages.atLine(broker, state.lines[0]?.line ?? 0)]
        : outages.during(broker, time)
    ).filter(
      (outage) =>
        outage !== undefined &&
        !this.used.has(outage) &&
        (outage.removal?.time.latest ?? Infinity) >= inSyncAt &&
        (showsDeparture(outage) || (!isByLeader && wasRunningBefore(outage))) &&
        !mayBeLink(outage),
    );
    // A failed directory takes only some replicas offline, and any other outage takes all of them.
    const own =
      possible.find(
        (outage) =>
          !outage?.hasFailedDirectory &&
          (outage === possible[0] || (outage?.began?.latest ?? Infinity) <= (time?.latest ?? 0)),
      ) ?? possible[0];
    if (own !== undefined) return { broker, reason: 'outage', outage: own };
    return { broker, reason: isByLeader ? 'lag' : 'unknown' };
  }

  /** A follower that went down after its removal comes back from that outage. */
  ofReturn(broker: number, { time, lines }: PartitionState, stateIndex: number): Movement {
    const { outages } = this;
    if (this.assignments.movesIn(broker, stateIndex)) return { broker, reason: 'reassignment' };
    const absence = this.absent.at(this.positionOf(broker));
    const outage =
      time === null
        ? outages.atLine(broker, lines[0]?.line ?? 0)
        : outages.latest(broker, time + CLOCK_SKEW_MS);
    const isLater =
      outage !== undefined &&
      !mayBeLink(outage) &&
      (outage.began?.latest ?? Infinity) > (absence?.time ?? -Infinity) &&
      (outage.began?.latest ?? 0) <= (time ?? 0);
    if (
      isLater ||
      (outage !== undefined && absence?.movement.reason === 'unknown' && !mayBeLink(outage))
    )
      return { broker, reason: 'outage', outage };
    return absence === undefined || absence.movement.reason === 'reassignment'
      ? { broker, reason: 'unknown' }
      : absence.movement;
  }
}
