import { deepStrictEqual } from 'node:assert';

/** Each row must begin with the released cells. It uses Node's assertion, since both test runners call it. */
export function expectCsv(actual: string, released: string): void {
  // Trimming also removes a byte order mark.
  const rowsOf = (text: string) =>
    text
      .trim()
      .split(/\r?\n/)
      .map((row) => `${row},`);
  const expected = rowsOf(released);
  deepStrictEqual(
    rowsOf(actual).map((row, at) => row.slice(0, expected[at]?.length)),
    expected,
  );
}
