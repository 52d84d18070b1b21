// Source code is not executed, so these tell where a value that it states may not be the one in force.

import type { Line } from '../syntax/entry';

const CONDITION =
  /^[\s}]*(?:if\b(?! __name__)|else\b|elif\b|case\b|default:|switch\b|when\b|match\b|unless\b)/;
const USUAL_NAME = String.raw`\w{0,40}(?:conf|cfg|prop|setting|opt|param|kwargs|override|extra)\w{0,20}`;
const DEFAULTS = String.raw`\w{0,40}default(?:s|_?(?:conf|prop|setting|opt)\w{0,20})`;
/** A variable that is given a map or a configuration, or gets a value put into it. */
const VARIABLE =
  /\b\w{1,40}(?=\.(?:put|setProperty)\(|\[["']| :?= (?:\{|dict\(|new (?:Properties|HashMap)|.{0,30}Config))/g;
const VARIABLES_MAX = 50;

/** The numbers of the lines that have a condition, or are inside one. */
export function conditionalLines(code: readonly Line[]): Set<number> {
  const lines = new Set<number>();
  let outermost = Infinity;
  for (const [index, { text, number }] of code.entries()) {
    const indent = text.search(/\S/);
    if (indent < 0 || text.trim() === '{') continue;
    if (indent <= outermost) outermost = CONDITION.test(text) ? indent : Infinity;
    // A statement can span several lines.
    const next = code[index + 1]?.number ?? number + 1;
    if (outermost !== Infinity) for (let line = number; line < next; line++) lines.add(line);
  }
  return lines;
}

/** The last line that copies settings from elsewhere into a configuration; 0 if there is none. */
export function lastMerge(code: readonly Line[]): number {
  const variables = new Set(code.flatMap(({ text }) => text.match(VARIABLE) ?? []));
  const name =
    variables.size > VARIABLES_MAX
      ? String.raw`\w{1,40}`
      : `(?:${[USUAL_NAME, ...variables].join('|')})`;
  const merge = new RegExp(
    [
      String.raw`\b${name}(?:\.(?:update|putAll|load|merge)\b|::(?:put|set)| \|= |\[\w+\] ?=[^=]|\.(?:put|set\w*)\((?:\w{1,4}|\w+\.(?:getKey\(\)|Key)),)`,
      String.raw`(?:\*\*|\.\.\.|\b(?:Bind|assign|Unmarshal)\((?:.{1,60}, )?&?)${name}\b`,
      // Defaults that are combined with something else.
      String.raw`, ?${DEFAULTS}\)|\(${DEFAULTS}, ?\w|\b${DEFAULTS} [+|] `,
    ].join('|'),
    'i',
  );
  return code.findLast(({ text }) => merge.test(text))?.number ?? 0;
}
