import { murmur2 } from '../clients/producer/murmur2';

/** MP-14: the number of a key's partition, whether or not that has a leader. */
export function partitionForKey(key: string, partitions: number): number {
  return (murmur2([...new TextEncoder().encode(key)]) & 0x7fffffff) % partitions;
}
