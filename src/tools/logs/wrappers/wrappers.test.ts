import { describe, expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import {
  expectedOfSample,
  filesOfSample,
  inExpectedShape,
  SAMPLE_NAMES,
} from '../testing/sample-files';
import { at, row, statesIn, updated } from '../testing/short-states';
import { lastTimeIn } from '../text/time';

const quoted = (text: string) => `"${text.replaceAll('"', '""')}"`;
const each = (wrap: (line: string) => string) => (lines: string[]) => lines.map(wrap);
const json = (key: string) => each((line) => JSON.stringify({ level: 'INFO', [key]: line }));
const compose = each((line) => `\x1b[32mkafka_1  |\x1b[0m ${line}`);

const WRAPPERS: Record<string, (lines: string[]) => string[]> = {
  'docker compose with colours': compose,
  kubectl: each((line) => `[pod/kafka-0/kafka] ${line}`),
  journald: each((line) => `Mär 04 10:15:02 host kafka-server-start.sh[812]: ${line}`),
  'a quotation': each((line) => `> ${line}`),
  grep: each((line) => `server.log:${line}`),
  'a host': each((line) => `kafka-7: ${line}`),
  CRLF: each((line) => `${line}\r`),
  'JSON lines': json('msg'),
  'Docker’s JSON file': each((line) =>
    JSON.stringify({ log: `${line}\n` }).replace(
      /[<>=]/g,
      (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`,
    ),
  ),
  'one JSON message': (lines) => [JSON.stringify({ message: lines.join('\n') })],
  'JSON behind a prefix': (lines) => compose(json('message')(lines)),
  'a prefix inside JSON': (lines) => json('log')(compose(lines)),
};

describe.each(Object.entries(WRAPPERS))('%s', (_name, wrap) => {
  const names = SAMPLE_NAMES.filter((name) => name.startsWith('pasted') && !name.includes('csv'));
  test('changes the states of no sample', () => {
    for (const name of names) {
      const lines = filesOfSample(name).flatMap(({ text }) => text.split(/\r?\n/));
      const evidence = readEvidence(wrap(lines).join('\n'));
      expect(inExpectedShape(evidence), name).toEqual(expectedOfSample(name));
    }
  });
});

describe('CSV', () => {
  const [one, two, three] = ['1', '1,2', '1,2,3'].map((isr) => row(1, isr)) as [
    string,
    string,
    string,
  ];
  const ALL = 't-0: 1/?/1 1/?/1,2 1/?/1,2,3';

  test.each(['kcat-json', 'kcat-list', 'metadata-4-snapshot-then-log', 'describe-reassignment'])(
    'reads %s from the bottom up, also where times are equal',
    (sample) => {
      const name = `pasted/${sample}`;
      const lines = filesOfSample(name).flatMap(({ text }) => text.split(/\r?\n/));
      const rows = lines.map((line, index) => `${quoted(line)},2025-03-04T10:15:0${index && 1}Z`);
      const evidence = readEvidence(['log,timestamp', ...rows.reverse()].join('\r\n'));
      expect(inExpectedShape(evidence)).toEqual(expectedOfSample(name));
    },
  );

  test.each([',', ', ', ';', '\t'])(
    'reads from the top down if the oldest row is first, with %j',
    (separator) => {
      const rows = [one, two, three].map((text, index) => [
        `2025-03-04 10:15:0${index >> 1}`,
        quoted(text),
      ]);
      const table = [['"Time"', '"Message"'], ...rows].map((cells) => cells.join(separator));
      expect(statesIn(...table)).toBe(ALL);
    },
  );

  test('the line above an exception is the row below it, or in the same cell', () => {
    const error = '[ReplicaManager broker=2] Error processing append operation on partition t-0';
    const exception =
      'NotEnoughReplicasException: The size of the current ISR Set(2) is insufficient to satisfy the min.isr requirement of 2 for partition t-0';
    const time = (second: number) => `"Mar 4, 2025 @ 10:15:0${second}.000"`;
    const header = '@timestamp,message';
    expect(statesIn(header, `${time(2)},${exception}`, `${time(1)},${error}`)).toBe('t-0: 2/?/2');
    expect(
      statesIn(header, `${time(2)},"${error}`, exception, '\tat kafka.cluster.Partition"'),
    ).toBe('t-0: 2/?/2');
  });

  test('may stand between prose and plain log lines, and have rows that are cut off', () => {
    expect(
      statesIn(
        'From the "search, newest first:',
        '```',
        'time,host,message',
        `2025-03-04T10:15:02Z,a,${quoted(two)}`,
        '...',
        '2025-03-04T10:15:02Z,a,"[Partition t-0 broker=1] ISR upd',
        `2025-03-04T10:15:01Z,a,${quoted(one)}`,
        '```',
        `2025-03-04 10:15:03,000 INFO ${updated(1, '1,2', 5)} (kafka.cluster.Partition) [thread]`,
        at(4, updated(1, '1,2,3', 6)),
      ),
    ).toBe(ALL);
  });

  test.each([
    ['host,time,message', 'a,2025-03-04T10:15:01Z,', updated(1, '1,2,3', 6), '1,2,3'],
    ['message,pod1', '', updated(1, '1,2', 6), '1,2'],
  ])('a bare message after a table with %s is no row', (header, before, message, isr) => {
    const first = before === '' ? `${quoted(one)},a` : before + quoted(one);
    expect(statesIn(header, first, message)).toBe(`t-0: 1/?/1 1/?/${isr}`);
  });

  test('a table of many blocks is in order', () => {
    const rows = Array.from({ length: 9000 }, (_, index) => {
      const text = updated(1, index % 2 === 0 ? '1' : '1,2', index);
      return `${1741083300000 + Math.floor(index / 7)},${quoted(text)}`;
    });
    const [partition] = readEvidence(['time,msg', ...rows.reverse()].join('\n')).partitions;
    expect(partition?.states).toHaveLength(9000);
  });
});

