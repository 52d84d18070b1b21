import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { LIMITS } from './limits';
import { readEvidence } from './read-evidence';
import { readStreams } from './read-streams';
import { filesOfSample } from './testing/sample-files';
import { row, shortStates, updated } from './testing/short-states';

const TEXT = `好 é 😀 ${row(1, '1,2')}\n${'filler\n'.repeat(1000)}${row(2, '2')}`;
const STATES = '1/?/1,2 2/?/2';

/** Reuses its buffer, as the command line does. */
function* chunksOf(bytes: Uint8Array, size: number) {
  const buffer = new Uint8Array(size);
  for (let at = 0; at < bytes.length; at += size) {
    const chunk = bytes.subarray(at, at + size);
    buffer.set(chunk);
    yield buffer.subarray(0, chunk.length);
  }
}

async function read(bytes: Uint8Array, size = 1 << 16) {
  const evidence = (
    await readStreams([{ name: 'a', chunks: () => chunksOf(bytes, size) }])
  ).evidence();
  const reasons = evidence.skipped.map(({ reason }) => reason);
  return { evidence, states: evidence.partitions.map(shortStates).join('; '), reasons };
}

const utf16 = (text: string) => Buffer.from(text, 'utf16le');

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['CRLF', Buffer.from(TEXT.replaceAll('\n', '\r\n'))],
  ['CR', Buffer.from(TEXT.replaceAll('\n', '\r'))],
  ['UTF-16LE', utf16(`\ufeff${TEXT}`)],
  ['UTF-16BE', utf16(`\ufeff${TEXT}`).swap16()],
  ['UTF-16 without a mark', utf16(TEXT)],
  ['gzip', gzipSync(TEXT)],
  ['gzip of UTF-16', gzipSync(utf16(`\ufeff${TEXT}`))],
  ['gzip that is padded with zeros', Buffer.concat([gzipSync(TEXT), Buffer.alloc(10_000)])],
  [
    'gzip with two members',
    Buffer.concat([TEXT.slice(0, 30), TEXT.slice(30)].map((part) => gzipSync(part))),
  ],
])('reads %s in chunks of any size', async (_name, bytes) => {
  for (const size of [7, 4096, 1 << 16]) {
    const { evidence, states, reasons } = await read(bytes, size);
    expect([states, reasons]).toEqual([STATES, []]);
    expect(evidence).toMatchObject({ recognisedLines: 2, unrecognisedLines: 1000 });
    expect(evidence.partitions[0]?.states.map(({ lines }) => lines[0])).toMatchObject([
      { line: 1, text: `好 é 😀 ${row(1, '1,2')}` },
      { line: 1002 },
    ]);
  }
});

test('reads a gzip member that begins with a chunk, or after padding', async () => {
  const [first, second] = [gzipSync(TEXT.slice(0, 5000), { level: 0 }), gzipSync(TEXT.slice(5000))];
  for (const padding of [0, 10]) {
    const bytes = Buffer.concat([first, Buffer.alloc(padding), second]);
    expect(await read(bytes, first.length)).toMatchObject({ states: STATES, reasons: [] });
  }
});

test('keeps a character whole that two chunks share', async () => {
  const { evidence } = await read(Buffer.from(`${'filler\n'.repeat(1000)}${TEXT}`), 1);
  expect(evidence.partitions[0]?.states[0]?.lines[0]?.text).toContain('好 é 😀');
});

test('the size of the chunks changes nothing in a mixture of all samples', async () => {
  const names = ['kcat-json', 'log-csv-newest-first', 'mixed-question', 'log-2.6-compose-colours'];
  const text = ['clusters/elr-election', ...names.map((name) => `pasted/${name}`)]
    .flatMap(filesOfSample)
    .map((file) => file.text)
    .join('');
  expect((await read(Buffer.from(text), 37)).evidence).toEqual(readEvidence([{ name: 'a', text }]));
});

