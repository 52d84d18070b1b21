import { expect, onTestFinished, test, vi } from 'vitest';
import { scenarios } from '#content/catalogue';
import { byRole, click, field, fill, find, link, open, textOf, upload } from '../testing/user';

const navigation = () => byRole('navigation', 'Main');
const targetsIn = (part: Element) =>
  [...part.querySelectorAll('a')].map((each) => each.getAttribute('href'));

test.each([
  ['Learn', 'chapter work kafka/leader-failover/0 reference'],
  ['Teach', 'playlists/talk-15 homework grade'],
  ['Operate', 'check logs drills'],
])('%s leads to its pages, and stays marked there', async (section, pages) => {
  const hashes = pages.split(' ').map((page) => `#/${page}`);
  await open('#/glossary');
  await click(link(section, navigation()));
  const main = await byRole('main');
  await expect.poll(() => targetsIn(main)).toEqual(expect.arrayContaining(hashes));
  await open(String(hashes.at(-1)));
  expect(await link(section, navigation())).toHaveAttribute('aria-current');
});

test('the search takes the focus, keeps it while one types, and puts the best answer first', async () => {
  await open('#/glossary');
  await click(link('Search'));
  const search = await byRole('searchbox');
  await fill(search, 'ISR');
  await find('search-results');
  expect(search).toHaveFocus();
  await click(link('Search'));
  await expect.poll(() => search).toHaveFocus();

  for (const [query, target] of [
    ['how to fix under replicated partitions', './messages/UNDER_REPLICATED_PARTITIONS/'],
    ['what happens when a broker goes down', '#/kafka/leader-failover/0'],
    ['replace a failed broker', './learn/questions/how-do-i-replace-a-dead-broker/'],
  ] as const) {
    await fill(search, query);
    await expect
      .poll(async () => targetsIn(await find('search-results'))[0], { message: query })
      .toBe(target);
  }
});

test('the reference has its pages, and each of Kafka’s scenarios once, under a lesson', async () => {
  await open('#/reference/leader-failover');
  const main = await byRole('main');
  const pages = 'questions glossary kips versus rules fidelity'
    .split(' ')
    .map((page) => `#/${page}`);
  expect(targetsIn(main)).toEqual(expect.arrayContaining(pages));
  const listedIn = (part: string) =>
    [...main.querySelectorAll(`${part} [data-scenario]`)].map((each) =>
      each.getAttribute('data-scenario'),
    );
  const further = scenarios.filter(({ modelId, number }) => modelId === 'kafka' && number === '');
  await expect
    .poll(() => listedIn('details').toSorted())
    .toEqual(further.map(({ id }) => id).toSorted());
  expect(listedIn('details[open]')).toContain('leader-crash');
  expect(textOf(main)).not.toMatch(/\bK\d\.\d/);
});

test('a file that is opened on Teach goes to the editor', async () => {
  await open('#/playlists');
  await upload(field('Open a file'), 'mine.md', '## A write\n\n```run\nproduce a\n```\n');
  await find('editor');
});

test('the menu links only to forms of the open run', async () => {
  await open('#/kafka/slow-follower/proposed');
  await click('more');
  expect(targetsIn(await find('more-menu'))).toEqual([
    '#/transcript',
    'learn/slow-follower/#step-proposed',
    '#/work',
  ]);
});

test.each([
  ['', []],
  ['zh=videos/one.zh.webm', []],
  ['en=videos/one.webm&zh=videos/one.zh.webm', ['videos/one.webm']],
  ['en=videos/one.mp4&en=videos/one.webm', ['videos/one.mp4', 'videos/one.webm']],
])('in a build with the recordings “%s”, Teach offers %j', async (recorded, videos) => {
  vi.stubEnv('SHOWCASE', recorded);
  onTestFinished(() => void vi.unstubAllEnvs());
  await open('#/teach');
  const sources = [...document.querySelectorAll('video source')];
  expect(sources.map((source) => source.getAttribute('src'))).toEqual(videos);
});
