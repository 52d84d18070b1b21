import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli } from '#hosts/cli/testing/terminal';
import { drillById } from '#tools/drills/content/drills';
import { defined } from '#sim/core/testing/defined';
import { faultOf } from '#tools/drills/drill';
import { partitionsOf, variantOf } from '#tools/drills/variant';
import { scenarioLoaders } from '#content/scenario-loaders';
import { decodeClassList } from '#tools/drills/homework/decode-class-list';
import { csvByStudent, csvByTask } from '#tools/drills/homework/grades';
import { gradeClass, readClass } from '#tools/drills/worker/grade';
import { Scenarios } from '#worker/lessons/scenarios';
import { expectCsv } from './output';
import { RELEASE_0_4 as release, RELEASE_0_5 } from './release';
import { RELEASE_0_6 } from './release-0-6';

const { drills } = release.json('cli.json') as {
  drills: {
    variants: { id: string; variant: string; answer: object; replicas: Record<string, string> }[];
  };
};

test.each(drills.variants)('the name $variant gives the released variant of $id', (released) => {
  const drill = defined(drillById(released.id));
  const variant = variantOf(released.id, released.variant);
  const { brokers, events } = drill.script(variant);
  expect({ fault: faultOf(drill), brokers: brokers.toSorted((a, b) => a - b) }).toEqual(
    released.answer,
  );
  // The replicas were recorded at the alert, and only a replay shows how far a reassignment had come by then.
  const moved = events.flatMap(([, command]) =>
    command.type === 'reassign' ? [command.topic, command.partition].join('-') : [],
  );
  for (const { name, replicas } of partitionsOf(variant))
    if (!moved.includes(name)) expect(replicas.join(), name).toBe(released.replicas[name]);
});

test('the command line gives the class of 0.4 its released grades', async () => {
  const { code, stdout } = await cli(['grade', release.path('class.csv')]);
  expect(code).toBe(0);
  expectCsv(stdout, release.text('grades.csv'));
});

// The command line would replay the class once for each table.
test.each([RELEASE_0_5, RELEASE_0_6])(
  'the class of $commit gets its released grades, by task and by student',
  async (from) => {
    const file = from.path('class.csv');
    const roster = await readClass([{ file, text: decodeClassList(readFileSync(file)) }]);
    const results = await gradeClass(new Scenarios(scenarioLoaders), roster);
    expectCsv(csvByTask(roster, results), from.text('grades.csv'));
    expectCsv(csvByStudent(roster, results), from.text('students.csv'));
  },
);