describe('skips', () => {
  test.each([
    ['binary', Buffer.from(Array.from({ length: 5000 }, (_, index) => (index * 37) % 256))],
    ['binary', Buffer.alloc(100)],
    ['unsupportedArchive', Buffer.from(`PK\x07\x08${TEXT}`)],
    ['unsupportedArchive', gzipSync(Buffer.from(`\xfd7zXZ${TEXT}`, 'latin1'))],
    ['nestedArchive', gzipSync(gzipSync(TEXT))],
    ['damagedArchive', Buffer.from(`\x1f\x8b${TEXT}`, 'latin1')],
  ])('%s', async (reason, bytes) => {
    expect(await read(bytes)).toMatchObject({ states: '', reasons: [reason] });
  });

  test('the rest of a truncated gzip, with the line that broke off', async () => {
    const stored = gzipSync(`${TEXT},3\n`, { level: 1 });
    expect(await read(stored.subarray(0, -11))).toMatchObject({
      states: '1/?/1,2',
      reasons: ['damagedArchive'],
    });
  });

  test.each(['first', 'last'])('a gzip whose %s member has a wrong checksum', async (which) => {
    const intact = gzipSync(`${TEXT}\n`, { level: 0 });
    const changed = Buffer.from(intact).fill('F', 500, 501);
    const members = which === 'first' ? [changed, intact] : [intact, changed];
    expect((await read(Buffer.concat(members))).reasons).toEqual(['damagedArchive']);
  });

  test('the rest of a gzip that expands too far', async () => {
    const member = gzipSync(Buffer.alloc(LIMITS.expansion[0].bytes / 4, 'a'));
    const bytes = Buffer.concat([gzipSync(`${TEXT}\n`), ...Array<Buffer>(100).fill(member)]);
    expect(await read(bytes)).toMatchObject({
      states: STATES,
      reasons: ['longLines', 'expandsTooFar'],
    });
  });

  test('a long line, and reads on', async () => {
    const { evidence, reasons } = await read(
      Buffer.from(`${'x'.repeat(3e6)}${row(3, '3')}\n${TEXT}`),
    );
    expect(reasons).toEqual(['longLines']);
    expect(evidence.partitions[0]?.states.map(({ lines }) => lines[0]?.line)).toEqual([2, 1003]);
  });

  test('an input that fails, and reads the next', async () => {
    const failing = () => {
      throw new Error('gone');
    };
    const inputs = [
      { name: 'a', chunks: failing },
      { name: 'b', chunks: () => [Buffer.from(TEXT)] },
    ];
    const { skipped, partitions } = (await readStreams(inputs)).evidence();
    expect([skipped, partitions.map(shortStates)]).toEqual([
      [{ file: 'a', reason: 'unreadable' }],
      [STATES],
    ]);
  });
});

test('reads kcat’s JSON on a line of any length', async () => {
  const ids = [{ id: 1 }, { id: 2 }, { id: 3 }];
  const partitions = Array.from({ length: 300 }, (_, partition) => ({
    partition,
    leader: 1,
    replicas: ids,
    isrs: ids,
  }));
  const topics = Array.from({ length: 80 }, (_, index) => ({ topic: `t${index}`, partitions }));
  const text = JSON.stringify({ originating_broker: { id: 1 }, brokers: ids, topics });
  expect(text.length).toBeGreaterThan(2 * LIMITS.lineCharacters);
  const { evidence, reasons } = await read(Buffer.from(text));
  expect([evidence.partitions.length, evidence.recognisedLines, reasons]).toEqual([24_000, 1, []]);
  expect(new Set(evidence.partitions.map(shortStates))).toEqual(new Set(['1/?/1,2,3']));
});

test.each([500, 25_000])(
  'a long history omits its first %i states and says so',
  async (omitted) => {
    const count = LIMITS.statesPerPartition + omitted;
    const lines = Array.from({ length: count }, (_, index) =>
      updated(1, index % 2 ? '1' : '1,2', index),
    );
    const reading = await readStreams([
      { name: 'a', chunks: () => [Buffer.from(lines.join('\n'))] },
    ]);
    expect([...reading.summaries()].flatMap(({ states }) => [...states])).toHaveLength(count);
    const { partitions, limitsReached } = reading.evidence();
    expect(limitsReached).toEqual(['history']);
    expect(partitions[0]?.omittedStates).toBe(omitted);
    expect(partitions[0]?.states.at(-1)?.lines[0]?.text).toBe(lines.at(-1));
  },
);

test('when the stored text is full, the first and the latest lines keep theirs', () => {
  const padding = 'x'.repeat(LIMITS.quotedCharacters);
  const lines = Array.from(
    { length: 20_000 },
    (_, index) => `${row(1 + Math.floor(index / 1000), '1')} ${padding}`,
  );
  const { partitions, limitsReached } = readEvidence(lines.join('\n'));
  const lengths = partitions[0]?.states.map((state) => state.lines[0]?.text.length) ?? [];
  expect([lengths[0], lengths[1], lengths.at(-1)]).toEqual([1000, 0, 1000]);
  expect(limitsReached).toEqual(['quotedText']);
});
