import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import plain from '#content/course/leader-failover.md';
import { InputError } from '#base/input/input-error';
import { defined } from '#sim/core/testing/defined';
import { without } from '#documents/lessons/edit';
import { LESSON_PARTS, lessonSchema } from '#documents/lessons/lesson-schema';
import type { Scenario } from '#documents/lessons/scenario';
import { ALL_COMMANDS, MODELS } from '#sim/models/index';
import { configSchema } from '#sim/models/kafka/config-schema';
import { settingsOf } from '#sim/models/kafka/defaults';
import { caseCount } from '#testing/random-cases';
import { writeLesson } from '../lesson-format';
import { readAs } from '../read-file';
import { commandUsage, readCommand, writeCommand } from './commands';
import { bare } from './line-shape';
import { readMarkdown } from './read';
import { anyText, arbitraryOf } from './testing/arbitrary';
import { writeMarkdown } from './write';

const readBack = (lesson: Scenario) =>
  readMarkdown({ text: writeMarkdown(lesson), name: null }).lesson;
const { entries } = lessonSchema;
const PICTURE = `data:image/svg+xml;base64,${btoa('<svg></svg>')}`;
const numRuns = caseCount(10);

/** As the editor stores it. Null if no file could hold it. */
function stored(lesson: unknown): Scenario | null {
  try {
    return readAs('lesson', { text: writeLesson(lesson as Scenario), name: null });
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

async function expectSameAfterReading(lessons: fc.Arbitrary<unknown>): Promise<void> {
  const valid = lessons.map(stored).filter((lesson) => lesson !== null);
  await fc.assert(
    fc.property(valid, (lesson) => {
      const text = writeMarkdown(lesson);
      expect(readMarkdown({ text, name: null }).lesson, text).toEqual(lesson);
    }),
    { numRuns },
  );
}

test('every built-in scenario reads back the same, and needs no JSON', () => {
  for (const scenario of scenarios) {
    const text = writeMarkdown(scenario);
    expect(readMarkdown({ text, name: null }).lesson).toEqual(scenario);
    expect(text, scenario.id).not.toContain('{"');
  }
});

test('an opening without a caption keeps its name when only the Try it follows', () => {
  const lesson = stored({ ...plain, start: { label: 'a', name: 'a', text: '' }, steps: [] });
  expect(readBack(defined(lesson))).toEqual(lesson);
});

test.each([
  ['Broker 1 crashes (hard). ', 'Broker 1 crashes (hard).&#32;'],
  ['1. Broker 1 crashes (hard).', '1\\. Broker 1 crashes (hard).'],
  ['- so *that* is it', '\\- so \\*that\\* is it'],
  ['Takeaway: none', 'Takeaway\\: none'],
  ['linger.ms=5', 'linger.ms=5'],
])('the caption “%s” is written as it was typed', (text, line) => {
  const lesson = defined(stored({ ...plain, start: { label: 'a', text } }));
  expect(writeMarkdown(lesson).split('\n')).toContain(line);
});

test.each(['null', 'True'])('the key %s stays a text', (key) => {
  const kafka = { ...settingsOf(plain.config), secondLogDir: { [key]: [] } };
  const lesson = defined(stored({ ...plain, config: { ...plain.config, kafka } }));
  expect(readBack(lesson)).toEqual(lesson);
});

describe.each([...ALL_COMMANDS])('the command %s', (type, { schema }) => {
  const commands = arbitraryOf(schema).map((command) =>
    readCommand(JSON.stringify(command), 'kafka'),
  );

  test('is one line that reads back the same', async () => {
    await fc.assert(
      fc.property(commands, (command) => {
        expect(readCommand(writeCommand(command), 'kafka')).toEqual(command);
      }),
      { numRuns: caseCount(60) },
    );
  });

  test('mostly begins like its usage', async () => {
    const lines = (await fc.sample(commands, { numRuns: 60, seed: 1 })).map((command) =>
      writeCommand(command),
    );
    const [word = ''] = commandUsage(type).split(' ');
    expect(lines.filter((line) => line.startsWith(word)).length).toBeGreaterThan(30);
  });
});

describe('a random lesson reads back the same', () => {
  const step = arbitraryOf(LESSON_PARTS.beat).map(({ name, ...rest }) => ({
    ...rest,
    ...(name && { name }),
  }));

  test('with any steps, captions and questions', async () => {
    const entry = fc.record(
      {
        command: arbitraryOf(LESSON_PARTS.command),
        beat: step,
        question: arbitraryOf(LESSON_PARTS.question),
      },
      { requiredKeys: ['command'] },
    );
    await expectSameAfterReading(
      fc
        .record({ start: step, steps: fc.array(entry, { maxLength: 3 }) })
        .map((own) => ({ ...plain, ...own })),
    );
  });

  test('with any slides, notes, pictures and carried lessons', async () => {
    const names = fc.uniqueArray(
      anyText.filter((name) => !['', '__proto__', 'constructor'].includes(name)),
      { maxLength: 2 },
    );
    const carried = fc.record({ id: fc.constantFrom('mine', 'a-pause', 'my `own`'), start: step });
    await expectSameAfterReading(
      fc
        .tuple(fc.array(step, { maxLength: 3 }), names, fc.array(carried, { maxLength: 1 }))
        .map(([beats, own, lessons]) => ({
          ...plain,
          minutes: 15,
          steps: beats.map((beat) => ({ command: { type: 'advanceClock', ms: 0 }, beat })),
          ...(own.length > 0 && {
            pictures: Object.fromEntries(own.map((name) => [name, PICTURE])),
          }),
          ...(lessons.length > 0 && { lessons: lessons.map((each) => ({ ...plain, ...each })) }),
        })),
    );
  });

  test('with any caption, note and slide of plain text, none of which needs JSON', async () => {
    const words = anyText.filter((text) => text !== '');
    await fc.assert(
      fc.property(words, words, words, (text, notes, name) => {
        const spans = [{ text }];
        const blocks = [
          { of: 'paragraph', spans },
          { of: 'list', items: [{ spans }, { spans, depth: 1 }] },
          { of: 'code', text: 'a\n\n\t```\n', language: 'sh' },
          { of: 'picture', name: 'a b.svg', description: text },
          { of: 'link', href: '#/drills' },
        ];
        const lesson = defined(
          stored({
            ...plain,
            start: { label: 'a', name, text, notes },
            steps: [
              {
                command: { type: 'advanceClock', ms: 0 },
                beat: { label: 'b', text: '', slide: 'decision', blocks },
              },
            ],
            pictures: { 'a b.svg': PICTURE },
          }),
        );
        const written = writeMarkdown(lesson);
        expect(written).not.toContain('step-fields');
        expect(readMarkdown({ text: written, name: null }).lesson, written).toEqual(lesson);
      }),
      { numRuns },
    );
  });

  test('with any front matter and ending', async () => {
    const names = [
      'title',
      'number',
      'summary',
      'keywords',
      'sources',
      'internals',
      'unplaced',
      'afterEnd',
      'conclusion',
      'checks',
      'breaks',
    ] as const;
    const model = Object.fromEntries(
      names.map((name) => [
        name,
        name === 'conclusion' ? conclusions : arbitraryOf(bare(entries[name])),
      ]),
    );
    await expectSameAfterReading(
      fc.record(model, { requiredKeys: [] }).map((own) => ({ ...plain, ...own })),
    );
  });

  const { challenge } = entries.conclusion.wrapped.entries;
  const conclusions = fc.record(
    {
      takeaway: anyText,
      challenge: arbitraryOf(challenge.wrapped),
      related: fc.array(anyText, { maxLength: 2 }),
    },
    { requiredKeys: ['takeaway', 'related'] },
  );

  test('with any expectations of its steps', async () => {
    const checks = fc.array(arbitraryOf(LESSON_PARTS.expectation), { maxLength: 2 });
    await expectSameAfterReading(
      checks.map((own) => ({
        ...plain,
        checks: own.map((each) => ({ after: 'crash', expect: each })),
      })),
    );
  });

  test('with any words in its Try it', async () => {
    const tryIts = fc.constantFrom(...scenarios.filter(({ tryIt }) => tryIt));
    await expectSameAfterReading(
      fc.tuple(tryIts, anyText, anyText, anyText).map(([lesson, question, label, name]) => {
        const { slider, regions } = lesson.tryIt ?? {};
        const own = {
          question,
          slider: { ...slider, label },
          regions: regions?.map((region) => ({ ...region, name, headline: label })),
        };
        return { ...lesson, tryIt: { ...lesson.tryIt, ...own } };
      }),
    );
  });

  test('with any configuration', async () => {
    // A topic's schema depends on its value, so only the built-in scenarios have topics.
    const settings = without(configSchema.entries.kafka.wrapped.entries, 'topics');
    const changes = fc.record(
      {
        ...Object.fromEntries(
          Object.entries(settings).map(([name, schema]) => [name, arbitraryOf(schema)]),
        ),
        version: fc.constantFrom('0.10', '3.0', '3.4', '3.9.0', '4.2'),
      },
      { requiredKeys: [] },
    );
    const defaults = fc.constantFrom(
      ...MODELS.map(({ id, defaultConfig }) => ({ modelId: id, config: defaultConfig })),
      plain,
    );
    const clients = fc.record(
      { clients: arbitraryOf(configSchema.entries.clients) },
      { requiredKeys: [] },
    );
    await expectSameAfterReading(
      fc.tuple(defaults, fc.option(changes), clients).map(([{ modelId, config }, kafka, more]) => ({
        ...plain,
        modelId,
        config:
          'kafka' in config
            ? { ...config, kafka: kafka ? { ...config.kafka, ...kafka } : undefined, ...more }
            : config,
      })),
    );
  });
});
