import { NO_LEADER } from '../evidence';
import { Report } from '../store/observation';
import type { Family, LineReader } from './family';
import { matchAt, sticky, TOPIC } from './patterns';

const TITLE = sticky`Partitions for topic ["']?(${TOPIC})`;
const RULE = /^[\s>|+=\u2500\u253c\u251c\u2524-]*$/;
const BROKERS = /^(?:\[[\d\s,]*\]|\d+(?:, ?\d+)*)$/;
const COLUMNS = [
  /^(?:id|partition(?: id)?)$/i,
  /^leader$/i,
  /^replicas$/i,
  /^(?:isrs?|in.sync(?:.replicas)?)$/i,
];

/** A table with a row for each partition, as topicctl prints it. Its columns are found by their names. */
export const partitionTable: Family = (findings, line) => {
  let title: string | undefined;
  let names: readonly string[] = [];

  function readRow(): boolean {
    const cells = cellsOf(line.text);
    const cell = (name: RegExp) => cells[names.findIndex((each) => name.test(each))];
    const [partition = '', leader = '', replicas = '', isr = ''] = COLUMNS.map(cell);
    const isRule = RULE.test(line.text);
    if (!isRule && !/^\d{1,9}$/.test(partition)) {
      title = undefined;
      return false;
    }
    line.readNextLine = readRow;
    if (isRule) return true;
    const topic = cell(/^topic$/i) ?? title ?? '';
    const isWhole = /^(?:-?\d+|none)$/.test(leader) && BROKERS.test(replicas) && BROKERS.test(isr);
    if (!isWhole || !/^[\w.-]{1,249}$/.test(topic)) {
      findings.unread.report('cutOff', line.text, line.number);
      return false;
    }
    const report = new Report('tableRow');
    report.leader = leader === 'none' ? NO_LEADER : Number(leader);
    report.replicas = replicas.match(/\d+/g)?.join() ?? '';
    report.isr = isr.match(/\d+/g)?.join() ?? '';
    findings.observeRow(topic, partition, report, line);
    return true;
  }

  const readHead: LineReader = (text) => {
    const cells = cellsOf(text);
    if (!COLUMNS.every((column) => cells.some((cell) => column.test(cell)))) return false;
    names = cells;
    line.readNextLine = readRow;
    return true;
  };

  return {
    'Partitions for topic'(text, at) {
      title = matchAt(TITLE, text, at)?.[1];
      return title !== undefined;
    },
    ' REPLICAS': readHead,
    ' Replicas ': readHead,
  };
};

function cellsOf(text: string): string[] {
  const row = text.slice(0, 1000).replace(/^[\s>]+/, '');
  return /[|\u2502]/.test(row)
    ? row.split(/[|\u2502]/).map((cell) => cell.trim())
    : (row.match(/\[[^\]]*\]|(?:, |\S)+/g) ?? []);
}
