// What each release stored, as the page shows it. See compatibility/README.md.
import { createStore, get } from 'idb-keyval';
import { describe, expect, test } from 'vitest';
import { expectCsv } from '#compatibility/output';
import {
  RELEASE_0_1,
  RELEASE_0_2,
  RELEASE_0_3,
  RELEASE_0_4,
  RELEASE_0_5,
  RELEASES_SINCE_0_4,
  RELEASES_WITH_INCIDENT,
  restoreDatabases,
  type Release,
  type ReleaseFolder,
} from '#compatibility/release';
import { RELEASE_0_6 } from '#compatibility/release-0-6';
import { RELEASE_0_7 } from '#compatibility/release-0-7';
import { readLessonFile } from '#documents/files/lesson-file';
import { lessonStepsOf } from '#documents/lessons/check';
import { defined } from '#sim/core/testing/defined';
import { readSubmission } from '#tools/drills/homework/homework-format';
import '#tools/logs/page/testing/forget-logs';
import {
  all,
  button,
  byRole,
  click,
  expectAbsent,
  expectText,
  field,
  fill,
  find,
  lastFrame,
  link,
  open,
  press,
  savedFile,
  textOf,
  upload,
  valueOf,
} from '../testing/user';

async function restore({ storage }: ReleaseFolder<unknown>): Promise<void> {
  await restoreDatabases(storage.indexedDB);
  for (const [key, value] of Object.entries(storage.localStorage)) localStorage.setItem(key, value);
}

const textsOf = (selector: string) => [...document.querySelectorAll(selector)].map(textOf);
const talkItems = () => textsOf('[data-testid="playlist-items"] > li');

/** Waits until the elements that match contain these texts, one each and in this order. */
async function expectTexts(selector: string, texts: readonly (string | RegExp)[]): Promise<void> {
  const wanted = texts.map((text): unknown =>
    typeof text === 'string' ? expect.stringContaining(text) : expect.stringMatching(text),
  );
  await expect.poll(() => textsOf(selector)).toEqual(wanted);
}

const singleSpaced = (text: string) => text.replace(/\s+/g, ' ').trim();

async function expectInTerminal(texts: readonly string[]): Promise<void> {
  for (const text of texts) await expectText(byRole('log'), singleSpaced(text));
}

async function expectTalk(talk: { address: string; title: string; items: number }): Promise<void> {
  await open(talk.address);
  await expectText('playlist-title', talk.title);
  await expect.poll(talkItems).toHaveLength(talk.items);
}

async function expectLinksInRecap({
  address,
  linksTo,
}: {
  address: string;
  linksTo: readonly string[];
}) {
  await open(address);
  for (const href of linksTo)
    await expect.poll(() => textsOf(`[data-testid="recap"] a[href="${href}"]`)).not.toEqual([]);
}

async function expectRunsAndTalk(release: Release): Promise<void> {
  // The recorded end state of a cluster is that of its first partition.
  const display = release === RELEASE_0_3 ? '?partition=orders-0' : '';
  for (const { address, title, frames, end } of release.expected.runs) {
    await open(`${address}/${frames - 1}${display}`);
    await expectText('title', title);
    expect(lastFrame()).toBe(frames - 1);
    await expect
      .poll(() => document.querySelector('svg.stage')?.getAttribute('aria-label'))
      .toMatch(
        new RegExp(
          `Broker ${end.leader} is the leader in epoch ${end.leaderEpoch}.*High watermark ${end.highWatermark}\\.`,
        ),
      );
    await expectAbsent('storage');
  }

  const { address: stored, link: linked, file, title, note, items } = release.expected.playlist;
  const talk = release.json(file) as { items: readonly { note?: string }[] };
  const noteAt = talk.items.findIndex((item) => item.note === note);
  for (const address of [stored, linked.endsWith('.txt') ? release.text(linked).trim() : linked]) {
    await open('#/teach');
    await expectTalk({ address, title, items });
    expect(talkItems()[noteAt]).toContain(note);
  }
  await open('#/teach');
  await upload(field('Open a file'), file, release.text(file));
  await expectText('title', title);
  await open('#/teach');
  const text = await savedFile(button('Download', byRole('group', `Actions for “${title}”`)));
  const steps = lessonStepsOf((await readLessonFile({ text, name: null })).lesson);
  expect(steps).toHaveLength(items);
  expect(steps[noteAt]?.step.notes).toBe(note);
}

