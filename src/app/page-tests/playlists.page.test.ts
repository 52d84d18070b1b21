import { screen } from '@testing-library/dom';
import { expect, test, onTestFinished, vi } from 'vitest';
import { defined } from '#core/testing/defined';
import { readSubject } from '#files/single-file';
import { sampled } from '#testing/sweep';
import {
  all,
  button,
  byRole,
  click,
  emptyProfile,
  expectText,
  field,
  fill,
  find,
  link,
  load,
  open,
  press,
  pressOn,
  reload,
  savedFile,
  textOf,
  upload,
  valueOf,
} from '../testing/user';
import { savedWork } from '../ui/saved-work/store.svelte';

const APPEND = 'The leader appends “one”';
const SHRINK = 'Broker 2 leaves the ISR';
const REJECT = 'acks=all is rejected';
const COMMITTED = '“a” is committed';
const WAITING = '“b” waits for broker 3';
const ORDER = [APPEND, SHRINK, REJECT, COMMITTED, WAITING];
const TITLE = 'Monday’s talk';
const NOTE = 'Why may it leave?';

const stepNames = () => [...(all('playlist-items')[0]?.querySelectorAll('b') ?? [])].map(textOf);
const note = () => field(`Note for 2, ${SHRINK}`);

/** Creates a playlist with three steps of one scenario and two of another, a title and a note. */
async function make(): Promise<void> {
  await open('#/playlists');
  await click(button('New talk'));
  await fill(field('Title'), TITLE);
  for (const [scenarioId, names] of [
    ['shrink-recover-fence', ORDER.slice(0, 3)],
    ['slow-follower', ORDER.slice(3)],
  ] as const) {
    await fill(field(/^Scenario$/), scenarioId);
    for (const name of names) await click(byRole('checkbox', new RegExp(name)));
    await click(button(/^Add selected steps/));
  }
  await fill(note(), NOTE);
}

test('items are removed, restored and reordered with the focus kept, and survive a reload', async () => {
  await make();
  await click(button(`Remove 2, ${SHRINK}`));
  await pressOn(button(`Remove 4, ${WAITING}`), 'Enter');
  expect(await button(`Undo the removal of “${WAITING}”`)).toHaveFocus();
  await press('Enter');
  expect(await button(`Remove 4, ${WAITING}`)).toHaveFocus();
  await click(button(`Undo the removal of “${SHRINK}”`));
  expect(stepNames()).toEqual(ORDER);
  expect(await note()).toHaveValue(NOTE);

  await click(button(`Move 3, ${REJECT} up`));
  expect(await button(`Move 2, ${REJECT} up`)).toHaveFocus();
  await press('Enter');
  await click(button(`Remove 2, ${APPEND}`));
  await reload();
  await expect.poll(stepNames).toEqual([REJECT, SHRINK, COMMITTED, WAITING]);
  expect(await field('Title')).toHaveValue(TITLE);
  expect(await note()).toHaveValue(NOTE);
  await click(link(/All talks/));
  await link(new RegExp(TITLE));
});

test('a title survives a reload while the cursor is still in its field', async () => {
  await open('#/playlists');
  await click(button('New talk'));
  await fill(field('Title'), '');
  await pressOn(field('Title'), 'a');
  await press(' ');
  await press('b');
  await reload();
  expect(await field('Title')).toHaveValue('a b');
});

