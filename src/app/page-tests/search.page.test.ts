import { expect, test } from 'vitest';
import { byRole, expectText, fill, link, open } from '../testing/user';

test('the search answers in place, and links to where each answer comes from', async () => {
  await open('#/library?q=what+is+a+partition');
  await expectText('search-results', /^partition Definition One ordered log of a topic/);
  expect(await link(/^partition$/)).toHaveAttribute('href', '#/glossary/partition');

  await fill(await byRole('searchbox'), 'how far must a follower catch up');
  const question = await link('How far does the follower have to catch up?');
  expect(question).toHaveAttribute('href', '#/questions/how-far');
  await expectText('search-results', /not true in Kafka 4: The follower must reach the leader’s/);
  await expectText('search-results', /In Kafka 4: The follower must reach the high watermark/);

  await fill(await byRole('searchbox'), 'read_committed');
  await expectText('search-results', /isrscope does not model this\./);
  expect(await link(/^Transactions/)).toHaveAttribute('href', '#/fidelity/left-out');

  await fill(await byRole('searchbox'), 'orange boxes');
  await expectText('search-results', /^Legend.*Amber means waiting or at risk.*A hatched record/);
});
