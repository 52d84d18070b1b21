/** Finds the reassignments that no line tells of, but that a changed list of replicas shows. */
import type { Brokers, PartitionEvidence, PartitionState } from '../evidence';
import { without } from './partition';
import type { ReassignmentPeriod } from './reassignment-period';

/** In their order, and apart from the `logged` ones. */
export function inferredReassignmentsIn(
  { states }: PartitionEvidence,
  logged: readonly ReassignmentPeriod[],
): ReassignmentPeriod[] {
  // Nothing before one of these states can be compared with it.
  const beginnings = new Set<number>();
  for (const { from, to } of logged)
    for (let index = from; index <= (to ?? states.length); index++) beginnings.add(index);
  const periods: ReassignmentPeriod[] = [];
  let start = 0;
  for (const [end, { orderUnknown, replicas }] of states.entries()) {
    if (orderUnknown || beginnings.has(end)) start = end;
    if (replicas === null || end === start) continue;
    const period = reassignmentIn(states.slice(start, end + 1), replicas, start);
    if (period !== null) periods.push(period);
    start = end;
  }
  return periods;
}

/** The last of the states lists `replicas`, and the first has the index `start`. */
function reassignmentIn(
  states: readonly PartitionState[],
  replicas: Brokers,
  start: number,
): ReassignmentPeriod | null {
  const before = states[0]?.replicas ?? replicasBefore(states, replicas);
  const [adding, removing] = [without(replicas, before), without(before, replicas)];
  // A broker that was only removed may have left the ISR for any other reason.
  if (adding.length === 0) return null;
  const hasAny = (brokers: Brokers) => (state: PartitionState) =>
    brokers.some((broker) => state.isr?.includes(broker));
  const lastOld = Math.max(0, states.findLastIndex(hasAny(removing)));
  const done = states.findIndex(
    ({ isr }, index) => index > lastOld && adding.every((broker) => isr?.includes(broker)),
  );
  const to = done < 0 ? states.length - 1 : done;
  const firstNew = states.findIndex(hasAny(adding));
  const from = (firstNew < 1 ? to : firstNew) - 1;
  return { adding, removing, from: start + from, to: start + to, isCompleted: true };
}

/** Without an earlier list, the members that are no replicas any more were replaced by as many that joined last. */
function replicasBefore(states: readonly PartitionState[], replicas: Brokers): Brokers {
  const isrs = states.flatMap(({ isr }) => (isr === null ? [] : [isr]));
  const members = [...new Set(isrs.flat())];
  const gone = without([...new Set(isrs.slice(0, -1).flat())], replicas);
  const joined = without(members, [...(isrs[0] ?? []), ...gone]);
  if (gone.length === 0 || joined.length < gone.length) return replicas;
  return [...without(replicas, joined.slice(-gone.length)), ...gone];
}
