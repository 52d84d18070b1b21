import type { PartitionEvidence } from '../evidence';

/** A partition's history from one creation of its topic to the deletion. */
export interface Incarnation {
  readonly partition: PartitionEvidence;
  /** The index of its first state in the whole history. */
  readonly firstState: number;
}

const UNKNOWN_ONCE_DELETED = {
  minIsr: null,
  uncleanElection: null,
  lastOutput: null,
  rivalOutputs: [],
} as const satisfies Partial<PartitionEvidence>;

/** More than one if the topic was deleted and created again. Only the last has the outputs and the known settings. */
export function incarnationsOf(whole: PartitionEvidence): Incarnation[] {
  const { states, facts } = whole;
  if (facts.every(({ kind }) => kind !== 'topicDeleted'))
    return [{ partition: whole, firstState: 0 }];
  const ends = facts.flatMap(({ kind, afterState }, index) =>
    kind === 'topicDeleted' && afterState < states.length - 1
      ? { state: afterState + 1, fact: index + 1 }
      : [],
  );
  if (ends.length === 0) return [{ partition: whole, firstState: 0 }];
  return [{ state: 0, fact: 0 }, ...ends].map((start, index) => {
    const end = ends[index];
    const own = {
      states: states.slice(start.state, end?.state),
      facts: facts
        .slice(start.fact, end?.fact)
        .map((fact) => ({ ...fact, afterState: fact.afterState - start.state })),
    };
    const replicas = own.states.findLast((state) => state.replicas !== null)?.replicas ?? null;
    const ofDeleted = end === undefined ? {} : { replicas, ...UNKNOWN_ONCE_DELETED };
    return { partition: { ...whole, ...own, ...ofDeleted }, firstState: start.state };
  });
}

/** When the topic was deleted, if that ends the history. */
export function deletionTime({
  facts,
  states,
}: Pick<PartitionEvidence, 'facts' | 'states'>): number | null {
  const last = facts.at(-1);
  return last?.kind === 'topicDeleted' && last.afterState === states.length - 1 ? last.time : null;
}
