import { toJsonSchema, type JsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { expect, expectTypeOf, test } from 'vitest';
import { ALL_COMMANDS, MODELS } from '#models/index';
import { anyCommand } from '#models/command-schema';
import { topicSetup } from '#models/kafka/topics/topic-setup';
import { LESSON_PARTS, lessonEntries, type lessonSchema } from './lesson-schema';
import type { Scenario } from './scenario';

/** Every path to a value, so that an optional field that only one of two types has makes a difference. */
type Paths<Value, Path extends string = ''> = Value extends readonly (infer Item)[]
  ? Paths<Item, `${Path}[]`>
  : Value extends object
    ? {
        [Key in keyof Value & string]-?: string extends Key
          ? never
          : Key extends 'command' | 'config' | 'event'
            ? `${Path}.${Key}`
            : `${Path}.${Key}` | Paths<Value[Key], `${Path}.${Key}`>;
      }[keyof Value & string]
    : never;

test('the schema describes exactly the type of the built-in scenarios', () => {
  type Parsed = v.InferOutput<typeof lessonSchema>;
  expectTypeOf<Parsed>().toExtend<Scenario>();
  expectTypeOf<Exclude<Paths<Scenario>, Paths<Parsed>>>().toEqualTypeOf<never>();
  expectTypeOf<Exclude<Paths<Parsed>, Paths<Scenario>>>().toEqualTypeOf<never>();
  type Probes<Of extends Scenario> = NonNullable<Of['steps'][number]['question']>['about']['of'];
  expectTypeOf<Probes<Parsed>>().toEqualTypeOf<Probes<Scenario>>();
});

// After a change to a command, a configuration or the lesson schema, update the file with `npx vitest run -u` on this test.
test('the published JSON Schema is current', async () => {
  const commands = v.union([...ALL_COMMANDS.values()].map(({ schema }) => schema));
  const eitherTopic = v.union([topicSetup.getter({ replicas: [] }), topicSetup.getter({})]);
  // JSON Schema cannot express checks that compare fields. The reader still applies them.
  const convert = (schema: v.GenericSchema): JsonSchema => ({
    ...toJsonSchema(schema, {
      errorMode: 'ignore',
      overrideSchema: ({ valibotSchema }) =>
        valibotSchema === topicSetup ? convert(eitherTopic) : undefined,
    }),
    $defs: undefined,
    $schema: undefined,
  });
  const file = v.strictObject({
    $schema: v.exactOptional(v.string()),
    format: v.picklist([
      'isrscope-lesson/1',
      'isrscope-lesson/2',
      'isrscope-lesson/3',
      'isrscope-lesson/4',
      'isrscope-lesson/5',
    ]),
    ...lessonEntries(v.any()),
  });
  const published = {
    title: 'isrscope lesson',
    ...toJsonSchema(file, {
      errorMode: 'ignore',
      definitions: LESSON_PARTS,
      overrideSchema: ({ valibotSchema }) =>
        valibotSchema === anyCommand ? convert(commands) : undefined,
    }),
    allOf: MODELS.map(({ id, configSchema }) => ({
      if: { properties: { modelId: { const: id } } },
      then: { properties: { config: convert(configSchema) } },
    })),
  };
  await expect(`${JSON.stringify(published, null, 1)}\n`).toMatchFileSnapshot(
    '../../public/lesson.schema.json',
  );
});
