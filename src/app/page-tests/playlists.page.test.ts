import { screen } from '@testing-library/dom';
import { expect, test, onTestFinished, vi } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { linkCode } from '#documents/files/link-code';
import { readSubject } from '#documents/files/single-file';
import { writePlaylist } from '#documents/files/write-playlist';
import * as limits from '#documents/lessons/lesson-limits';
import type { PlaylistItem } from '#documents/lessons/playlist';
import {
  all,
  button,
  click,
  expectAlert,
  expectText,
  field,
  find,
  link,
  load,
  open,
  press,
  savedFile,
  textOf,
  upload,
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
const ITEMS = [
  ...['append', 'shrink', 'refuse'].map((beat) => ({
    modelId: 'minikafka',
    scenarioId: 'shrink-recover-fence',
    beat,
    note: beat === 'shrink' ? NOTE : '',
  })),
  ...['healthy', 'waits'].map((beat) => ({
    modelId: 'kafka',
    scenarioId: 'slow-follower',
    beat,
    note: '',
  })),
];
const STORED = '#/playlists/p-stored';

/** Opens a playlist that an earlier release has stored. */
async function openStored(items: readonly PlaylistItem[] = ITEMS): Promise<void> {
  localStorage.setItem('isrscope.playlist/1/p-stored', writePlaylist({ title: TITLE, items }));
  await load(STORED);
}

async function linkTo(items: readonly PlaylistItem[]): Promise<string> {
  return `#/playlists/${await linkCode(writePlaylist({ title: TITLE, items }))}`;
}

/** Expects the editor to be on the user's only lesson, and returns that lesson's file after a reload. */
async function editedDocument(title: string): Promise<string> {
  await expect.poll(() => location.hash).toMatch(/^#\/kafka\/my-/);
  expect(sessionStorage.getItem('isrscope.editor')).toBe(location.hash.split('/')[2]);
  await load('#/teach');
  const list = await find('my-lessons');
  await expect.poll(() => [...list.querySelectorAll('b')].map(textOf)).toEqual([title]);
  expect(savedWork.settledKeys('').join()).not.toContain('playlist');
  return await savedFile(button('Download', 'my-lessons'));
}

test('Edit replaces a stored talk by a document, and the talk’s URL says where it went', async () => {
  await openStored();
  await expect.poll(stepNames).toEqual(ORDER);
  await click(button('Edit'));
  expect(await editedDocument(TITLE)).toContain(NOTE);
  await open(STORED);
  await expectAlert('it is now in My lessons');
});

test('an empty talk cannot be presented, but can be edited', async () => {
  await openStored([]);
  expect(await button('Present')).toBeDisabled();
  await click(button('Edit'));
  await editedDocument(TITLE);
});

test('a talk that cannot be converted says why, and is still saved as a file and deleted', async () => {
  const lesson = { title: 'Mine', start: { label: 'start', text: 'Mine' }, steps: [] };
  await load('#/teach');
  await upload(field('Open a file'), 'lesson.json', JSON.stringify(lesson));
  await expect.poll(() => location.hash).toMatch(/^#\/kafka\/my-/);
  const scenarioId = defined(location.hash.split('/')[2]);
  const items = [{ modelId: 'kafka', scenarioId, beat: 'start', note: NOTE }];
  await openStored(items);
  // With this limit, one lesson is already too many to carry.
  vi.spyOn(limits as Record<string, unknown>, 'PLAYLIST_LESSONS_MAX', 'get').mockReturnValue(0);
  await click(button('Edit'));
  await expectText('failure', /could not be turned into a document.*8.*not been changed/);
  expect(await savedFile(button('Save as a file'))).toBe(writePlaylist({ title: TITLE, items }));
  await expectText('message', 'without your own lessons');
  await click(button('Delete…'));
  await click(button('Delete permanently'));
  await expect.poll(() => savedWork.settledKeys('').join()).not.toContain('playlist');
});

test('New talk opens a document in the editor', async () => {
  await open('#/teach');
  await click(button('New talk'));
  expect(await editedDocument('Talk 1')).toContain('A record is committed');
});

test('a playlist is saved as a file, deleted and opened again; a damaged one loses nothing', async () => {
  await openStored();
  const text = await savedFile(button('Save as a file'));
  await click(button('Delete…'));
  await click(button('Delete permanently'));
  await expect.poll(() => savedWork.settledKeys('').join()).not.toContain('playlist');
  await upload(field('Open a file'), 'talk.json', text);
  expect(await editedDocument(TITLE)).toContain(NOTE);

  for (const [damaged, problem] of [
    [text.replace('"healthy"', '[]'), /line 8.*items\[3\]\.beat.*a string/],
    [text.slice(0, -20), /Cannot open talk\.json \(line \d+, column \d+\): /],
    [
      text.replace('playlist/9', 'playlist/10'),
      '“isrscope-playlist/10” needs a newer version of isrscope',
    ],
  ] as const) {
    await upload(field('Open a file'), 'talk.json', damaged);
    await expectAlert(problem);
  }
  await link(new RegExp(TITLE));
});

test('a stored talk that cannot be read says why, and hides no other', async () => {
  localStorage.setItem('isrscope.playlist/1/p-old', '{"format":"isrscope-playlist/1"}');
  await openStored();
  await click(link(/All talks/));
  await expectText(document.body, 'p-old cannot be read. title: is missing');
  await link(new RegExp(TITLE));
});

test('a link opens a playlist, which is saved as a document; a damaged link says what is wrong', async () => {
  const url = await linkTo(ITEMS);
  await load(url);
  await expectText('playlist-title', TITLE);
  await expect.poll(stepNames).toEqual(ORDER);
  await expectText('playlist-items', NOTE);
  expect(savedWork.settledKeys('').join()).not.toContain('playlist');
  await click(button('Save in this browser'));
  expect(await editedDocument(TITLE)).toContain(NOTE);
  await load(url.slice(0, -10));
  await expectAlert('The link is incomplete or damaged');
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
  await openStored();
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

test('slides travel in a link, and stay plain text', async () => {
  const title = { slide: 'title', heading: TITLE, text: '', note: '' } as const;
  const summary = { ...title, slide: 'summary', text: '**One**\n<img src=x>' } as const;
  await openStored([title, ...ITEMS, { ...summary, heading: '' }]);
  await expectText(document.body, 'Slide 7 cannot be presented. Check the field “Heading”');
  const address = await linkTo([title, ...ITEMS, { ...summary, heading: '<i>Sum</i>' }]);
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

test.each([
  ['on a first visit', '#/', 0],
  ['in a lesson of the talk', '#/kafka/how-a-record-is-committed/3', 1],
])('a talk’s handout keeps the place to continue from, %s', async (_, before, offers) => {
  async function offered() {
    await load('#/');
    return all('resume').map(textOf);
  }
  await open(before);
  const expected = await offered();
  expect(expected).toHaveLength(offers);
  await load('#/handout/talk-5');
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
  const consequence = (step: string) =>
    `## ${step}\n\`\`\`include\nleader-failover\nstep: ${step}\n\`\`\`\nMine: ${step}.\n`;
  const talk = `## Which? {.decision}\n- First\n- Second\n${consequence('healthy')}${consequence('crash')}`;
  await open('#/teach');
  await upload(field('Open a file'), 'talk.md', talk);
  await expect.poll(() => location.hash).toMatch(/^#\/kafka\/my-/);
  await openHandout(defined(location.hash.split('/')[2]));
  expect(all('handout-question')).toHaveLength(1);
  expect(textOf(document.querySelector('article'))).toMatch(/Mine: healthy.*Mine: crash/);
  await click(field('Include the answers'));
  expect(all('handout-question')).toHaveLength(1);
  expect(document.querySelectorAll('figure')).toHaveLength(0);
});

test('a ready-made talk is presented in one click, and its copy can be edited', async () => {
  await open('#/teach');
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
  expect(await editedDocument('The ISR: shrinking, rejoining and fencing (copy)')).toContain(
    'Say that every picture comes from a running model',
  );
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
