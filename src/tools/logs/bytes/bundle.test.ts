import { gzipSync } from 'node:zlib';
import { afterEach, describe, expect, test } from 'vitest';
import type { OutputOrder } from '../evidence';
import { LIMITS } from '../limits';
import { readEvidence } from '../read-evidence';
import { readStreams } from '../read-streams';
import { filesOfSample } from '../testing/sample-files';
import { described, record, shortStates } from '../testing/short-states';
import { tarOf, zipOf, type Member, type ZipStyle } from './testing/archives';

const DEFAULTS = { ...LIMITS };
afterEach(() => Object.assign(LIMITS, DEFAULTS));

const OUTPUT: Member = { name: 'describe.txt', data: described('1,2,3') };
const OTHER: Member = { name: 'other.txt', data: described('1,2', 'u') };

async function read(bytes: Uint8Array, size = 1 << 16, order?: OutputOrder) {
  // The buffer is reused, as on the command line.
  const buffer = new Uint8Array(size);
  let bytesRead = 0;
  let bytesSought = 0;
  function* chunks() {
    while (bytesRead < bytes.length) {
      const chunk = bytes.subarray(bytesRead, (bytesRead += size));
      buffer.set(chunk);
      yield buffer.subarray(0, chunk.length);
    }
  }
  const seekable = {
    size: bytes.length,
    read(at: number, length: number) {
      // zip.js searches for the directory in the last 64 KiB.
      if (at < bytes.length - 66_000) bytesSought += length;
      return Promise.resolve(new Uint8Array(bytes.subarray(at, at + length)));
    },
  };
  const reading = await readStreams([{ name: 'b', chunks, seekable }], order);
  const evidence = reading.evidence();
  return {
    evidence,
    bytesRead,
    bytesSought,
    hasBundle: reading.hasBundle,
    topics: evidence.partitions.map(({ topic }) => topic).join(),
    names: evidence.partitions.map(({ lastOutput }) => lastOutput?.source?.file),
    skipped: evidence.skipped.map(({ file, reason }) => `${file} ${reason}`),
    doubts: evidence.doubts.map(({ kind }) => kind),
  };
}

const zip = (style: ZipStyle) => (members: Member[]) => zipOf(members, style);
const FORMATS: [string, (members: Member[]) => Buffer][] = [
  ['zip', zipOf],
  ['stored zip', zip({ method: 0 })],
  ['zip64', zip({ isZip64: true })],
  ['streamed zip', zip({ descriptor: 'signed' })],
  ['streamed and stored zip64', zip({ descriptor: 'signed', method: 0, isZip64: true })],
  ['streamed zip without signatures', zip({ descriptor: 'bare' })],
  ['tar', tarOf],
  ['tar.gz', (members) => gzipSync(tarOf(members))],
];

