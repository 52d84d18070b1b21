import { within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  command,
  find,
  link,
  more,
  open,
  stayPausedAfterActions,
  textOf,
} from '../testing/user';

const topBar = () => byRole('banner');

async function menuText(): Promise<string> {
  await click('more');
  const text = textOf(await find('more-menu'));
  await click('more');
  return text;
}

test('the sandbox’s top bar has only the run’s controls beside the navigation', async () => {
  await open('#/sandbox');
  const bar = await topBar();
  const navigation = 'nav, [aria-label="Sections of the site"]';
  const others = [...bar.querySelectorAll('a, button')].filter((each) => !each.closest(navigation));
  const names = others.map((each) => each.getAttribute('aria-label') ?? textOf(each));
  expect(names).toEqual(['isrscope', 'New', 'Share', 'Search', 'More actions']);
  expect(within(bar).queryByRole('button', { name: 'Export…' })).toBeNull();
  expect(await menuText()).toContain('Export…');
});

test('the menu undoes and redoes a command, and offers each only when it is possible', async () => {
  stayPausedAfterActions();
  await open('#/kafka/slow-follower/proposed');
  expect(await menuText()).not.toMatch(/Undo|Redo/);
  await command('crash', { Process: '2' });
  expect(await menuText()).not.toContain('Redo');
  await more('Undo: crash');
  await button(/^Broker 2, running/, 'stage');
  await more('Redo: crash');
  await button(/^Broker 2, crashed/, 'stage');
});

test('every page has the top bar, which leads to Learn in one click', async () => {
  const targets = new Set<string | null>();
  for (const page of ['glossary', 'playlists', 'transcript', 'handout', 'kips/lost-record']) {
    await open(`#/${page}`);
    await link('isrscope', topBar());
    targets.add((await link('Learn', topBar())).getAttribute('href'));
  }
  expect(targets.size).toBe(1);
  await click(link('Learn', topBar()));
  await byRole('heading', /^Learn/);
});
