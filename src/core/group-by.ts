import { group } from 'd3';

/** d3's `group`, with a type that says that no group is empty. */
export function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key) {
  return group(items, keyOf) as Map<Key, Item[]> as Map<Key, [Item, ...Item[]]>;
}