describe.each(FORMATS)('a %s file', (_, pack) => {
  test('gives what its folder gives, in chunks of any size', async () => {
    const files = filesOfSample('clusters/leader-crash')
      .filter(({ name }) => !name.endsWith('server.log'))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    const folder = readEvidence(files.map(({ name, text }) => ({ name: `b/${name}`, text })));
    const bytes = pack(files.map(({ name, text }) => ({ name, data: text })).reverse());
    for (const size of [61, 1 << 16]) expect((await read(bytes, size)).evidence).toEqual(folder);
  });

  test('has rotated logs, and ignores directories and what macOS adds', async () => {
    const junk = ['__MACOSX/a/x', 'a/._x', 'a/.DS_Store'].map((name) => ({ name, data: 'down' }));
    const rotated = { name: './a/server.log.1.gz', data: gzipSync(OUTPUT.data) };
    expect(await read(pack([{ name: 'a/', data: '' }, ...junk, rotated]))).toMatchObject({
      names: ['b/a/server.log.1.gz'],
      evidence: { files: 1 },
      skipped: [],
      doubts: [],
    });
  });

  test('skips archives inside it, and reads on', async () => {
    const inner = [
      { name: 'a.zip', data: zipOf([OTHER, OTHER], { descriptor: 'signed' }) },
      { name: 'b.tgz', data: gzipSync(tarOf([OTHER])) },
    ];
    expect(await read(pack([...inner, OUTPUT]))).toMatchObject({
      topics: 't',
      skipped: ['b/a.zip nestedArchive', 'b/b.tgz nestedArchive'],
      doubts: ['unreadInput'],
    });
  });

  test('reports only the links that lead out of it', async () => {
    const links = Object.entries({
      'a/file': '../data/describe.txt',
      'a/folder': '../data',
      'a/through': 'folder/describe.txt',
      'a/absolute': '/data/describe.txt',
      'a/missing': 'describe.txt',
      'a/outside': '../../data',
    }).map(([name, data]) => ({ name, data, isLink: true }));
    expect(await read(pack([...links, { ...OUTPUT, name: 'data/describe.txt' }]))).toMatchObject({
      evidence: { files: 1 },
      skipped: ['absolute', 'missing', 'outside'].map((name) => `b/a/${name} brokenLink`),
    });
  });

  test('is in doubt wherever it breaks off', async () => {
    const bytes = pack([OUTPUT, OTHER]);
    const isPlainTar = bytes.length % 512 === 0;
    const lengths = isPlainTar ? [300, 512, 600, 1024, 2048] : [4, 40, 150, 200, -30, -22, -1];
    for (const length of lengths) {
      const { skipped, doubts } = await read(bytes.subarray(0, length));
      expect(skipped).toEqual(['b damagedArchive']);
      expect(doubts).toContain('unreadInput');
    }
  });

  test('is read up to the limit on entries', async () => {
    Object.assign(LIMITS, { bundleEntries: 2 });
    expect((await read(pack([OUTPUT, OTHER]))).skipped).toEqual([]);
    expect(await read(pack([OUTPUT, { name: 'a/', data: '' }, OTHER]))).toMatchObject({
      topics: 't',
      skipped: ['b tooManyMembers'],
    });
  });

  test('has one limit on expansion for all its gzip members', async () => {
    Object.assign(LIMITS, { expansion: [{ bytes: 250_000, factor: 0 }] });
    const data = gzipSync(Buffer.alloc(100_000));
    const members = ['a', 'b', 'c', 'd'].map((name) => ({ name, data }));
    expect((await read(pack(members.slice(0, 2)))).doubts).toEqual([]);
    const { skipped, doubts } = await read(pack(members));
    expect(skipped.filter((each) => !each.endsWith('binary'))).toEqual(['b expandsTooFar']);
    expect(doubts).toEqual(['unreadInput']);
  });
});

test.each(FORMATS.filter(([name]) => /^(?:zip|streamed zip|tar.gz)$/.test(name)))(
  'a %s bomb is rejected without reading the rest',
  async (_, pack) => {
    Object.assign(LIMITS, { expansion: [{ bytes: 100_000, factor: 20 }] });
    const noise = Array.from({ length: 20_000 }, (_, at) => Math.sin(at)).join();
    const bomb = { name: 'large', data: Buffer.alloc(1_000_000) };
    const bytes = pack([OUTPUT, bomb, { name: 'noise', data: noise }, OTHER]);
    const { topics, skipped, bytesRead, bytesSought } = await read(bytes, 8192);
    expect(topics).toBe('t');
    expect(bytes.length).toBeGreaterThan(150_000);
    expect(bytesRead).toBeLessThanOrEqual(8192);
    expect(bytesSought).toBeLessThanOrEqual(8192);
    expect(skipped).toContain('b expandsTooFar');
  },
);

test.each([0, 1000, LIMITS.heldBundleBytes])(
  'the dumps of one log are applied in the order of their names when %i bytes are held',
  async (heldBundleBytes) => {
    Object.assign(LIMITS, { heldBundleBytes });
    const id = { topicId: 'id', partitionId: 0 };
    const whole = { ...id, replicas: [1, 2], isr: [1, 2], leader: 1, leaderEpoch: 0 };
    const members = [
      record(1, 'PARTITION', whole),
      record(2, 'PARTITION_CHANGE', { ...id, isr: [2], leader: 2, eligibleLeaderReplicas: [1] }),
      record(3, 'CLEAR_ELR', {}),
      record(4, 'PARTITION_CHANGE', { ...id, isr: [1, 2] }),
    ].map((line, at) => ({ name: `${at}.txt`, data: `${line}\n`.padEnd(400 + at, '\n') }));
    for (const packed of [members.toReversed(), [...members.slice(2), ...members.slice(0, 2)]]) {
      const { partitions } = (await read(tarOf(packed), 100)).evidence;
      expect(partitions.map(shortStates)).toEqual(['1/0/1,2 2/1/2 2/1/1,2']);
      expect(partitions[0]?.facts).toMatchObject([{ elr: [], afterState: 1 }]);
    }
  },
);

