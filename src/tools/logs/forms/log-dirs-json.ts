// The output of `kafka-log-dirs --describe`. The order of the keys differs between versions.
//
//   {"brokers":[{"broker":1,"logDirs":[{"partitions":[{"partition":"t-0","size":9,"offsetLag":0,"isFuture":false}],
//     "error":null,"logDir":"/disk0"}]}],"version":1}
import { LIMITS } from '../limits';
import type { Findings } from '../store/findings';
import type { Moment } from '../store/moment';
import { detach } from '../text/detach';
import { parseObject } from '../wrappers/json-line';
import type { Family, LineReader } from './family';
import { kcatJson } from './kcat-json';

const COMPACT_START =
  /^[^{]{0,200}\{(?:"version": ?1, ?)?"brokers": ?\[\{(?="broker": ?\d+, ?"logDirs")/;
const INDENTED_BROKER = /^[\s>]*"broker": (\d{1,10}),\s*$/;
const INDENTED_START = /^[\s>]*"logDirs": \[/;
const INDENTED = /^[\s>]*(?:[[\]{}]|"\w+": (?:\[\]?|-?\d+|true|false|null|".*")),?\s*$/;
const TOKEN =
  /"(broker|partition|isFuture|logDir|error)": ?(?:"((?:[^"\\]|\\.){0,2000})"|(\w{1,10}))|[{}]/g;
const PREAMBLE =
  /^[\s>]*(?:Querying brokers for log directories information|Received log directory information from brokers [\d,]*)\s*$/;

/** How many objects are open. */
const DEPTH = { closed: 0, broker: 2, directory: 3, replica: 4 };

/**
 * The JSON of `kafka-log-dirs`, and that of kcat, which has some of the same keys. It is read token by token, because it
 * may be huge or indented. A line that is cut off stays unrecognized, so that it puts a describe output in doubt.
 */
export const toolJson: Family = (findings, line, fileName) => {
  let depth = DEPTH.closed;
  let broker: number | null = null;
  let path: string | null = null;
  let partitions: string[] = [];
  let partition: string | null = null;
  let isCurrent = false;
  let hasError = false;
  /** A directory has failed, but its broker was not named before it. */
  let hasUnplacedError = false;
  /** The line before was a part of a line that is too long to be held. */
  let isInsideLine = false;
  let last = { ordinal: -1, isRecognised: false };

  function readValue(key: string, quoted: string | undefined, bare: string | undefined): void {
    if (key === 'broker') broker = /^\d+$/.test(bare ?? '') ? Number(bare) : null;
    else if (key === 'partition') partition = quoted ?? null;
    else if (key === 'isFuture') isCurrent = bare === 'false';
    else if (key === 'logDir') path = quoted === undefined ? null : unescaped(quoted);
    else hasError = bare !== 'null';
  }

  function closeObject(): void {
    if (depth === DEPTH.replica) {
      if (partition !== null && isCurrent && partitions.length < LIMITS.partitions)
        partitions.push(detach(partition));
      [partition, isCurrent] = [null, false];
    } else if (depth === DEPTH.directory) {
      if (broker !== null && path !== null)
        for (const each of partitions) findings.directories.addListed(each, broker, path);
      if (hasError && broker !== null)
        addFailure(findings, broker, path ?? '', findings.outputs.momentOfQuery(line));
      else hasUnplacedError ||= hasError;
      [path, partitions, hasError] = [null, [], false];
    } else if (depth === DEPTH.broker) broker = null;
    depth--;
  }

  function readTokens(from: number): boolean {
    const { text, ordinal } = line;
    TOKEN.lastIndex = from;
    for (let match; depth > DEPTH.closed && (match = TOKEN.exec(text)) !== null;) {
      if (match[1] !== undefined) readValue(match[1], match[2], match[3]);
      else if (match[0] === '{') depth++;
      else closeObject();
    }
    const isEnded = depth === DEPTH.closed && text.slice(TOKEN.lastIndex).trim() === '';
    isInsideLine = text.length > LIMITS.lineCharacters / 2 && text.endsWith('},');
    const continues = depth > DEPTH.closed && (isInsideLine || INDENTED.test(text));
    line.readNextLine = continues ? readNext : null;
    last = { ordinal, isRecognised: (isEnded || continues) && !hasUnplacedError };
    hasUnplacedError &&= isInsideLine;
    return last.isRecognised;
  }

  function readNext(): boolean {
    return (isInsideLine || INDENTED.test(line.text)) && readTokens(0);
  }

  function begin(from: number): boolean {
    [depth, path, partitions, partition, hasError] = [DEPTH.broker, null, [], null, false];
    findings.queryOutputs++;
    return readTokens(from);
  }

  /** Gives a line that is not from `kafka-log-dirs` to `other`. */
  const readOr =
    (other: LineReader): LineReader =>
    (text, at) => {
      if (last.ordinal === line.ordinal) return last.isRecognised;
      const [start] = COMPACT_START.exec(text) ?? [];
      return start === undefined ? other(text, at) : begin(start.length);
    };
  const readPreamble: LineReader = (text) => PREAMBLE.test(text);

  const kcat = Object.entries(kcatJson(findings, line, fileName));
  return {
    ...Object.fromEntries(kcat.map(([keyword, read]) => [keyword, readOr(read)])),
    '"broker":': readOr((text) => {
      const [, id] = INDENTED_BROKER.exec(text) ?? [];
      broker = id === undefined ? null : Number(id);
      return false;
    }),
    '"logDirs":': readOr((text) => broker !== null && INDENTED_START.test(text) && begin(0)),
    'Querying brokers for log': readPreamble,
    'Received log directory': readPreamble,
  };
};

/** A newer describe output outweighs the failure. Only a restart brings a failed directory back (SF-1). */
function addFailure(findings: Findings, broker: number, path: string, moment: Moment): void {
  findings.directories.addFailed(broker, path, ({ directory }) => {
    const events = findings.brokers.events().filter((event) => event.broker === broker);
    const failure = events.findLastIndex(({ kind }) => kind === 'logDirFailed');
    const isRepairLogged =
      events[failure]?.lines.some(({ text }) => text.includes(`${directory} `)) === true &&
      events.slice(failure).some(({ kind }) => kind === 'registered' || kind === 'restarted');
    return findings.outputs.showsRecovery(broker, moment, isRepairLogged);
  });
}

function unescaped(quoted: string): string | null {
  const value = parseObject(`{"value":"${quoted}"}`)?.['value'];
  return typeof value === 'string' ? value : null;
}