describe('times', () => {
  test.each([
    ['[2025-03-04 10:15:02,123] INFO', '2025-03-04T10:15:02.123Z'],
    ['[2024-02-29 10:15:02.120] INFO (logger:66)', '2024-02-29T10:15:02.120Z'],
    ['2025-01-04 10:15:02 INFO  [thread] Partition:66 - a', '2025-01-04T10:15:02Z'],
    ['2025-03-04T10:15:02.5+05:30', '2025-03-04T04:45:02.500Z'],
    ['2025-03-04T23:15:02-0800 host', '2025-03-05T07:15:02Z'],
    ['Dec 31, 2025 @ 10:15:02.123', '2025-12-31T10:15:02.123Z'],
    ['Tue Mar  4 10:15:02 UTC 2025', '2025-03-04T10:15:02Z'],
    ['2025-03-04T08:15:02.123456789Z [2025-03-04 10:15:02,123]', '2025-03-04T10:15:02.123Z'],
  ])('%s', (text, iso) => {
    expect(lastTimeIn(text)).toBe(Date.parse(iso));
  });

  test.each(['Mar 04 10:15:02 host a[2025]: b', '2025-13-04 10:15:02', '10:15:02', 'aa:bb:cc:dd'])(
    '%s has none',
    (text) => {
      expect(lastTimeIn(text)).toBeNull();
    },
  );

  test('a line takes the time of the line above, even an unrecognised or wrapped one', () => {
    const json = JSON.stringify({ time: '2025-03-04T10:15:05Z', log: 'something else' });
    expect(statesIn(row(1, '1'), at(9, 'other'), 'prose', row(3, '3'), json, row(2, '2'))).toBe(
      't-0: 1/?/1 2/?/2 3/?/3',
    );
  });

  test('the time in the text beats the JSON field', () => {
    const lines = [1, 2].map((id) =>
      JSON.stringify({
        timestamp: `2025-03-04T10:15:0${id}Z`,
        message: at(9 - id, row(id, `${id}`)),
      }),
    );
    expect(statesIn(...lines)).toBe('t-0: 2/?/2 1/?/1');
  });
});
