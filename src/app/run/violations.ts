import type { InvariantInfo } from '../../worker/protocol';

/** An invariant's first violation in each partition. With a partition open, those in the others are left out. */
export function violationsIn({ broken }: InvariantInfo, open: string | null) {
  const all = broken === null ? [] : [broken, ...(broken.later ?? [])];
  return all.filter(({ partition = open }) => open === null || partition === open);
}
