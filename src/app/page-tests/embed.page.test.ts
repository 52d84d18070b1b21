import { expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  field,
  fill,
  open,
  valueOf,
  expectAbsent,
  expectText,
  frame,
  load,
  press,
  sentence,
  textOf,
} from '../testing/user';

const embed = (query: string, hash = '#/kafka/slow-follower') => load(`?embed=1${query}${hash}`);
const problems = () => [...document.querySelectorAll('[role="alert"] li')].map(textOf);

test('an invalid parameter is reported by name, and the scenario opens at its start', async () => {
  await embed('&frame=999&theme=blue&parts=stage,timeline,words&x=1');
  expect(problems()).toEqual([
    'Check “x” in the embed URL. Embedded pages have no such parameter.',
    'Check “parts” in the embed URL. “words” is not supported. Use one of: stage, sentence, timeline, panel.',
    'Check “theme” in the embed URL. “blue” is not supported. Use one of: system, light, dark.',
    expect.stringMatching(
      /^Check “frame” in the embed URL\. The scenario starts from the beginning instead \(999 .*63\)\.$/,
    ),
  ]);
  expect(frame()).toBe(0);
  await embed('&beat=nowhere');
  expect(problems()).toEqual([
    expect.stringMatching(/^Check “beat” in the embed URL\. .*has no step “nowhere”/),
  ]);
  expect(frame()).toBe(0);
  await embed('', '#/kafka/no-such-scenario');
  expect(problems()).toEqual([
    expect.stringMatching(/^Check “scenario” in the embed URL\. .*“no-such-scenario”/),
  ]);
  await expectText('embed', 'The URL does not name a scenario that can be shown.');
  await embed('&origin=https://host.example/');
  expect(problems()).toEqual([expect.stringMatching(/^Check “origin” in the embed URL/)]);
  await embed('', '#/kips');
  expect(problems()).toEqual([
    'Check “address” in the embed URL. This URL names no scenario. To embed a run of your own, use the link from Share.',
  ]);
});

test('an embedded cluster shows all of its partitions', async () => {
  await embed('&beat=fenced', '#/kafka/one-crash-many-partitions');
  await expectText('cluster-view', /clicks-0\s*offline/);
});

test.each(['stage', 'sentence', 'timeline', 'panel', 'stage,panel'])(
  'parts=%s shows nothing else',
  async (chosen) => {
    const selectors = {
      stage: '[data-testid="stage"]',
      sentence: '[data-testid="sentence"]',
      timeline: '[data-timeline]',
      panel: '[data-testid="why"]',
    };
    const shown = () =>
      Object.entries(selectors).flatMap(([name, selector]) =>
        [...document.querySelectorAll(selector)].map(() => name),
      );
    await embed(`&frame=12&parts=${chosen}`);
    await expect.poll(shown).toEqual(chosen.split(','));
  },
);

test('an embed has Back and Next, and counts its steps', async () => {
  await embed('', '#/kafka/one-crash-many-partitions');
  await click(await button(/Next/));
  await expectText('step-counter', '2 of 9');
  await click(await button(/Back/));
  await expectText('step-counter', '1 of 9');
});

test('the buttons and keys of an embed stay between its first and last step', async () => {
  await embed('&from=crash&to=elected', '#/kafka/leader-failover');
  await expectText('step-counter', '1 of 3');
  const first = frame();
  await press('End');
  await expectText('sentence', /elects broker 2/);
  await expectText('step-counter', '3 of 3');
  await press('Home');
  await expect.poll(frame).toBe(first);
});

test('a clicker stops at a question in the usual caption too', async () => {
  await embed('&from=unavailable&clicker=1', '#/kafka/leader-failover');
  const caption = sentence();
  await press('PageDown');
  await expectAbsent('sentence');
  await press('PageUp');
  await expectText('sentence', caption);
});

test('the dialog writes a scene for a deck, and warns that only this computer can load it', async () => {
  await open('#/kafka/leader-failover');
  await click(await button('Share'));
  await expectText(byRole('note'), /only on this computer/);
  await click(await button('Embed…'));
  await field('Embed code');
  await expectText(byRole('note'), /only on this computer/);
  await fill(field('Embed in'), 'deck');
  await fill(field('Last step'), 'healthy');
  await fill(field('First step'), 'crash');
  await expect.poll(() => valueOf(field('Embed code'))).toContain('from=crash&amp;projector=1');
  await fill(field('Last step'), 'takes over');
  await expect
    .poll(() => valueOf(field('Embed code')))
    .toMatch(
      /to=takes\+over&amp;projector=1&amp;clicker=1#[^]*<script src="http:[^"]*\/deck\.js">/,
    );
});
