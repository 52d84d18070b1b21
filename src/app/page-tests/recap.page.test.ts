import { expect, test } from 'vitest';
import { COURSE, COURSE_PARTS, lessonNumberOf } from '#content/course/order';
import {
  button,
  byRole,
  click,
  expectAbsent,
  expectText,
  find,
  link,
  load,
  open,
  press,
  reload,
  textOf,
} from '../testing/user';

const COUNT = COURSE_PARTS[0].lessons.length;

const ANSWERS = 'isrscope.answers/1';
const prediction = () => byRole('region', 'Predict before you go on');

/** Opens the frame before a step, where its question is asked. */
async function answer(hash: string, choice: string): Promise<void> {
  await open(hash);
  while (document.getElementById('prediction') === null) await press('ArrowLeft');
  await click(button(choice, prediction()));
}

test('the recap lists the predictions whose first answer was wrong, and links to them', async () => {
  await answer('#/kafka/unclean-leader-election/offline', '3');
  await click(button(/Back/, 'step-buttons'));
  await click(button('no leader', prediction()));
  await answer('#/kafka/log-truncation/elected', '2');
  await open('#/recap');
  await reload();
  await expectText('recap', /answered 2 of \d+ predictions, and got 1 right on the first try/);
  const wrong = await find('wrong-predictions');
  expect(wrong.children).toHaveLength(1);
  expect([...wrong.querySelectorAll('dd')].map(textOf)).toEqual(['3', 'no leader']);
  await click(link(`Review this question in lesson ${lessonNumberOf('unclean-leader-election')}`));
  await expectText(prediction(), 'once the sessions of brokers 1 and 2 have expired');
});

test('the recap claims only the lessons and challenges that were done', async () => {
  localStorage.setItem(
    'isrscope.progress/1',
    JSON.stringify({ [COURSE[0]]: 'finished', [COURSE[1]]: 'begun', [COURSE[9]]: 'finished' }),
  );
  localStorage.setItem('isrscope.challenges/1', COURSE[9]);
  await load('#/recap');
  await expectText('recap', `finished 2 of ${COUNT} lessons and solved 1 of ${COUNT} challenges`);
  await link('Go on to lesson 2');
  const rows = [...(await find('recap-lessons')).children].map(textOf);
  expect(rows[1]).toContain('Not finished · Challenge not solved');
  expect(rows[lessonNumberOf('log-truncation') - 1]).toMatch(/Not started · Challenge not solved$/);
  expect(rows[9]).toContain('Finished · Challenge solved');
});

test.each([
  '{"log-trunc',
  'null',
  '{"log-truncation 7": 5}',
  '{"log-truncation 7": {"given": "9", "right": "2", "frame": 3}}',
])('the saved answers %s are ignored', async (saved) => {
  localStorage.setItem(ANSWERS, saved);
  await load('#/recap');
  await expectText('recap', 'You have not answered any');
  await expectAbsent('wrong-predictions');
});

test('a damaged answer does not hide the others', async () => {
  const answers = { damaged: null, 'log-truncation 7': { given: '1', right: '2', frame: 3 } };
  localStorage.setItem(ANSWERS, JSON.stringify(answers));
  await load('#/recap');
  await expectText('wrong-predictions', 'Only broker 1 has the two acknowledged records');
});

test('after the course, the home page’s main button leads to the recap', async () => {
  const finished = Object.fromEntries(COURSE.map((id) => [id, 'finished']));
  localStorage.setItem('isrscope.progress/1', JSON.stringify(finished));
  await load('#/');
  expect(textOf(await find('home'))).not.toContain('Start the course');
  await click(link('See your course recap'));
  await expectText('recap', `finished ${COUNT} of ${COUNT} lessons`);
});
