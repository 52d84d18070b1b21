import { LIMITS } from '../limits';
import { Report } from '../store/observation';
import type { Family, LineReader } from './family';
import { TOPIC } from './patterns';

// A bracket in a prefix, as in `[pod/kafka-0/kafka] ` or `sh[812]: `, does not end a list.
const TOKEN = new RegExp(
  String.raw`"topic": ?"(${TOPIC}|\*)"|"(partition|leader|id)": ?(-?\d{1,10})(?!\d)|"(replicas|isrs|brokers|topics|partitions)": ?\[|\](?= ?[,}]|\s*$)|\{(?!"id")`,
  'g',
);
/** A line of indented JSON. */
const FRAGMENT = /(?:^|[\s:])(?:[[\]{}]|"\w+": ?(?:[[{]|\[\]|-?\d+|"[^"]*")),?\s*$/;
const LONGEST_LIST = 10_000;

interface Row {
  partition?: string;
  leader?: string;
  replicas?: string;
  isrs?: string;
  lineNumber?: number;
}

/** `kcat -L -J`, with its keys in any order. It is read token by token, because it may be huge, indented, prefixed or cut off. */
export const kcatJson: Family = (findings, line) => {
  let topic: string | null = null;
  let row: Row = {};
  /** Whole rows, which wait for the name of their topic. */
  let rows: Required<Row>[] = [];
  let list: { readonly name: string; readonly ids: string[] } | null = null;
  let readOrdinal = -1;
  /** The JSON has no counts, so only its closing brackets prove it complete. */
  let openLists = 0;
  /** The last list of topics came before its query. */
  let awaitsQuery = false;

  function readName(name: string): void {
    [topic, list] = [name, null];
    if (openLists === 0) rows = [];
    if (openLists > 0 || !awaitsQuery) return;
    if (name !== '*') findings.outputs.filterLast();
    [topic, awaitsQuery] = [null, false];
  }

  /** Rows that still wait belong to a topic whose name could not be read. */
  function beginTopic(): void {
    if (rows.length > 0) findings.unread.report('cutOff', line.text, line.number);
    [topic, rows] = [null, []];
  }

  function endList(name: string, ids: readonly string[]): boolean {
    if (name === 'replicas' || name === 'isrs') row[name] = ids.join();
    if (name !== 'brokers' || ids.length === 0) return false;
    findings.saw('kcatBrokers');
    findings.brokers.addLive(ids.map(Number), line.time);
    return true;
  }

  function storeWholeRows(): boolean {
    if (isWhole(row)) {
      if (rows.length <= LIMITS.partitions) rows.push(row);
      row = {};
    }
    if (topic === null || topic === '*' || rows.length === 0) return false;
    for (const { partition, leader, replicas, isrs, lineNumber } of rows.splice(0)) {
      const report = new Report('kcatRow');
      report.leader = Number(leader);
      report.replicas = replicas;
      report.isr = isrs;
      const text = `{"partition":${partition},"leader":${leader},"replicas":${printed(replicas)},"isrs":${printed(isrs)}}`;
      findings.observeRow(topic, partition, report, { ...line, number: lineNumber, text });
    }
    return true;
  }

  /** Returns whether the line completed anything. */
  function readTokens(text: string): boolean {
    let isUseful = false;
    readOrdinal = line.ordinal;
    for (const match of text.matchAll(TOKEN)) {
      const [token, name, key, value = '', listName] = match;
      if (name !== undefined) readName(name);
      else if (token === '{') {
        if (list !== null) continue;
        row = {};
        if (openLists === 1) beginTopic();
      } else if (listName === 'topics') {
        // The topic before this list is that of the query.
        findings.outputs.announce(topic !== null && topic !== '*');
        [awaitsQuery, topic, rows, openLists] = [topic === null, null, [], 1];
      } else if (listName === 'partitions') {
        if (openLists > 0) openLists++;
      } else if (listName !== undefined) list = { name: listName, ids: [] };
      else if (key === 'partition') {
        if (!value.startsWith('-')) [row.partition, row.lineNumber] = [value, line.number];
        list = null;
      } else if (key === 'leader') row.leader = value;
      else if (key === 'id' && list !== null && list.ids.length < LONGEST_LIST)
        list.ids.push(value);
      else if (key === undefined && list !== null) {
        if (endList(list.name, list.ids)) isUseful = true;
        list = null;
      } else if (key === undefined && openLists > 0 && --openLists === 0) {
        beginTopic();
        findings.outputs.endWithAllRows();
      }
      if (storeWholeRows()) isUseful = true;
      // kcat prints no final line feed, so other output may follow on this line.
      line.resumeAt = match.index + token.length;
    }
    const isPartOfLine = text.length > LIMITS.lineCharacters / 2;
    const isCompact = !FRAGMENT.test(text.slice(-400)) || /[{,]"\w+":/.test(text);
    if (isCompact && !isPartOfLine && /"(?:originating_broker|isrs|leader)":/.test(text))
      breakOff();
    line.readNextLine = readFragment;
    return isUseful;
  }

  /** The output ends here. If it is unfinished, the rest of a row must not be taken from later lines. */
  function breakOff(): void {
    if (openLists === 0 && list === null) return;
    findings.unread.report('cutOff', line.text, line.number);
    [topic, row, rows, list, openLists] = [null, {}, [], null, 0];
  }

  function readFragment(): boolean {
    if (!FRAGMENT.test(line.text.slice(-400))) {
      if (!/^,?\{"/.test(line.text)) breakOff();
      return false;
    }
    readTokens(line.text);
    return true;
  }

  const read: LineReader = (text) =>
    readOrdinal === line.ordinal || readTokens(text) || FRAGMENT.test(text.slice(-400));

  const keys = ['topic', 'topics', 'partition', 'brokers', 'replicas', 'controllerid'];
  // The second spelling finds the output inside a line of JSON logging.
  const keywords = keys.flatMap((key) => [`"${key}":`, `"${key}\\":`]);
  return Object.fromEntries(keywords.map((keyword) => [keyword, read]));
};

function isWhole(row: Row): row is Required<Row> {
  const { partition, leader, replicas, isrs } = row;
  return (
    partition !== undefined && leader !== undefined && replicas !== undefined && isrs !== undefined
  );
}

function printed(ids: string): string {
  return `[${ids.replace(/\d+/g, '{"id":$&}')}]`;
}