test('a playlist is saved as a file, deleted and opened again; a damaged one loses nothing', async () => {
  await make();
  const text = await savedFile(button('Save as a file'));
  await click(button('Delete…'));
  await click(button('Delete permanently'));
  await screen.findByText('You have no talks yet.');
  await upload(field('Open a talk file'), 'talk.json', text);
  await expect.poll(stepNames).toEqual(ORDER);
  expect(await note()).toHaveValue(NOTE);

  await click(link(/All talks/));
  for (const [damaged, problem] of [
    [text.replace('"healthy"', '[]'), /line 8.*items\[3\]\.beat.*a string/],
    [text.slice(0, -20), /Cannot open talk\.json \(line \d+, column \d+\): /],
    [
      text.replace('playlist/8', 'playlist/9'),
      '“isrscope-playlist/9” needs a newer version of isrscope',
    ],
  ] as const) {
    await upload(field('Open a talk file'), 'talk.json', damaged);
    await expect.poll(() => textOf(screen.getByRole('alert'))).toMatch(problem);
  }
  localStorage.setItem('isrscope.playlist/1/p-old', '{"format":"isrscope-playlist/1"}');
  await reload();
  await expectText(document.body, 'p-old cannot be read. title: is missing');
  await link(new RegExp(TITLE));
});

test('a link opens a playlist in another browser; a damaged link says what is wrong', async () => {
  await make();
  await click(field('with my notes'));
  await click(button('Copy the link'));
  const address = await valueOf(field('Link to this talk'));
  expect(await field('with my notes')).not.toBeChecked();
  await click(button('Copy the link'));
  await expectText(document.body, 'Your notes are not in the link.');
  const withoutNotes = await valueOf(field('Link to this talk'));
  await emptyProfile();
  await load(withoutNotes);
  await expect.poll(stepNames).toEqual(ORDER);
  expect(textOf(document.body)).not.toContain(NOTE);
  await load(address);
  await expectText('playlist-title', TITLE);
  await expect.poll(stepNames).toEqual(ORDER);
  await expectText('playlist-items', NOTE);
  expect(savedWork.settledKeys('').join()).not.toContain('playlist');
  await click(button('Save in this browser'));
  expect(await field('Title')).toHaveValue(TITLE);
  await load(address.slice(0, -10));
  await expectText(byRole('alert'), 'The link is incomplete or damaged');
  await click(link('Go to my talks'));
  await link(new RegExp(TITLE));
});

test('an HTML file has the notes only if they are ticked in this dialog', async () => {
  const template = '<script type="text/plain" id="isrscope-subject"></script>';
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(template)));
  const made = vi.spyOn(URL, 'createObjectURL');
  onTestFinished(() => {
    vi.unstubAllGlobals();
    made.mockRestore();
  });
  await make();
  for (const withNotes of [true, false]) {
    await click(button('Export…'));
    expect(await field(/^With my notes/)).not.toBeChecked();
    if (withNotes) await click(field(/^With my notes/));
    await click(button('Export'));
    await link('Save the HTML file');
    const [, code = ''] = (await (defined(made.mock.lastCall)[0] as Blob).text()).split(/>|<\//);
    expect(JSON.stringify(await readSubject(code)).includes(NOTE)).toBe(withNotes);
    await click(button('Close'));
    await click(button('Discard it'));
  }
});

test('an item that this version does not have says so, and the rest can be presented and exported', async () => {
  const items = ['waits', 'gone'].map((label) => ({
    modelId: 'kafka',
    scenarioId: 'slow-follower',
    beat: label,
  }));
  const text = JSON.stringify({ format: 'isrscope-playlist/1', title: 'Old', items });
  localStorage.setItem('isrscope.playlist/1/p-old', text);
  await open('#/playlists/p-old');
  await expectText(
    'playlist-items',
    /gone.*The lesson no longer has this step, so the talk leaves it out/,
  );
  expect(textOf(document.body)).not.toContain('beat');
  expect(await button('Present')).toBeEnabled();
  await button('Export…');
});

