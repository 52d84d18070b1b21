/** Sorts files by their paths, level by level, as a folder is read. */
export function inFolderOrder<Item>(items: Iterable<Item>, pathOf: (item: Item) => string): Item[] {
  return Array.from(items, (item) => ({ item, key: pathOf(item).replaceAll('/', '\0') }))
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ item }) => item);
}