/** Versions 1 and 2 of a challenge are the same, and one that was not begun has today's. */
async function workIn(url: string) {
  const { work, ...submission } = await readSubmission(url.replace(/.*#\/submission\//, ''));
  const versioned = work.map((each) =>
    each.kind === 'drill'
      ? each
      : {
          ...each,
          contentVersion: each.moves.length === 0 ? null : Math.max(2, each.contentVersion),
        },
  );
  return { ...submission, work: versioned };
}

test('the runs, progress and talk that 6bab38c stored open', async () => {
  await restore(RELEASE_0_1);
  // This visit has not opened the scenario, so its progress mark comes from localStorage.
  await open('#/reference');
  await expect.poll(() => textsOf('a[data-scenario="slow-follower"] .begun')).toHaveLength(1);
  await expectRunsAndTalk(RELEASE_0_1);
});

test.each(RELEASES_WITH_INCIDENT)(
  'the runs, lesson, progress and talk that $commit stored open',
  async (release) => {
    const { lesson, course } = release.expected;
    await restore(release);
    await open('#/library');
    await expect
      .poll(() => textsOf('[data-testid="course"] [role="img"][aria-label^="Finished"]'))
      .toHaveLength(course.finished.length);
    const solved = await get<string>(
      'isrscope.challenges/1',
      createStore('isrscope-work', 'keyval'),
    );
    expect((solved ?? '').split(' ')).toEqual(course.solved);

    await open(`${lesson.address}/${lesson.captionFrame}`);
    await expectText('title', lesson.title);
    await expectText('caption-text', lesson.caption);
    await expectAbsent('storage');
    await expectRunsAndTalk(release);
  },
);

test('the links of c38ea4c4 open in an empty browser', async () => {
  const { lesson, playlist, incident } = RELEASE_0_2.expected;
  await open(RELEASE_0_2.link('playlist'));
  await expectText('playlist-title', playlist.title);
  await expectText('playlist-items', lesson.title);
  await open(RELEASE_0_2.link('lesson'));
  await expectText('caption-text', lesson.caption);
  await expectAbsent('failure');
  await open(RELEASE_0_2.link('comparison'));
  await expectTexts('[data-testid="summary"]', ['26 succeeded', '26 succeeded']);
  await expectAbsent('failure');
  await open(RELEASE_0_2.link('incident'));
  await expect
    .poll(() => textsOf('[data-testid="findings"] li'))
    .toHaveLength(incident.findings.length);
  expect(lastFrame()).toBe(incident.frames - 1);
});

describe('a3a0c9c4', () => {
  const { morePlaylists, incident } = RELEASE_0_3.expected;

  test('its first answers and slides are kept', async () => {
    await restore(RELEASE_0_3);
    await open('#/recap/2');
    await expectText('recap', /answered 2 of \d+ predictions, and got 1 right/);
    for (const talk of defined(morePlaylists)) await expectTalk(talk);
  });

  test('its incident link opens with its cluster and episodes', async () => {
    const { partitions, brokers, zones, shows } = incident;
    await open(RELEASE_0_3.link('incident'));
    for (const text of shows) await expectText('episodes', text);
    for (const count of [`${partitions} partitions`, `${brokers} brokers`, `${zones} zones`])
      await expectTexts('.scope', [count]);
  });
});

describe.each(RELEASES_SINCE_0_4)('$commit', (release) => {
  const { drill, marks } = release.expected;

  test('its drills are kept', async () => {
    await restore(release);
    await open('#/drills');
    const { ids } = defined(marks.find(({ address }) => address === '#/drills'));
    await expectTexts(ids.map((id) => `li a[href*="/${id}"]`).join(), ['Solved', 'Started']);
    await open(drill.address);
    await expectInTerminal(drill.shows);
    await expectAbsent('failure');
  });

  test('its solved challenge and its draft of homework are kept', async () => {
    const handedIn = await workIn(release.link('submission'));
    await restore(release);
    await open(defined(release.expected.runs.find(({ name }) => name === 'challenge')).address);
    await expectText('homework-banner', 'Solved');
    await open('#/homework');
    await expect.poll(() => valueOf(byRole('textbox', 'Title'))).toBe(handedIn.title);
    for (const { id } of handedIn.work)
      expect(document.querySelector(`input[value="${id}"]`)).toBeChecked();
    await expectAbsent('failure');
  });

  test('its homework opens in an empty browser, and its class gets the same grades', async () => {
    await open(release.link('homework'));
    await byRole('heading', /^Week [34], “ISR” 副本$/);
    await open('#/grade');
    await fill(field('Your students’ links'), release.text('class.csv'));
    await click(button('Grade'));
    expectCsv(await savedFile(button('Download the CSV by task')), release.text('grades.csv'));
  });
});

test.each([...RELEASES_SINCE_0_4, RELEASE_0_6, RELEASE_0_7])(
  'the stored homework of $commit hands in the same work, which replays',
  async (release) => {
    const { unfinished, replay } = release.expected.homework;
    await restore(release);
    await open(release.link('homework'));
    await expect
      .poll(async () => await workIn(await valueOf(field('The link to hand in'))))
      .toEqual(await workIn(release.link('submission')));
    await open(`${release.link('homework')}/${unfinished.task}`);
    await expectInTerminal(unfinished.shows);
    await open(`${release.link('submission')}/${replay.task}`);
    const slider = await byRole('slider', undefined, 'replay');
    await expect.poll(() => slider.getAttribute('aria-valuemax')).toBe(String(replay.frames - 1));
  },
);

function marksInRecap({ expected }: (typeof RELEASES_SINCE_0_4)[number]): string {
  const { ids } = defined(expected.marks.find(({ address }) => address === '#/recap'));
  return ids.map((id) => `[data-testid="recap"] li:has(a[href*="/${id}"]) .fine`).join();
}

describe('11978bbb', () => {
  const { drill, incident, playlist } = RELEASE_0_4.expected;

  test('its progress, its slides and the answer, hint and chart of its drill are kept', async () => {
    await restore(RELEASE_0_4);
    await open('#/recap');
    await expectText('recap', /finished 2 of \d+ lessons and solved 1 of/);
    await expectTexts(marksInRecap(RELEASE_0_4), [/^Finished/, /^Not finished/, /^Finished/]);

    await open(playlist.address);
    await click(button('Export…'));
    await click(byRole('radio', /^Handout/));
    await open(defined((await link('Open the handout')).getAttribute('href')));
    await byRole('img', playlist.slide.alt);
    for (const text of playlist.slide.shows)
      await expect.poll(() => all('slide').map(textOf).join()).toContain(singleSpaced(text));

    await open(drill.address);
    await expect
      .poll(() => textsOf('button[aria-pressed="true"]').join())
      .toMatch(/A disk is slow,Broker 2\b/);
    expect((await find('hints')).querySelectorAll('li')).toHaveLength(1);
    await expectText('chart', 'AtMinIsrPartitionCount');
  });

  test('its incident link opens in an empty browser', async () => {
    await open(RELEASE_0_4.link('incident'));
    for (const text of incident.shows) await expectText('episodes', text);
  });
});

describe('157aa006', () => {
  const { answers, lesson, morePlaylists, playlist } = RELEASE_0_5.expected;

  test('its runs, lesson, talks, progress and first answer are kept', async () => {
    await restore(RELEASE_0_5);
    await expectLinksInRecap(answers);
    const finished = textsOf(marksInRecap(RELEASE_0_5)).filter((text) =>
      text.startsWith('Finished'),
    );
    expect(finished).toHaveLength(2);
    await open(`${lesson.address}/${lesson.captionFrame}`);
    await expectText('title', lesson.title);
    await expectText('caption-text', lesson.caption);
    for (const talk of defined(morePlaylists)) if ('address' in talk) await expectTalk(talk);
    await expectRunsAndTalk(RELEASE_0_5);
  });

  test('a choice on its decision slide plays its step', async () => {
    await open(RELEASE_0_5.link('playlist'));
    await click(button('Present'));
    for (const text of playlist.decision.shows) await expectText('slide', text);
    await press(playlist.decision.key);
    await expect.poll(() => location.hash).toMatch(new RegExp(playlist.decision.plays));
  });
});

test('the sandbox of 702117fb continues, and its talks and first answers are kept', async () => {
  const { answers, morePlaylists, playlist } = RELEASE_0_6.expected;
  await restore(RELEASE_0_6);
  await open('#/sandbox');
  await expectText('title', 'Sandbox, Apache Kafka (2)');
  for (const talk of [playlist, ...morePlaylists]) await expectTalk(talk);
  await expectLinksInRecap(answers);
});

test('the first answers and the incident of e2dd904c are kept', async () => {
  const { answers, incident } = RELEASE_0_7.expected;
  await restore(RELEASE_0_7);
  await expectLinksInRecap(answers);
  await open(RELEASE_0_7.link('incident'));
  for (const text of incident.shows) await expectText(document.body, text);
});
