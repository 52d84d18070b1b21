// Source code is not executed, so these tell where a value that it states may not be the one in force.

import type { Line } from '../syntax/entry';

const CONDITION =
  /^[\s}]*(?:if\b(?! __name__)|else\b|elif\b|case\b|default:|switch\b|when\b|match\b|unless\b)/;
const CONFIGURATION = String.raw`\w{0,40}(?:conf|cfg|prop|setting|opt|param|kwargs|override|extra)\w{0,20}`;
const MERGE = new RegExp(
  [
    String.raw`\b${CONFIGURATION}(?:\.(?:update|putAll|load|merge)\b| \|= |\[\w+\] ?=[^=]|\.(?:put|set\w*)\(\w{1,4}(?:\.getKey\(\))?,)`,
    String.raw`(?:\*\*|\.\.\.|\b(?:Bind|assign|Unmarshal)\((?:.{1,60}, )?&?)${CONFIGURATION}`,
  ].join('|'),
  'i',
);

/** Whether a line has a condition, or is directly inside one. */
export function isConditional(code: readonly Line[], line: number): boolean {
  const index = code.findLastIndex(({ number }) => number <= line);
  const own = code[index]?.text ?? '';
  const indent = own.search(/\S/);
  const outer = code.findLast(
    ({ text }, at) => at < index && text.search(/\S/) < indent && text.trim() !== '{',
  );
  return CONDITION.test(own) || CONDITION.test(outer?.text ?? '');
}

/** The last line that copies settings from elsewhere into a configuration; 0 if there is none. */
export function lastMerge(code: readonly Line[]): number {
  return code.findLast(({ text }) => MERGE.test(text))?.number ?? 0;
}
