import { expect, test } from 'vitest';
import { inGuides } from '#testing/guides';
import { alerts, open } from '#app/testing/user';
import './logs/page/testing/forget-logs';

/** A word in capitals, as in `#/run/ID`, stands for something of the reader's. */
const routes = inGuides(/(?<=[`"][^`"\s]*)#\/[^`"]*/g).filter(
  (url) => !/[A-Z]{2,}(?!-\d)/.test(url),
);

/** Follows a route in the open page, which is much cheaper than a new page for each. */
async function problemsAt(route: string): Promise<readonly string[]> {
  await open(encodeURI(route));
  const [, part] = /^#\/(?:glossary|rules|questions|fidelity)\/([^/]+)/.exec(route) ?? [];
  const isMissing = part !== undefined && document.getElementById(part) === null;
  return isMissing ? [...alerts(), `The page has no part ${part}.`] : alerts();
}

test('the guides show routes of scenarios and of pages', () => {
  expect(routes).toEqual(expect.arrayContaining(['#/kafka/slow-follower', '#/drills']));
});

test('each of them opens without a failure, at the part of a page that it names', async () => {
  for (const route of routes) expect.soft(await problemsAt(route), route).toEqual([]);
});

test.each(['#/kafka/slow-follower/none', '#/kips/none', '#/glossary/none'])(
  '%s fails',
  async (route) => {
    await open('#/rules');
    expect(await problemsAt(route)).not.toEqual([]);
  },
);
