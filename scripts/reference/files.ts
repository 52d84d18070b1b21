import { incidentSchema } from '#tools/logs/incident/schema';
import { fileKinds } from '#files/kinds';
import { LESSON_PARTS, lessonSchema } from '#lessons/lesson-schema';
import { code, codeList, count, meanings, page, table } from './markdown';
import { fieldTable, schemaAt, type Schema } from './schema';
import { declaration, membersOf, variantsOf } from './source';

const SCENARIO = 'src/lessons/scenario.ts';
const PLAYLIST = 'src/lessons/playlist.ts';
const WORK = 'src/files/work-format.ts';
const INCIDENT = 'src/tools/logs/incident/schema.ts';

export function filesPage(): string {
  return page('Fields of files', [
    '[Links and files](../formats.md) has examples. `format` is `isrscope-KIND/VERSION`, and `?` marks an optional field.',
    table(
      ['Kind', 'Versions', 'Recognized without `format` by', 'Largest size in characters'],
      fileKinds().map(({ kind, versions, identifiedBy, bytesMax }) => [
        code(kind),
        versions.join(', '),
        code(identifiedBy),
        count(bytesMax),
      ]),
    ),
    '## Run files',
    meanings('Field', membersOf(declaration('src/files/run-format.ts', 'RunFile'))),
    ...lessonBlocks(),
    '## Playlists',
    ...['Playlist', 'PlaylistStep', 'PlaylistSlide', 'SlidePicture'].flatMap((name) => {
      const type = declaration(PLAYLIST, name);
      return [type.comment, meanings('Field', membersOf(type))];
    }),
    '## Work files',
    declaration(WORK, 'WorkEntry').comment,
    meanings('Field', membersOf(declaration(WORK, 'WorkEntry'))),
    ...incidentBlocks(),
  ]);
}

/** lesson-schema.test.ts checks that the schema and the types with the comments have the same fields. */
function lessonBlocks(): readonly string[] {
  const fields = (schema: Schema, ...types: readonly string[]) =>
    fieldTable(
      schema,
      types.flatMap((type) => membersOf(declaration(SCENARIO, type))),
    );
  const variants = (...types: readonly string[]) =>
    types
      .flatMap((type) => variantsOf(declaration(SCENARIO, type)))
      .filter(({ name }) => name.startsWith('{'))
      .map((variant) => ({ ...variant, name: variant.name.replace(/<\w+>/g, '') }));
  const subject = (name: string) => membersOf(declaration('src/core/subject.ts', name));
  const { beat, question, expectation } = LESSON_PARTS;
  return [
    '## Lesson files',
    '[lesson.schema.json](../../public/lesson.schema.json) has every allowed name.',
    fields(lessonSchema, 'Scenario'),
    '### `steps`',
    fields(schemaAt(lessonSchema, 'steps'), 'ScenarioStep'),
    '### `start` and `beat`',
    fields(beat, 'LessonStep'),
    '### `subject`',
    fieldTable(schemaAt(beat, 'subject'), subject('NamedSubject')),
    meanings('Highlight', subject('TOPICS')),
    '### `question`',
    fields(question, 'Question'),
    declaration(SCENARIO, 'PartitionProbe').comment,
    meanings('`about`', variants('PartitionProbe', 'Probe')),
    '### `expect`',
    declaration(SCENARIO, 'Expectation').comment,
    fields(expectation, 'PartitionExpectation', 'Expectation'),
    meanings('`PartitionCount`', membersOf(declaration(SCENARIO, 'PARTITION_COUNTS'))),
    ...tryItBlocks(),
    '### `conclusion`',
    fields(schemaAt(lessonSchema, 'conclusion'), 'Conclusion'),
    '### `challenge`',
    fields(schemaAt(lessonSchema, 'conclusion', 'challenge'), 'Challenge'),
    declaration(SCENARIO, 'Milestone').comment,
    meanings('Milestone', variants('PartitionMilestone', 'Milestone')),
  ];
}

function tryItBlocks(): readonly string[] {
  const type = (name: string) => declaration('src/lessons/try-it/try-it.ts', name);
  const parts = { slider: 'Slider', switch: 'Switch', regions: 'Region' };
  const measures = declaration('src/lessons/try-it/measure-names.ts', 'MEASURE_UNITS');
  return [
    '### `tryIt`',
    fieldTable(schemaAt(lessonSchema, 'tryIt'), membersOf(type('TryIt'))),
    ...Object.entries(parts).flatMap(([field, name]) => [
      `### ${code(field)}`,
      fieldTable(schemaAt(lessonSchema, 'tryIt', field), membersOf(type(name))),
    ]),
    type('Cause').comment,
    meanings('`varies`', variantsOf(type('Cause'))),
    type('Shown').comment,
    meanings('`shows`', variantsOf(type('Shown'))),
    measures.comment,
    meanings('Measure', membersOf(measures)),
  ];
}

function incidentBlocks(): readonly string[] {
  const members = (name: string) => membersOf(declaration(INCIDENT, name));
  const top = members('incidentSchema');
  const shared = ['topicSettings', 'sourced', 'details', 'observed'].flatMap(members);
  const inside = (field: string) => top.filter(({ name }) => name === field).flatMap(membersOf);
  const facts = schemaAt(incidentSchema, 'partitions', 'facts').options as readonly Schema[];
  return [
    '## Incidents',
    fieldTable(incidentSchema, [...top, ...shared]),
    ...['brokerEvents', 'partitions'].flatMap((field) => [
      `### ${code(field)}`,
      fieldTable(schemaAt(incidentSchema, field), [...inside(field), ...shared]),
    ]),
    '### `states`',
    fieldTable(schemaAt(incidentSchema, 'partitions', 'states'), [...members('state'), ...shared]),
    '### `facts`',
    table(
      ['`kind`', 'Fields'],
      facts.map(({ entries: { kind, ...fields } = {} }) => [
        code(String(kind?.literal)),
        codeList(Object.keys(fields)),
      ]),
    ),
  ];
}
