import { expect, test } from 'vitest';
import { inGuides } from '#testing/guides';
import { open, textOf } from '#app/testing/user';
import './logs/page/testing/forget-logs';

/** A word in capitals, as in `#/run/ID`, stands for something of the reader's. */
const routes = inGuides(/(?<=[`"][^`"\s]*)#\/[^`"]*/g).filter(
  (url) => !/[A-Z]{2,}(?!-\d)/.test(url),
);

async function alertsAt(route: string): Promise<readonly string[]> {
  await open(encodeURI(route));
  return [...document.querySelectorAll('[role=alert]')].map(textOf).filter(Boolean);
}

test('the guides show routes of scenarios and of pages', () => {
  expect(routes).toEqual(expect.arrayContaining(['#/kafka/slow-follower', '#/drills']));
});

test.each(routes)('%s opens without a failure', async (route) => {
  expect(await alertsAt(route)).toEqual([]);
});

test.each(['#/kafka/slow-follower/none', '#/kips/none'])('%s fails', async (route) => {
  expect(await alertsAt(route)).toHaveLength(1);
});

test.each(routes.filter((route) => /^#\/(glossary|rules|questions|fidelity)\/./.test(route)))(
  '%s names a part of its page',
  async (route) => {
    await open(route);
    expect(document.getElementById(route.split('/')[2] ?? '')).not.toBeNull();
  },
);
