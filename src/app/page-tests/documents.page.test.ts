import { readFileSync } from 'node:fs';
import { screen } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  all,
  button,
  click,
  expectText,
  find,
  idle,
  load,
  open,
  press,
  sharedLink,
  textOf,
} from '../testing/user';

const EXAMPLE = readFileSync('src/documents/files/markdown/testing/talk.md', 'utf8');
const block = (info: string, ...lines: string[]) => ['```' + info, ...lines, '```', ''].join('\n');

async function paste(text: string): Promise<void> {
  await open('#/kafka/leader-failover/0');
  const clipboardData = { files: [], getData: () => text };
  dispatchEvent(Object.assign(new Event('paste'), { clipboardData }));
  await expect.poll(() => location.hash).toMatch(/my-/);
  await idle();
}

/** Expects the first of some texts, and each later one after a click on a button. */
async function expectInTurn(name: string, testId: string, texts: readonly RegExp[]): Promise<void> {
  for (const [at, text] of texts.entries()) {
    if (at > 0) await click(button(name));
    await expectText(testId, text);
    await expect.poll(() => screen.queryByRole('button', { name: /^Pause/ })).toBeNull();
  }
}

/** How the captions begin. `lead` stands before those of the included steps. */
const startsOf = (lead = '') => [
  /^What happened on 12 March/,
  /^Our set-up/,
  /^Broker 1 says “saved” at once/,
  /^Broker 1 still says/,
  /^Broker 2 takes over/,
  /acknowledged with acks=1, but gets no response with acks=all/,
  /^The shop never hears/,
  new RegExp(`^${lead}When the network recovers`),
  new RegExp(`^${lead}Broker 1 truncates`),
  /^What we changed/,
];

test('the player goes through a document’s slides, replay and included steps, in both directions', async () => {
  await paste(EXAMPLE);
  const starts = startsOf(String.raw`When the old leader returns \(in another cluster\) `);
  await expectInTurn('Next', 'caption-text', starts);
  await expectText('slide', /Before\s*Now/);
  await expectInTurn('Back', 'caption-text', starts.toReversed());
});

test('an embed of a document’s link shows the same cues', async () => {
  await paste(EXAMPLE);
  const { hash } = new URL(await sharedLink());
  await load(`?embed=1${hash}`);
  await expectInTurn('Next', 'sentence', startsOf());
});

test('a presentation starts at the slide on screen, and Esc returns to the step that it has reached', async () => {
  await paste(EXAMPLE);
  await click(button('Next'));
  await press('p');
  await expectText('slide', /^Our set-up/);
  await press('PageDown', 5);
  await expectText('replay', /3 records lost.*No record lost.*The shop never hears/s);
  await press('Escape');
  await find('title');
  await expectText('cue', /acks=1.*acks=all/s);
});

const part = (step: string) =>
  `## ${step}\n${block('include', 'leader-failover', `step: ${step}`)}Mine: ${step}.\n`;
const WITH_DECISION = `## Go\n${block('run', 'produce a')}## Which? {.decision}\n- First\n- Second\n${part('healthy')}${part('crash')}## End\n- Done`;

test('a choice in the player leads to its consequence, and then past the others', async () => {
  await paste(WITH_DECISION);
  await click(button('Next'));
  await click(button('Next'));
  await click(button(/First$/));
  await expectText('caption-text', /Mine: healthy/);
  await click(button('Next'));
  await expectText('slide', /^End/);
});

test('in a presentation, a number on a blank screen plays no choice', async () => {
  await paste(WITH_DECISION);
  await click(button('Next'));
  await click(button('Next'));
  await button(/First$/);
  await press('p');
  await expectText('slide', /^Which\?/);
  const decision = textOf(await find('slide'));
  await press('.');
  await press('1');
  expect(all('slide').map(textOf)).toEqual([decision]);
  await press('1');
  await expectText('lead', /^Choice: /);
});

test('the story shows the other blocks of a step with commands, and HTML stays text', async () => {
  await paste(`## Go\n${block('run', 'produce a')}Sent.\n\n${block('html', '<b>bold</b>')}`);
  await click(button('Next'));
  await expectText('blocks', '<b>bold</b>');
  expect(all('slide')).toEqual([]);
});
