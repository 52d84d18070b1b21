import type { Brokers } from '../evidence';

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
