import { fireEvent } from '@testing-library/dom';
import { tick } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  newPresentation,
  readPresentation,
  saveWithPictures,
  type SavedPresentation,
} from '#present/saved-presentation';
import {
  all,
  button,
  click,
  expectText,
  field,
  find,
  idle,
  load,
  open,
  press,
  reload,
  valueOf,
  textOf,
} from '../testing/user';

/** The text of the audience view, without the drawing. */
const shown = () =>
  ['slide', 'room-question', 'room-sentence', 'lead', 'try-result'].map((id) =>
    all(id).map(textOf),
  );

/** Whether the page kept the browser from acting on a key. */
async function intercepts(key: string, shiftKey = false): Promise<boolean> {
  const isIntercepted = !fireEvent.keyDown(document.activeElement ?? document.body, {
    key,
    shiftKey,
  });
  await idle();
  return isIntercepted;
}

async function expectToSurviveReload(): Promise<void> {
  await button('Exit');
  await expect.poll(() => shown().join()).not.toContain('Fast-forward');
  const before = shown();
  expect(before.flat()).not.toEqual([]);
  await reload();
  await expect.poll(shown).toEqual(before);
}

async function presentQuestion(): Promise<void> {
  await open('#/minikafka/shrink-recover-fence/append');
  await press('p');
  await press('PageDown');
  await find('room-question');
}

test('a talk resumes at each of its slides, steps, questions and guesses', async () => {
  await open('#/playlists/talk-5');
  await click(button('Present'));
  const seen: string[] = [];
  while (!seen.at(-1)?.includes('What to remember')) {
    await expectToSurviveReload();
    seen.push(...(all('room-question').length > 0 ? ['question'] : []), shown().join());
    await press('PageDown');
  }
  expect(seen).toContain('question');
  expect(seen.join()).toContain('Make a guess');
});

test('a reload before a talk’s next run has opened resumes at the slide on screen', async () => {
  await open('#/playlists/talk-5');
  fireEvent.click(await button('Present'));
  await tick();
  await reload();
  await expectText('slide', /^An overview of Kafka replication/);
  fireEvent.keyDown(document.body, { key: 'End' });
  await reload();
  await expectText('slide', /^What to remember/);
});

test('an own talk and a talk from a link resume', async () => {
  await open('#/playlists/talk-5');
  await click(button('Copy and edit'));
  await click(button('Copy the link'));
  const { hash } = new URL(await valueOf(field('Link to this talk')));
  for (const url of [location.href, hash]) {
    await load(url);
    await click(button(/^Present from 8,/));
    await expectText('slide', /^Leader failover/);
    await expectToSurviveReload();
  }
});

test('a talk’s pictures resume without taking room in sessionStorage', async () => {
  const picture = { data: 'data:image/png;base64,AAAA', description: 'Three zones' };
  const slide = { slide: 'title', heading: 'Zones', text: '', note: '' } as const;
  const saved = newPresentation({
    playlist: { title: '', items: [slide, { ...slide, picture }] },
    item: 1,
  });
  saveWithPictures(saved);
  await expect.poll(readPresentation).toEqual(saved);
  expect(sessionStorage.getItem(sessionStorage.key(0) ?? '')).not.toContain(picture.data);
});

test('a what-if resumes, and still leads back to its question', async () => {
  await presentQuestion();
  await press('w');
  await click(button(/^Broker 2/));
  await click(button('What if broker 2 is promoted?'));
  await expectText('room-sentence', /^What if broker 2/);
  await expectToSurviveReload();
  await press('Escape');
  await find('room-question');
});

test('neither a followed link nor a reload after the end resumes a presentation', async () => {
  await presentQuestion();
  await load(location.href);
  await find('title');
  await presentQuestion();
  await press('p');
  await reload();
  await find('title');
});

test('a clicker’s start button, which sends F5 and Esc in turn, keeps a question open', async () => {
  await presentQuestion();
  for (const shiftKey of [false, true]) {
    expect(await intercepts('F5', shiftKey)).toBe(true);
    await find('room-question');
    await press('Escape');
    await find('title');
    expect(await intercepts('F5', shiftKey)).toBe(true);
    await find('room-question');
  }
  await press('?');
  expect(await intercepts('F5')).toBe(true);
  await press('Escape');
  await click(button('Exit'));
  expect(await intercepts('F5')).toBe(false);
});

test('the first press on a blank screen only brings the question back', async () => {
  await presentQuestion();
  await press('.');
  await button(/Screen is blacked out/);
  await press('PageDown');
  await find('room-question');
  expect(all('answer')).toEqual([]);
});

test('whatever a presenter window copies while a talk is opening has the talk’s length', async () => {
  await open('#/playlists/talk-15');
  const saved = vi.spyOn(sessionStorage, 'setItem');
  onTestFinished(() => {
    saved.mockRestore();
  });
  await click(button(/^Present from 17,/));
  await button('Exit');
  const minutes = saved.mock.calls
    .filter(([key]) => key.startsWith('isrscope.presentation/'))
    .map(([, text]) => JSON.parse(text) as SavedPresentation)
    .map(({ latest, opening }) => latest?.state.targetMinutes ?? opening?.minutes);
  expect(new Set(minutes)).toEqual(new Set([15]));
});
