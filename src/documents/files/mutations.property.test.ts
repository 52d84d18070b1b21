import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MemoryKeyValue } from '#worker/storage/memory-key-value';
import { FailingKeyValue, testSimulation } from '#worker/testing/worlds';
import { caseCount } from '#testing/random-cases';
import { FileError } from './file-error';
import type { Kind } from './kinds';
import { linkCode } from './link-code';
import { identify, readAs } from './read-file';
import { EXPORTED_RUN, PLAYLIST, TYPED_RUN } from './testing/samples';

const TOKEN = /"(?:[^"\\]|\\.)*"|[\w.]+|\s+|./g;
const REPLACEMENTS = [
  ...[
    'null',
    'true',
    '-1',
    '0',
    '7',
    '1e999',
    '0.5',
    '[]',
    '{}',
    '""',
    '"3"',
    '[[1]]',
    '{"type":{}}',
  ],
  ...['"__proto__"', '"constructor"', '"\\ud800"', '"kafka"', '"items"', '"type"', '"controller"'],
  ...['', ',', ':', '{', ']', '/*', '//', '\u202e'],
];
const edits = <Value>(value: fc.Arbitrary<Value>) =>
  fc.array(fc.tuple(fc.noBias(fc.nat()), value), { minLength: 1, maxLength: 3 });

/** A text with some of its tokens replaced. */
const withOtherTokens = (text: string) =>
  edits(fc.constantFrom(...REPLACEMENTS)).map((changes) => {
    const tokens: string[] = text.match(TOKEN) ?? [];
    for (const [at, token] of changes) tokens[at % tokens.length] = token;
    return tokens.join('');
  });

/** A text's bytes with some of them replaced, and perhaps without its end. */
const withOtherBytes = (text: string) =>
  fc
    .tuple(
      fc.constantFrom('utf8', 'utf16le', 'latin1'),
      edits(fc.nat(255)),
      fc.option(fc.nat(text.length), { freq: 2 }),
    )
    .map(([encoding, changes, end]) => {
      const bytes = Buffer.from(text, encoding);
      for (const [at, byte] of changes) bytes[at % bytes.length] = byte;
      return bytes.subarray(0, end ?? undefined);
    });

/** Opens inputs as the page does, and checks that one which does not open has a message and writes nothing. */
async function check(
  inputs: fc.Arbitrary<string | Uint8Array | Promise<string>>,
  usualCount: number,
) {
  const store = new FailingKeyValue(new MemoryKeyValue());
  const simulation = testSimulation({ openStore: () => Promise.resolve(store) });
  await simulation.handle({ type: 'importRun', text: EXPORTED_RUN });
  const counts = { opened: 0, rejected: 0 };
  async function opens(input: string | Uint8Array) {
    try {
      const source = await identify(input, 'mutated.json');
      if (source.kind !== 'run') return Boolean(readAs(source.kind as Kind, source));
      const response = await simulation.handle({ type: 'importRun', text: source.text });
      if (response.type !== 'failed') return true;
      expect(response.failure.kind, response.failure.reason).toMatch(/^(input|version)$/);
      expect(response.failure.sentence).toMatch(/^Cannot open /);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      expect(error.sentence('F')).toMatch(/^Cannot open F.*: \S/);
    }
    return false;
  }
  const property = fc.property(
    inputs.map((input) => ({ input })),
    async ({ input }) => {
      const keys = await store.keys();
      const [values, writes] = [await store.read(keys), store.writes];
      const isOpen = await opens(await input);
      counts[isOpen ? 'opened' : 'rejected'] += 1;
      if (!isOpen) expect(store.writes).toBe(writes);
      const runKeys = keys.filter((key) => key.startsWith('run'));
      expect(runKeys).not.toEqual([]);
      expect(await store.read(runKeys)).toEqual(runKeys.map((key) => values[keys.indexOf(key)]));
    },
  );
  await fc.assert(property, { numRuns: caseCount(usualCount) });
  expect(Math.min(counts.opened, counts.rejected)).toBeGreaterThan(0);
}

test.each([
  ['an exported run', EXPORTED_RUN],
  ['a typed run', TYPED_RUN],
  ['a playlist', PLAYLIST],
])('%s with mutations opens, or is rejected without a change to storage', async (_name, text) => {
  await check(fc.oneof(withOtherTokens(text), withOtherBytes(text)), 1_000);
});

test('a playlist link with mutations opens, or is rejected without a change to storage', async () => {
  const linkTo = async (text: string) =>
    `https://tools.example/#/playlists/${await linkCode(text)}`;
  await check(
    fc.oneof(withOtherBytes(await linkTo(PLAYLIST)), withOtherTokens(PLAYLIST).map(linkTo)),
    400,
  );
});

test.each(['0', 'null', '{}', '"3.6"'])(
  'a run of MiniKafka opens with the ignored setting kafka: %s',
  async (value) => {
    const text = EXPORTED_RUN.replace('"startMs":0', `"startMs":0,"kafka":${value}`);
    expect(await testSimulation().handle({ type: 'importRun', text })).toMatchObject({
      type: 'opened',
    });
  },
);
