import type { Limits } from './explore';
import type { RowId } from './result';

const RECORDS = 2;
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
    interruptions: isUnlimited ? Infinity : 2,
    repairsAnywhere: isUnlimited,
    statesMax: STATES_MAX,
  };
}