test.each([
  ['encrypted', { flags: 1 }],
  ['encrypted', { flags: 1, method: 99, descriptor: 'signed' }],
  ['unsupportedMethod', { method: 12 }],
] as const)('a zip member is skipped as %s with %j', async (reason, style) => {
  expect(await read(zipOf([{ ...OTHER, style }, OUTPUT]))).toMatchObject({
    topics: 't',
    skipped: [`b/other.txt ${reason}`],
    doubts: ['unreadInput'],
  });
});

test.each([0, 8])('a changed byte in a zip member with method %i is noticed', async (method) => {
  const bytes = zipOf([OTHER, OUTPUT], { method });
  bytes.writeUint8(bytes.readUint8(60) ^ 1, 60);
  const { skipped, names } = await read(bytes);
  expect(skipped).toContain('b/other.txt damagedArchive');
  expect(names).toContain('b/describe.txt');
});

test.each([tarOf, zipOf])('a second archive in one file is reported', async (pack) => {
  const { skipped } = await read(Buffer.concat([pack([OUTPUT]), pack([OTHER])]));
  expect(skipped).toEqual(['b damagedArchive']);
});

test('a zip file may be padded, but its directory must count all its entries', async () => {
  const bytes = zipOf([OUTPUT, OTHER]);
  expect((await read(Buffer.concat([bytes, Buffer.alloc(9000)]))).skipped).toEqual([]);
  expect((await read(Buffer.concat([bytes, Buffer.from('x')]))).doubts).toEqual(['unreadInput']);
  bytes.writeUint16LE(1, bytes.length - 12);
  expect((await read(bytes)).skipped).toEqual(['b damagedArchive']);
});

test('a zip file that cannot be read at any position must fit into memory', async () => {
  const bytes = zipOf([OUTPUT]);
  const inputs: [string, Buffer][] = [
    ['pipe', bytes],
    ['a.zip.gz', gzipSync(bytes)],
  ];
  for (const input of inputs) {
    Object.assign(LIMITS, { heldZipBytes: bytes.length });
    expect(await evidenceOf(input)).toMatchObject({ partitionCount: 1, skipped: [] });
    Object.assign(LIMITS, { heldZipBytes: bytes.length - 1 });
    expect(await evidenceOf(input)).toMatchObject({
      skipped: [{ reason: 'largeZipStream' }],
      doubts: [{ kind: 'unreadInput' }],
    });
  }
});

test('a zip file is read from a pipe, even if a tar file of its size would not be held', async () => {
  Object.assign(LIMITS, { heldBundleBytes: 1e6 });
  const bytes = zipOf([{ name: 'a.index', data: Buffer.alloc(2e6) }, OUTPUT], { method: 0 });
  expect(await evidenceOf(['pipe', bytes])).toMatchObject({ partitionCount: 1, doubts: [] });
});

test('a zip file that vanishes is not called damaged', async () => {
  const bytes = zipOf([OUTPUT]);
  const seekable = { size: bytes.length, read: () => Promise.reject(new Error('gone')) };
  const reading = await readStreams([{ name: 'b', chunks: () => [bytes], seekable }]);
  expect(reading.cluster().skipped).toEqual([{ file: 'b', reason: 'unreadable' }]);
});

test.each([0, 1000, LIMITS.heldBundleBytes])(
  'the members before the end of a truncated tar.gz file are read when %i bytes are held',
  async (heldBundleBytes) => {
    Object.assign(LIMITS, { heldBundleBytes });
    const long = { name: 'a.txt', data: `${described('1,2', 'u')}\n`.padEnd(300_000, '\n') };
    const bytes = gzipSync(tarOf([OUTPUT, long]), { level: 0 }).subarray(0, 200_000);
    const { topics, skipped } = await read(bytes);
    expect([topics.split(',').sort(), skipped]).toEqual([['t', 'u'], ['b damagedArchive']]);
  },
);

