import { fireEvent } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { openTab } from '#worker/testing/worlds';
import {
  act,
  all,
  button,
  byRole,
  click,
  expectAbsent,
  expectAlert,
  expectText,
  field,
  fill,
  find,
  frame,
  idle,
  link,
  load,
  more,
  open,
  openWork,
  pressOn,
  reload,
  sharedLink,
  textOf,
  valueOf,
} from '../testing/user';
import { savedWork } from '../ui/saved-work/store.svelte';

const LESSON = '#/kafka/follower-leaves-the-isr';
const slider = () => field('Broker 3 is disconnected for');

test('the stage, the headline and the link follow the slider and the switch', async () => {
  await open(`${LESSON}/try`);
  await expectText('caption', 'The producer waits 4 s');
  await button(/^In-sync replicas: 1, 2, 3;/);
  await click(button('Show all'));
  expect(all('region')).toHaveLength(2);
  await byRole('img', /From 1 s to 10 s: Stays in the ISR. From 11 s to 28 s: Removed/);

  await fill(slider(), '14');
  await button(/^In-sync replicas: 1, 2;/);
  expect(textOf(await find('spoken'))).toMatch(/^The wait ends after 10.\d s/);
  await click(button('20 s', 'try-it'));
  await expectText('caption', 'The producer waits 15 s');
  expect(await sharedLink()).toContain('/learn/follower-leaves-the-isr/#try-15000-20000');
  await click('more');
  expect(await link('Read as an article')).toHaveAttribute(
    'href',
    'learn/follower-leaves-the-isr/#section-try',
  );
  await click('more');

  await pressOn(button('20 s', 'try-it'), 'ArrowLeft');
  const earlier = frame();
  await reload();
  expect([await valueOf(slider()), frame()]).toEqual(['14', earlier]);
});

test('of many quick moves the last one wins, and the lesson does not count as seen', async () => {
  await open(`${LESSON}/try`);
  const input = await slider();
  for (const value of [20, 1, 25, 6]) fireEvent.input(input, { target: { value } });
  await idle();
  await expectText('caption', 'The producer waits 7 s');
  expect(savedWork.read('isrscope.progress/1')).toBeNull();
});

test('it comes between the last step and the takeaway, in both directions', async () => {
  const choose = (name: RegExp) => click(button(name, 'inspector'));
  await open(`${LESSON}/metrics`);
  await choose(/Try it/);
  await find('try-it');
  await choose(/Next/);
  await expectText('caption', 'Takeaway:');
  await choose(/Back/);
  await find('try-it');
  await choose(/Back/);
  await expectAbsent('try-it');
  await button(/Try it/, 'step-buttons');
});

test('a command starts a branch, which survives a reload and leads back', async () => {
  await open(`${LESSON}/try-7000`);
  await act('broker-2', 'Crash broker 2');
  await expectAbsent('try-it');
  await reload();
  await click(button('Back to the lesson'));
  await expectText('try-result', '7 s');
  expect(textOf(await openWork())).toContain('Branch 1 of');
});

test.each([
  ['try-7001', 'it goes from 1000 to 28000 in steps of 1000'],
  ['try-7000-5', 'no value “5”, only 10000, 20000'],
])('%s is explained', async (position, reason) => {
  await open(`${LESSON}/${position}`);
  await expectAlert(reason);
});

test('an embed has the slider, and links to its position', async () => {
  await load(`?embed=1&beat=try-7000${LESSON}`);
  await expectText('sentence', 'The producer waits 7 s');
  await fill(slider(), '1');
  await expectText('sentence', 'The producer waits 2 s');
  expect((await byRole('link', /Open in isrscope/)).getAttribute('href')).toContain(
    'try-2000-10000',
  );
});

test('its transcript and its id name its own run, not the lesson’s', async () => {
  await open(`${LESSON}/try-27000-20000`);
  await more('Transcript');
  await click(byRole('link', 'Frame 24'));
  await expectText('try-result', '21.3 s');
  expect(frame()).toBe(24);

  const tab = openTab({ scenarios });
  const run = 'follower-leaves-the-isr@try-27000-20000';
  const { id } = await tab.ask({ type: 'portableId', id: run, frame: null });
  const shared = await tab.ask({ type: 'openScenario', scenarioId: id ?? '', at: 0 });
  expect(shared.run.config.replicaLagTimeMaxMs).toBe(20_000);
});
