import type { Limits } from './explore';
import type { RowId } from './result';

/** Records that one run of the search writes. */
const RECORDS = 2;
/** States at which the search of a row gives up. Its verdict is then not known. */
const STATES_MAX = 300_000;
/** Up to this many replicas, every row places every action at every point. */
const UNLIMITED_REPLICAS = 3;

/** The rows whose number of states grows exponentially, or nearly so, with the number of brokers. */
const GROWING: readonly RowId[] = [
  'rolling-restart',
  'two-crashes',
  'alone-then-disk',
  'lag-then-crashes',
  'lag-then-disks',
  'power-loss',
];

export function limitsOf(id: RowId, replicas: number): Limits {
  const isUnlimited = replicas <= UNLIMITED_REPLICAS || !GROWING.includes(id);
  return {
    records: RECORDS,
    interruptions: isUnlimited ? Infinity : interruptionsOf(id, replicas),
    repairsAnywhere: isUnlimited,
    statesMax: STATES_MAX,
  };
}

/** Two crashes lose a record with acks=1 only if a second write and a crash both interrupt. */
function interruptionsOf(id: RowId, replicas: number): number {
  return replicas === UNLIMITED_REPLICAS + 1 || id === 'two-crashes' ? 2 : 1;
}
