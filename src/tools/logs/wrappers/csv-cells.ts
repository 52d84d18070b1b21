interface Cells {
  readonly cells: readonly string[];
  /** The last cell is quoted and has no closing quote yet. */
  readonly isOpen: boolean;
}

export function splitCells(row: string, separator: string): Cells {
  const cells: string[] = [];
  for (let at = 0; ;) {
    const start = row[at] === ' ' ? at + 1 : at;
    const isQuoted = row[start] === '"';
    if (isQuoted) {
      const close = closingQuote(row, start + 1);
      cells.push(row.slice(start + 1, close < 0 ? row.length : close).replaceAll('""', '"'));
      if (close < 0) return { cells, isOpen: true };
      at = close;
    }
    const end = row.indexOf(separator, at);
    if (!isQuoted) cells.push(row.slice(at, end < 0 ? row.length : end));
    if (end < 0) return { cells, isOpen: false };
    at = end + 1;
  }
}

/** The position of the first quote that is not doubled, or -1. */
export function closingQuote(text: string, from: number): number {
  let at = text.indexOf('"', from);
  while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at;
}