test('slides are added and edited, travel in a link, and stay plain text @full', async () => {
  await make();
  await click(button('Title slide'));
  expect(await field('Heading of slide 1')).toHaveFocus();
  await click(button('Summary slide'));
  await fill(field('Heading of slide 7'), '');
  await expectText(document.body, 'Slide 7 cannot be presented. Check the field “Heading”');
  await fill(field('Heading of slide 7'), '<i>Sum</i>');
  await fill(field('Text of slide 7'), '**One**\n<img src=x>');
  await click(field('with my notes'));
  await click(button('Copy the link'));
  const address = await valueOf(field('Link to this talk'));
  await emptyProfile();
  await load(address);
  await expect.poll(stepNames).toEqual([TITLE, ...ORDER, '<i>Sum</i>']);
  await click(button('Export…'));
  await click(field('Handout'));
  await click(link('Open the handout'));
  await expect.poll(() => all('slide').map(textOf).at(-1)).toMatch(/^<i>Sum<\/i>\s*\*\*One/);
  expect([...document.querySelectorAll('figure h3')].map(textOf)).toEqual(
    ORDER.map((name, at) => `${at + 1}. ${name}`),
  );
  expect(textOf(document.body)).not.toContain(NOTE);
  await load(address);
  await click(button(/^Present from 7/));
  await expectText('slide', /^<i>Sum<\/i>\s*\*\*One\*\*\s*<img src=x>$/);
});

test.each(
  sampled(
    [
      ['on a first visit', '#/', 0],
      ['in a lesson of the talk', '#/kafka/how-a-record-is-committed/3', 1],
    ],
    2,
  ),
)('a talk’s handout keeps the place to continue from, %s', async (_, before, offers) => {
  async function offered() {
    await load('#/');
    return all('resume').map(textOf);
  }
  await open(before);
  const expected = await offered();
  expect(expected).toHaveLength(offers);
  await load('#/handout/talk-15');
  await expect
    .poll(() => document.querySelector('article')?.getAttribute('aria-busy'))
    .toBe('false');
  expect(document.querySelectorAll('figure').length).toBeGreaterThan(5);
  expect(await offered()).toEqual(expected);
});

async function openHandout(talk: string) {
  await open(`#/handout/${talk}`);
  await expect
    .poll(() => document.querySelector('article')?.getAttribute('aria-busy'))
    .toBe('false');
}

test('a handout’s first figure shows the problem that its caption tells', async () => {
  await openHandout('talk-5');
  const text = document.querySelector('figure')?.textContent;
  expect(text).toContain('Why can a record be on the leader');
  expect(text).not.toContain('No records yet');
});

test('in a handout, decisions are questions, and their consequences are answers', async () => {
  await openHandout('talk-invent');
  expect(all('handout-question')).toHaveLength(8);
  expect(document.querySelector('article')?.textContent).toContain('My list:');
  await click(field('Include the answers'));
  expect(document.querySelectorAll('figure')).toHaveLength(0);
});

test('a ready-made talk is presented in one click, and its copy can be edited @full', async () => {
  await open('#/teach');
  await click(link('Choose a talk'));
  await click(button('Present the 5-minute talk'));
  await expect.poll(() => location.hash).toBe('#/kafka/talk-5/0');
  await expectText('slide', /^An overview of Kafka replication/);
  await press('PageDown');
  await expectText('slide', /^Committing a record/);
  await press('PageDown');
  await find('room-sentence');
  await press('n');
  await expectText('room-sentence', /^Each row is one broker’s copy/);

  await load('#/playlists/talk-15');
  await click(button('Copy and edit'));
  await fill(field(/^Note for 1,/), 'My own opening');
  await reload();
  expect(await valueOf(field('Title'))).toMatch(/\(copy\)$/);
  expect(await field(/^Note for 1,/)).toHaveValue('My own opening');
});

test('the audience does not see the name of a step that answers an upcoming question', async () => {
  await open('#/kafka/unclean-leader-election/outage');
  await press('p');
  await screen.findByRole('toolbar', { name: 'Presenting' });
  const steps = await screen.findByRole('list', { name: 'Chapters' });
  await expect.poll(() => steps.innerHTML).toContain('The whole ISR crashes');
  expect(steps.innerHTML).not.toContain('The partition is offline');
  await press('ArrowRight');
  await screen.findByRole('heading', { name: /\?$/ });
  expect(steps.innerHTML).not.toContain('The partition is offline');
  await press('ArrowRight');
  await expect.poll(() => steps.innerHTML).toContain('The partition is offline');
});
