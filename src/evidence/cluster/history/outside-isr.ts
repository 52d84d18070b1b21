import { NO_LEADER, type PartitionEvidence } from '../../evidence';
import { isNextState } from '../../explain/partition';

/** Whether a state's leader was in neither the ISR nor the ELR before, in an election that is not marked clean or unclean. */
export function isElectedOutsideIsr(partition: PartitionEvidence, stateIndex: number): boolean {
  const { states, facts, uncleanElection } = partition;
  const [before, after] = [states[stateIndex - 1], states[stateIndex]];
  if (before === undefined || after?.unclean !== null || after.orderUnknown) return false;
  const { leader, isr } = after;
  // An unclean election leaves only the new leader in the ISR.
  if (leader === null || (isr?.length ?? 1) > 1) return false;
  const last = before.leader === NO_LEADER && !before.isr?.length ? states[stateIndex - 2] : before;
  if (!last?.isr?.length) return false;
  const eligible = [
    last.isr,
    last.elr,
    before.elr,
    ...facts.map((fact) =>
      fact.kind === 'detailsChanged' && fact.afterState === stateIndex - 1 ? fact.elr : null,
    ),
  ];
  if (eligible.some((brokers) => brokers?.includes(leader))) return false;
  // If a state may be missing in between, a rejoin is the likelier reason, unless the topic allows unclean elections.
  const isDirect =
    isNextState(before, after, partition) &&
    (last === before || isNextState(last, before, partition));
  return isDirect || uncleanElection?.value === true;
}
