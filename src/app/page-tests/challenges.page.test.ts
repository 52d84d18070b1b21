import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { COURSE } from '#content/course/order';
import { pause, RECIPES, RIGHT, type Action } from '#content/course/testing/clicks';
import { testDataOf } from '#content/course/testing/lesson-data';
import { defined } from '#sim/core/testing/defined';
import { caseCount, SEED } from '#testing/random-cases';
import {
  act,
  all,
  button,
  byRole,
  click,
  expectText,
  field,
  fill,
  find,
  open,
  press,
  textOf,
} from '../testing/user';

const choose = (name: RegExp) => click(button(name, 'inspector'));

async function openChallenge(id: string): Promise<void> {
  await open(`#/kafka/${id}/0`);
  await choose(/A challenge$/);
  await expectText('caption', 'Challenge:');
}

async function runForm({ menu, checkboxes, fields }: Extract<Action, { menu: unknown }>) {
  await act(...menu);
  for (const name of checkboxes) await click(byRole('checkbox', name));
  for (const [label, text] of fields) await fill(field(label), text);
  const run = await button('Run');
  await expect.poll(() => run).toBeEnabled();
  await click(run);
}

async function makeMoves(actions: readonly Action[]): Promise<void> {
  for (const action of actions) await ('menu' in action ? runForm(action) : act(...action));
  await choose(/^Run the clock/);
  await press('End');
}

async function attempt(actions: readonly Action[]): Promise<void> {
  for (const action of actions) await makeMoves([action]);
}

test.for(RECIPES)('the challenge of %s accepts the lesson’s own moves', async ([id, ...moves]) => {
  await openChallenge(id);
  for (const together of moves) await makeMoves(together);
  await expectText('caption', 'Solved');
  expect(textOf(await find('title'))).not.toContain('Branch');
});

const [shuffled = []] = await fc.sample(fc.shuffledSubarray(COURSE, { minLength: COURSE.length }), {
  numRuns: 1,
  seed: SEED,
});

// Only the long search clicks through every lesson. learn/lesson/challenges.test.ts judges them all without the page.
test.each(shuffled.slice(0, caseCount(2)))(
  'the challenge of %s judges attempts, keeps its advice behind the hint button, and accepts its solution',
  async (id) => {
    const [solution, ...wrong] = testDataOf(id).clicks;
    await openChallenge(id);
    for (const [actions, verdict, next] of wrong) {
      await attempt(actions);
      await expectText('verdict', verdict);
      if (next !== undefined) {
        expect(textOf(await find('caption'))).not.toContain(next);
        await choose(/^Show a hint/);
        await expectText('hint', /^Hint: .*\?$/);
        await choose(/^Show the solution/);
        await expectText('hint', next);
      }
      await choose(/^Try again/);
      await expectText('verdict', 'Make your moves on the picture');
    }
    await attempt(solution);
    await expectText('caption', 'Solved');
    expect(all('invariant-alert')).toEqual([]);
  },
);

test('in a challenge, a broker’s record opens that broker’s menu', async () => {
  await openChallenge('leader-failover');
  await click(defined(all('record')[0]));
  expect(textOf(await byRole('menu'))).toContain('Crash broker 1');
});

test('the timeline hides the steps after the start of a challenge, which may solve it', async () => {
  const timeline = () => textOf(defined(document.querySelector<HTMLElement>('[data-timeline]')));
  await open('#/kafka/unclean-leader-election/0');
  await click(button('Brokers and faults'));
  await press('End');
  await choose(/^Try it/);
  await choose(/^Next/);
  await expect.poll(timeline).toMatch(/leader, epoch 2/);
  await choose(/^Try the challenge/);
  await expectText('caption', 'Challenge:');
  expect(timeline()).not.toMatch(/leader, epoch 2/);
});

test('a checklist ticks in words too, and each move closes the hint', async () => {
  await openChallenge('follower-rejoins-the-isr');
  await expectText('checklist', /To do: Broker 2 is out of the ISR.*To do: Broker 2 is back/);
  await choose(/^Show a hint/);
  await choose(/^Show the solution/);
  await expectText('hint', 'Pause broker 2, run the clock');
  await attempt([pause(2)]);
  await expectText('checklist', /Done: Broker 2 is out of the ISR.*To do: Broker 2 is back/);
  await expectText('verdict', RIGHT);
  expect(await find('checklist')).toHaveAttribute('aria-live', 'polite');
  expect(textOf(await find('hint'))).toBe('');
  await open('#/work');
  await expect.poll(() => textOf(document.body)).toMatch(/Attempts at challenges\s*1/);
});
