// Joins a log line that a person has wrapped and indented, as in a ticket or a mail:
//
//   [2025-03-04 10:15:02,123] INFO [Partition t-0 broker=1] Shrinking ISR
//       from 1,2,3 to 1,2. (kafka.cluster.Partition)
import { hasMessage } from './damage';
import { LINES_EXAMINED } from './line-ends';
import { isToolLine, LONGEST, unquoted } from './wrapped-rows';

const LEVEL = String.raw`\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b`;
/** A time with a level, a time whose level is on the next line, or a record of kafka-dump-log.sh. */
const PREFIX = new RegExp(
  String.raw`\d:\d\d:\d\d(?:\S*$|.*${LEVEL})|${LEVEL}.*\d:\d\d:\d\d|\| offset: \d`,
);
/** Kafka ends a line with its logger, which a thread may follow. */
const LOGGER = /\(\w+(?:\.[\w$]+)+(?::\d+)?\)(?: \[[^\]]*\])?$/;
/** Programs indent stack traces, settings, JSON and tables. */
const PRINTED = /^(?:at [\w.$/<>]+\(|\.\.\. |Caused by:|[\w.]+ =|"[^"]*" ?:)| \| | {3}/;

/** Nobody wraps a long text by hand, so only a file's first lines are examined. */
export class IndentedLines {
  private examined = 0;
  /** The last line with its continuations, which the next text may continue. */
  private held: string[] = [];
  private whole = '';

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
      const whole = joined(this.whole, line);
      if (whole === null) complete += this.release();
      this.whole = whole ?? line;
      this.held.push(line);
    }
    return this.isDone ? complete + this.release() + text.slice(start) : complete;
  }

  /** Another program may indent anything below its log line, so the parts stay apart unless they make a line of Kafka's. */
  release(): string {
    const { whole } = this;
    const parts = this.held.splice(0);
    this.whole = '';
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

function hasPrefix(line: string): boolean {
  return PREFIX.test(line.slice(0, 300));
}

function endsWithLogger(line: string): boolean {
  return LOGGER.test(line.slice(-300));
}

function indentOf(line: string): number {
  return unquoted(line).search(/\S|$/);
}