test('a bundle whose start is damaged is known by its name', async () => {
  const names = ['a.zip', 'a/b.tar.gz', 'a/._b.zip', 'a.zip/0.index'];
  const bytes = zipOf([OUTPUT]).fill(0, 0, 4);
  const reading = await readStreams(names.map((name) => ({ name, chunks: () => [bytes] })));
  expect(
    reading
      .cluster()
      .skipped.map(({ reason }) => reason)
      .join(),
  ).toBe('damagedArchive,damagedArchive,binary,binary');
});

test('damage that looks like a binary file is reported', async () => {
  const files: [string, Buffer][] = [
    ['a.tar', Buffer.alloc(10_240)],
    ['a.gz', gzipSync(Buffer.alloc(1000)).subarray(0, -1)],
    ['a.zip', zipOf([{ name: 'a', data: 'a'.repeat(9000) }], { method: 0 }).fill(0, 100, 600)],
  ];
  for (const file of files)
    expect((await evidenceOf(file)).skipped.at(-1)?.reason).toBe('damagedArchive');
});

test('a damaged tar header ends the reading', async () => {
  const bytes = tarOf([OUTPUT, OTHER]).fill('x', 1024, 1025);
  expect(await read(bytes)).toMatchObject({ topics: 't', skipped: ['b damagedArchive'] });
});

test.each(['gnu', 'pax', 'ustar'] as const)('reads a long name in a %s tar', async (format) => {
  const name = `${'é'.repeat(60)}/${'x'.repeat(90)}`;
  const { names } = await read(tarOf([{ ...OUTPUT, name }, OTHER], format));
  expect(names).toEqual([`b/${name}`, 'b/other.txt']);
});

test('reads a tar without a signature, and the backslashes of Windows', async () => {
  expect(await evidenceOf(['a.tar', tarOf([OUTPUT], 'v7')])).toMatchObject({
    partitionCount: 1,
    skipped: [],
  });
  const members = [
    { name: 'a\\', data: '' },
    { ...OUTPUT, name: 'a\\b.txt' },
  ];
  expect(await read(zipOf(members))).toMatchObject({ names: ['b/a/b.txt'], doubts: [] });
});

test('an empty member is a doubt even below a name that looks like a log’s', async () => {
  const { doubts } = await read(zipOf([OUTPUT, { name: 'server.log.d/second.txt', data: '' }]));
  expect(doubts).toEqual(['emptyFile']);
});

test('a bundle is never taken as an order', async () => {
  expect(await read(zipOf([OUTPUT]), 4096, 'asGiven')).toMatchObject({
    hasBundle: true,
    topics: '',
    doubts: ['unreadInput'],
  });
  expect(await read(gzipSync(OUTPUT.data), 4096, 'asGiven')).toMatchObject({
    hasBundle: false,
    topics: 't',
  });
});

const evidenceOf = async (...files: [name: string, data: string | Uint8Array][]) =>
  (
    await readStreams(files.map(([name, data]) => ({ name, chunks: () => [Buffer.from(data)] })))
  ).evidence();

test.each(['META-INF/MANIFEST.MF', 'a/desktop.ini', '.directory', 'a.txt:Zone.Identifier'])(
  '%s is no doubt, in an archive or in a folder',
  async (name) => {
    const data = 'Created-By: 21 (Some Vendor Inc.)\n';
    expect((await read(zipOf([{ name, data }, OUTPUT]))).doubts).toEqual([]);
    expect((await evidenceOf([name, data], ['b', described('1,2,3')])).doubts).toEqual([]);
  },
);

test('a part of a split archive is not read', async () => {
  const data = described('1,2,3') + '\n'.repeat(9000);
  const rest = zipOf([{ name: 'a', data }], { method: 0 }).subarray(31);
  // The last part has the number of its disk.
  rest.writeUint16LE(2, rest.length - 18);
  const middle = rest.subarray(0, 5000);
  for (const file of [
    ['a.zip', rest],
    ['a.z02', middle],
    ['a.tar.ab', middle],
  ] as const) {
    expect(await evidenceOf([...file])).toMatchObject({
      partitions: [],
      skipped: [{ reason: 'unsupportedArchive' }],
    });
  }
});
