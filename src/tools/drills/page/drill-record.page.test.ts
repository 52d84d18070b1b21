import { expect, test } from 'vitest';
import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
import { terminalOf } from '../homework/homework-format';
import { DrillRecord } from './drill-record';
import { Student } from './homework/student';

test('a stored attempt keeps its terminal, and the next one gets the current version', () => {
  const record = new DrillRecord('paged-again', 'ada');
  const released = { ...record.saved, inputs: ['ls'], terminal: undefined };
  savedWork.update('isrscope.drill/1 practice paged-again ada', () => JSON.stringify(released));
  record.update({ inputs: ['ls', 'ls'] });
  expect(record.attempt.terminal).toBeUndefined();
  record.tryAgain();
  record.update({ inputs: ['ls'] });
  expect(record.attempt.terminal).toBe(2);
});

test.each([
  [1, undefined],
  [2, 2],
] as const)('homework of version %i is done and graded in terminal %s', (version, terminal) => {
  const homework = { format: `isrscope-homework/${version}`, title: '', tasks: [] } as const;
  const student = new Student('z1.a.b');
  student.changeName('Bo');
  expect(student.drill(homework, 'paged-again').attempt.terminal).toBe(terminal);
  expect(terminalOf(student.submission(homework))).toBe(terminal);
});
