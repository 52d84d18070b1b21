import { fireEvent } from '@testing-library/dom';
import { expect, onTestFinished, test, vi } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { linkCode } from '#documents/files/link-code';
import { writePlaylist } from '#documents/files/write-playlist';
import { readyMadeTalk } from '#app/show/present/playlists/ready-made';
import type { SavedPresentation } from '#app/show/present/saved-presentation';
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
  reload,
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

test('a talk resumes at a slide, a step, a question and a guess', async () => {
  const kind = (): string => {
    if (all('slide').length > 0) return 'slide';
    if (shown().join().includes('Make a guess')) return 'guess';
    return all('room-question').length > 0 ? 'question' : 'step';
  };
  await open('#/playlists/talk-5');
  await click(button('Present'));
  const seen = new Set<string>();
  while (!shown().join().includes('What to remember')) {
    await press('PageDown');
    await expect.poll(() => shown().join()).not.toContain('Fast-forward');
    // Every slide, because runs change there, and the first cue of each other kind.
    if (!seen.has(kind()) || kind() === 'slide') await expectToSurviveReload();
    seen.add(kind());
  }
  expect(seen).toEqual(new Set(['slide', 'step', 'question', 'guess']));
});

test('a reload before a talk’s next run has opened resumes at the slide on screen', async () => {
  await open('#/playlists/talk-5');
  fireEvent.click(await button('Present'));
  await button('Exit');
  await reload();
  await expectText('slide', /^An overview of Kafka replication/);
  fireEvent.keyDown(document.body, { key: 'End' });
  await reload();
  await expectText('slide', /^What to remember/);
});

test('a stored talk and a talk from a link resume', async () => {
  const text = writePlaylist(defined(await readyMadeTalk('talk-5')).playlist);
  localStorage.setItem('isrscope.playlist/1/p-stored', text);
  for (const url of ['#/playlists/p-stored', `#/playlists/${await linkCode(text)}`]) {
    await load(url);
    await click(button(/^Present from 8,/));
    await expectText('slide', /^Leader failover/);
    await expectToSurviveReload();
  }
});

test('a reload during a Try it keeps the earlier cases on its chart', async () => {
  await open('#/kafka/follower-leaves-the-isr/try');
  await press('p');
  await press('PageDown');
  await press('PageDown');
  const chart = async () => textOf(await find('try-it'));
  const before = await chart();
  await reload();
  await expect.poll(chart).toBe(before);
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
  await find('room-sentence');
  await idle();
  const minutes = saved.mock.calls
    .filter(([key]) => key.startsWith('isrscope.presentation/'))
    .map(([, text]) => JSON.parse(text) as SavedPresentation)
    .flatMap(({ latest }) => latest?.state.targetMinutes ?? []);
  expect(new Set(minutes)).toEqual(new Set([15]));
});
