import type { Brokers } from '../evidence';
import type { Details } from '../store/observation';

/** The lists that can change within one state. */
export const CHANGING_LISTS = [
  'replicas',
  'elr',
  'lastKnownElr',
  'addingReplicas',
  'removingReplicas',
  'offlineReplicas',
] as const;
export type Lists = Record<(typeof CHANGING_LISTS)[number], Brokers | null>;

export const NO_LISTS: Readonly<Lists> = {
  replicas: null,
  elr: null,
  lastKnownElr: null,
  addingReplicas: null,
  removingReplicas: null,
  offlineReplicas: null,
};

/** The lists of a later line that may not have held when the state began: those of a reassignment, and offline replicas. */
export function listsAddedBy(later: Details, state: Lists): (keyof Lists)[] {
  const isReassigning = ({ addingReplicas, removingReplicas }: Details | Lists): boolean =>
    Boolean(addingReplicas?.length) || Boolean(removingReplicas?.length);
  const hasBegun = isReassigning(later) && !isReassigning(state);
  return [
    ...(hasBegun ? (['replicas', 'addingReplicas', 'removingReplicas'] as const) : []),
    ...(later.offlineReplicas?.length ? (['offlineReplicas'] as const) : []),
  ];
}
