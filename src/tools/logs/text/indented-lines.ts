// Joins a log line that a person has wrapped and indented, as in a ticket or a mail:
//
//   [2025-03-04 10:15:02,123] INFO [Partition t-0 broker=1] Shrinking ISR
//       from 1,2,3 to 1,2. (kafka.cluster.Partition)
//
// A warning or an error with a known message is joined without an indent too, up to its logger or its last number.
import { messageIn } from '../known-messages/match';
import { endsInNumber, hasMessage } from './damage';
import { LINES_EXAMINED } from './line-ends';
import { isToolLine, LONGEST, unquoted } from './wrapped-rows';

const LEVEL = String.raw`\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b`;
/** A time with a level, a time whose level is on the next line, or a record of kafka-dump-log.sh. */
const PREFIX = new RegExp(
  String.raw`\d:\d\d:\d\d(?:\S*$|.*${LEVEL})|${LEVEL}.*\d:\d\d:\d\d|\| offset: \d`,
);
/** Kafka ends a line with its logger, which a thread may follow. */
const LOGGER = /\(\w+(?:\.[\w$]+)+(?::\d+)?\)(?: \[[^\]]*\])?$/;
const WARNING = /\d:\d\d:\d\d\S* (?:WARN|ERROR|FATAL)\b/;
const EXCEPTION = /^\w+(?:\.[\w$]+)+(?:Exception|Error)\b/;
const WARNING_PARTS_MAX = 12;
/** Programs indent stack traces, settings, JSON and tables. */
const PRINTED = /^(?:at [\w.$/<>]+\(|\.\.\. |Caused by:|[\w.]+ =|"[^"]*" ?:)| \| | {3}/;

/** Nobody wraps a long text by hand, so only a file's first lines are examined. */
export class IndentedLines {
  private examined = 0;
  /** The last line with its continuations, which the next text may continue. */
  private held: string[] = [];
  private whole = '';
  /** Some part of `held` has no indent, so `whole` does not have it. */
  private isFlat = false;

  get isDone(): boolean {
    return this.examined >= LINES_EXAMINED;
  }

  /** Takes whole lines, and returns those that are complete. A joined line leaves an empty one, so the numbers stay. */
  push(text: string): string {
    let complete = '';
    let start = 0;
    for (; start < text.length && !this.isDone; this.examined++) {
      const end = text.indexOf('\n', start);
      const line = text.slice(start, end);
      start = end + 1;
      const whole: string | null = this.isFlat ? null : joined(this.whole, line);
      if (whole === null && continuesWarning(this.held, line)) this.isFlat = true;
      else if (whole === null) complete += this.release();
      this.whole = whole ?? line;
      this.held.push(line);
    }
    return this.isDone ? complete + this.release() + text.slice(start) : complete;
  }

  /** Another program may indent anything below its log line, so the parts stay apart unless they make a line of Kafka's. */
  release(): string {
    const parts = this.held.splice(0);
    const whole = this.isFlat ? warningOf(parts) : this.whole;
    this.whole = '';
    this.isFlat = false;
    if (parts.length > 1 && (hasMessage(whole) || endsWithLogger(whole)))
      return whole + '\n'.repeat(parts.length);
    return parts.map((part) => `${part}\n`).join('');
  }
}

/** The two lines as one, or null if `next` does not continue a log line. */
function joined(line: string, next: string): string | null {
  if (line.length + next.length > LONGEST || indentOf(next) <= indentOf(line)) return null;
  const [start, rest] = [line.trimEnd(), unquoted(next).trim()];
  const isWhole = /^\{.*\}$/.test(start) || isToolLine(start) || endsWithLogger(start);
  if (isWhole || rest === '') return null;
  if (PRINTED.test(rest) || isToolLine(rest) || hasPrefix(rest)) return null;
  if (hasMessage(start) && hasMessage(rest)) return null;
  // People often leave out the time and the level.
  if (!hasPrefix(start) && (hasMessage(rest) || !hasMessage(`${start} ${rest}`))) return null;
  const seam = start.slice(-2) + '\n' + rest.slice(0, 2);
  // These digits may be one number or two.
  if (/\d\n\d/.test(seam)) return null;
  return start + (/\d,\n\d|\n[,.]/.test(seam) ? '' : ' ') + rest;
}

function continuesWarning(parts: readonly string[], next: string): boolean {
  const [first = ''] = parts;
  if (parts.length >= WARNING_PARTS_MAX || !WARNING.test(first.slice(0, 300))) return false;
  const soFar = parts.map(unquoted).join('').trimEnd();
  const rest = unquoted(next).trim();
  if (soFar.length + rest.length > LONGEST || endsWithLogger(soFar) || rest === '') return false;
  if (endsMessage(parts.map((part) => unquoted(part).trim()).join(' ')) && !/^[\d(]/.test(rest))
    return false;
  return !PRINTED.test(rest) && !isToolLine(rest) && !hasPrefix(rest);
}

/**
 * The parts as one line, or nothing if they make no known warning. A terminal breaks a line at a fixed width, even inside
 * a word, and mail breaks it at a space, which it drops.
 */
function warningOf(parts: readonly string[]): string {
  const bare = parts.map((part) => part.replace(/\r$/, ''));
  const texts = bare.map((part, index) => (index === 0 ? part : unquoted(part)));
  const [atWidth, atSpaces] = [texts.join(''), texts.map((text) => text.trim()).join(' ')];
  const hasOneWidth = bare.slice(0, -1).every(({ length }) => length === bare[0]?.length);
  // These digits may be one number or two.
  const splitsNumber = /\d\n\d/.test(texts.join('\n'));
  // An exception is printed below its line, and may end in a number too.
  const hasException = texts.slice(1).some((text) => EXCEPTION.test(text));
  const [one, other] = [hasOneWidth ? atWidth : '', splitsNumber ? '' : atSpaces].flatMap(
    (text) => {
      const match =
        endsWithLogger(text.trimEnd()) || (!hasException && endsMessage(text))
          ? messageIn(text)
          : null;
      return match === null ? [] : { text, partition: match.partition };
    },
  );
  if (one === undefined || other === undefined) return one?.text ?? '';
  // Both make a known message. The words are whole in the one that has more of what the readers look for.
  const rank = ({ text, partition }: typeof one) =>
    Number(partition !== null) + Number(hasMessage(text));
  const endsClause = /[,:\]]$/.test(texts[0] ?? '');
  return (rank(other) - rank(one) || Number(endsClause)) > 0 ? other.text : one.text;
}

/** Not every layout has a logger. */
function endsMessage(text: string): boolean {
  return endsInNumber(text.trimEnd());
}

function hasPrefix(line: string): boolean {
  return PREFIX.test(line.slice(0, 300));
}

function endsWithLogger(line: string): boolean {
  return LOGGER.test(line.slice(-300));
}

function indentOf(line: string): number {
  return unquoted(line).search(/\S|$/);
}
