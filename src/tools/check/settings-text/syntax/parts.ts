import { Boundary } from './boundaries';
import type { Line } from './entry';
import { SETTINGS_LIMITS } from '../limits';

/** One file, document or command's output within a pasted text. */
export interface Part {
  /** The file or container that a header or a prefix names. */
  readonly name: string | null;
  readonly lines: Line[];
}

const COLOUR = new RegExp(
  String.raw`(?:${String.fromCharCode(27)}|\^\[|\\u001b|\\033|\u241b)\[[\d;]{0,30}[mK]`,
  'g',
);
const QUOTE = /^ {0,3}(?:> ?){1,9}/;
const FILE = String.raw`[\w./~@-]{0,200}\.(?:properties|ya?ml|json|conf|cfg|env|tf|tfvars|log|txt|j2|java|go|py|[jt]s|cs|sh)(?:\.(?:bak|orig|old))?`;
/** What grep, `docker compose logs` and `kubectl logs --prefix` put before a line. */
const SOURCE_PREFIX = new RegExp(
  String.raw`^(?:(${FILE}|[\w.~-]{0,80}/[\w./-]{1,200}(?=:\d+:|:[\w.]+=))(?::\d+:|-\d+-|:(?! ?$| [|>])|-(?=\s|[\w.]+=))|([\w-]{1,80}) {1,80}\| (?!\w+ *\|?$)|\[pod/([^\]]{1,200})\] )`,
);
/** From `cat -n`, `grep -n` and `bat`. */
const LINE_NUMBER =
  /^(?: {0,8}\d{1,6}(?:\t| {1,4}[\u2502|] ?)|[ \d]{5}\d$|\d{1,6}[:-](?!\d)| {2,6}\d{1,4} {2})/;
const HEADER = new RegExp(String.raw`^(?:==> (.{1,200}) <==|(?:#+|//|\$ cat) (${FILE}):?)$`);
const SEPARATOR = /^(?:---|```)/;
/** A command, a logged configuration, or another branch of a template. */
const START =
  /^\$ |^(?:sudo )?(?:docker|podman) run |\b[A-Z]\w{1,40}Config values:|^ {0,40}\{[{%][-~ ]*el(?:se|if)\b/;
/** A line of `kafka-topics --describe`. The first one ends the document above it. */
const DESCRIBED = /^\s{0,16}Topic: ?\S{1,250}\s{1,250}(?:TopicId|Partition)/;

/** Splits a text into its parts, and removes what terminals, mail and chat add to each line. */
export function partsOf(text: string, file: string | null): Part[] {
  const parts: Part[] = [];
  const open = new Map<string | undefined, { part: Part; boundary: Boundary }>();
  const isDiff = /^@@ -\d/m.test(text);
  const rawLines = plain(text).split(/\r\n?|\n/, SETTINGS_LIMITS.lines + 1);
  if (rawLines.length > SETTINGS_LIMITS.lines) throw new RangeError('too many lines');
  for (const [index, raw] of rawLines.entries()) {
    const unquoted = raw.replace(QUOTE, '').trimEnd();
    if (isDiff && unquoted.startsWith('-')) continue;
    const [prefix = '', ...names] = SOURCE_PREFIX.exec(unquoted) ?? [];
    const source = names.find(Boolean);
    const line = unquoted.slice(prefix.length).replace(isDiff ? /^[+ ]/ : LINE_NUMBER, '');
    const header = HEADER.exec(line)?.slice(1).find(Boolean);
    const isSeparator = header !== undefined || SEPARATOR.test(line);
    let current = open.get(source);
    const startsOutput =
      DESCRIBED.test(line) && !DESCRIBED.test(current?.part.lines[0]?.text ?? '');
    const starts = isSeparator || startsOutput || START.test(line);
    if (current === undefined || starts || current.boundary.isCrossedBy(line)) {
      current = { part: { name: header ?? source ?? file, lines: [] }, boundary: new Boundary() };
      open.set(source, current);
      parts.push(current.part);
    }
    if (isSeparator) continue;
    current.boundary.add(line);
    current.part.lines.push({ number: index + 1, text: line });
  }
  return parts.filter(({ lines }) => lines.length > 0);
}

function plain(text: string): string {
  return text
    .replace(COLOUR, '')
    .replace(/[\ufeff\u200b]/g, '')
    .replace(/[\u00a0\u202f\u3000]|&nbsp;/g, ' ')
    .replace(/[！-～]/g, (wide) => wide.normalize('NFKC'))
    .replace(/[“”‘’]|&quot;/g, '"')
    .replace(/[−–](?=1)/g, '-')
    .replaceAll('&gt;', '>');
}
