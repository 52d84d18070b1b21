import { expect, test } from 'vitest';
import { shortHash } from '#core/short-hash';
import {
  codeOf,
  HOMEWORK_LIMITS,
  isOwnVariant,
  readHomework,
  readSubmission,
  type Homework,
  type Submission,
} from './homework-format';
import { drillWork } from '../worker/testing/submissions';
import { variantAfter } from './homework-variants';
import { compress } from '#files/link-code';

const task = { kind: 'drill', id: 'paged-again' } as const;
const homework: Homework = { format: 'isrscope-homework/1', title: '第 1 周', tasks: [task] };
const work = { ...task, attempts: 1, hints: 0, variant: 'Zoë', inputs: ['ls'], diagnosis: null };
const submission: Submission = {
  format: 'isrscope-submission/1',
  title: '',
  name: 'Zoë',
  work: [work],
};

async function codeOfText(text: string, mark = 'z1'): Promise<string> {
  const body = `${mark}.${await compress(text)}`;
  return `${body}.${shortHash(body)}`;
}

test('a homework and a submission survive their links', async () => {
  expect(await readHomework(await codeOf(homework))).toEqual(homework);
  expect(await readSubmission(await codeOf(submission))).toEqual(submission);
});

test('a verdict in a link is not read', async () => {
  const text = JSON.stringify({ ...submission, work: [{ ...work, solved: 'yes' }] });
  expect(await readSubmission(await codeOfText(text))).toEqual(submission);
});

test('a code that ends early says so', async () => {
  const code = await codeOf(submission);
  for (let length = 0; length < code.length; length += 1)
    await expect(readSubmission(code.slice(0, length))).rejects.toMatchObject({
      problem: 'cutShort',
    });
});

test('any other code is rejected with its problem', async () => {
  const text = JSON.stringify(submission);
  const tooMany = Array.from({ length: HOMEWORK_LIMITS.tasks + 1 }, () => work);
  for (const [code, problem] of [
    [(await codeOf(submission)).replace('z1.', 'z1.A'), 'altered'],
    [await codeOf(homework), 'altered'],
    [await codeOf({ ...submission, work: tooMany }), 'altered'],
    [await codeOfText('{'), 'altered'],
    [await codeOfText(text.padEnd(HOMEWORK_LIMITS.bytes + 1)), 'altered'],
    [await codeOfText(text, 'z2'), 'newer'],
    [await codeOfText(text.replace('submission/1', 'submission/3')), 'newer'],
  ] as const)
    await expect(readSubmission(code)).rejects.toMatchObject({ problem });
});

test('a variant belongs to one name, and to an attempt that was made', () => {
  const newer = { ...submission, format: 'isrscope-submission/2' } as const;
  const retry = { ...work, variant: variantAfter(task.id, ' ZOË', 2), attempts: 2 };
  const answered = { ...retry, attempts: 3, diagnosis: { fault: 'nothing', brokers: [] } } as const;
  for (const own of [
    { ...work, variant: 'zoë' },
    retry,
    answered,
    { ...answered, attempts: 9_999 },
  ]) {
    expect(isOwnVariant(newer, own)).toBe(true);
    expect(isOwnVariant({ ...newer, name: 'Bo' }, own)).toBe(false);
  }
  expect(isOwnVariant(newer, { ...answered, attempts: 2 })).toBe(false);
  expect(isOwnVariant(submission, work)).toBe(true);
  expect(isOwnVariant(submission, answered)).toBe(false);
});

test.each([
  ['Ada Byrno', 'Ada Byron', true],
  ['Ada', 'Ada Byron', true],
  ['李蕾', '李雷', true],
  ['Ana', 'Bo', false],
  ['Ada Byron', 'Carl Byron', false],
])('the variants of %s count for the corrected name %s: %s', (correctedFrom, name, counts) => {
  const submission = { format: 'isrscope-submission/2', name, correctedFrom } as const;
  expect(isOwnVariant(submission, drillWork(correctedFrom))).toBe(counts);
});
