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
import { defined } from '#sim/core/testing/defined';
import { readLessonFile } from '#documents/files/lesson-file';
import { lessonStepsOf } from '#documents/lessons/check';
import { readSubmission } from '#tools/drills/homework/homework-format';
import { HostPage, hostHtml, hostServer, iframeHtml } from './embed-host';
import { savedFile } from './saved-file';
import { openHandout } from './open-handout';
import { expect, test, type SimulatorPage } from './simulator-page';
import { storedWork } from './stored-work';

// See compatibility/README.md. The methods of `tour` are checked in record-live.spec.ts.

test.beforeEach(async ({ page }) => {
  // The icon has the origin of the app but runs none of its code. Browsers request a favicon for it.
  await page.route('**/favicon.ico', (route) => route.fulfill({ status: 204 }));
  await page.goto('./icon.svg');
});

async function restore(
  { page }: SimulatorPage,
  { storage }: ReleaseFolder<unknown>,
): Promise<void> {
  await page.evaluate(restoreDatabases, storage.indexedDB);
  await page.evaluate((items) => Object.assign(localStorage, items), storage.localStorage);
}

/** Versions 1 and 2 of a challenge are the same, and one that was not begun has today's. */
async function workIn(link: string) {
  const { work, ...submission } = await readSubmission(link.replace(/.*#\/submission\//, ''));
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

async function expectRunsAndPlaylist(simulator: SimulatorPage, release: Release): Promise<void> {
  const { page } = simulator;
  const { expected } = release;
  // The recorded end state of a cluster is that of its first partition.
  const display = release === RELEASE_0_3 ? '?partition=orders-0' : '';
  for (const { address, title, frames, end } of expected.runs) {
    await simulator.open(`${address}/${frames - 1}${display}`);
    await expect(simulator.title).toContainText(title);
    await expect(simulator.timeline).toHaveAttribute('aria-valuemax', String(frames - 1));
    await expect(simulator.stage.locator('svg.stage')).toHaveAccessibleName(
      new RegExp(
        `Broker ${end.leader} is the leader in epoch ${end.leaderEpoch}.*High watermark ${end.highWatermark}\\.`,
      ),
    );
    await expect(page.getByTestId('storage')).toBeHidden();
  }

  const { address, link, file, title, note, items } = expected.playlist;
  const listed = page.getByTestId('playlist-items').locator('> li');
  const talk = release.json(file) as { items: readonly { note?: string }[] };
  const noteAt = talk.items.findIndex((item) => item.note === note);
  const withNote = listed.nth(noteAt);
  for (const url of [address, link.endsWith('.txt') ? release.text(link).trim() : link]) {
    await simulator.open('#/teach');
    await simulator.open(url);
    await expect(page.getByTestId('playlist-title')).toHaveText(title);
    await expect(listed).toHaveCount(items);
    await expect(withNote).toContainText(note);
  }
  await simulator.open('#/teach');
  await page.getByLabel('Open a file').setInputFiles(release.path(file));
  await expect(simulator.title).toContainText(title);
  await simulator.open('#/teach');
  const actions = page.getByRole('group', { name: `Actions for “${title}”` });
  const download = actions.getByRole('button', { name: 'Download' });
  const text = await savedFile(page, () => download.click());
  const steps = lessonStepsOf((await readLessonFile({ text, name: null })).lesson);
  expect(steps).toHaveLength(items);
  expect(steps[noteAt]?.step.notes).toBe(note);
}

test('the runs, progress and playlist that 6bab38c stored open', async ({ simulator, page }) => {
  await restore(simulator, RELEASE_0_1);
  await simulator.open('');
  await expect(page.getByTestId('resume')).toContainText(/Shrink, recover, fence · Frame \d+ of/);
  await simulator.resume();
  await expect(simulator.title).toContainText('Branch 1 of Shrink, recover, fence');
  // This visit has not opened the scenario, so its progress mark comes from localStorage.
  const visited = await simulator.learnRow('slow-follower');
  await expect(visited.locator('.begun')).toHaveCount(1);

  await expectRunsAndPlaylist(simulator, RELEASE_0_1);
});

for (const release of RELEASES_WITH_INCIDENT) {
  test(`the runs, lesson, progress and playlist that ${release.commit} stored open`, async ({
    simulator,
    page,
  }) => {
    const { lesson, course } = release.expected;
    await restore(simulator, release);
    await simulator.open('#/library');
    const cards = page.getByTestId('course');
    await expect(cards.getByRole('img', { name: /^Finished/ })).toHaveCount(course.finished.length);
    const solved = await storedWork(page, 'isrscope.challenges/1');
    expect(solved.split(' ')).toEqual(course.solved);

    await simulator.open(`${lesson.address}/${lesson.captionFrame}`);
    await expect(simulator.title).toContainText(lesson.title);
    await expect(simulator.captionText).toContainText(lesson.caption);
    await expect(page.getByTestId('storage')).toBeHidden();
    await expectRunsAndPlaylist(simulator, release);
  });
}

test('the slides, first answers, pins and preferences that a3a0c9c4 stored are kept', async ({
  simulator,
  page,
}) => {
  const { morePlaylists, runs } = RELEASE_0_3.expected;
  await restore(simulator, RELEASE_0_3);
  await simulator.open(runs.find(({ name }) => name === 'challenge')?.address);
  await expect(
    simulator.page.getByTestId('named-metrics').getByText('UnderReplicatedPartitions').first(),
  ).toBeVisible();
  await expect(page.getByRole('tabpanel')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');

  await simulator.open('#/recap/2');
  await expect(page.getByTestId('recap')).toContainText(
    /answered 2 of \d+ predictions, and got 1 right/,
  );

  for (const { address, title, items } of defined(morePlaylists)) {
    await simulator.open(address);
    await expect(page.getByTestId('playlist-title')).toHaveText(title);
    await expect(page.getByTestId('playlist-items').locator('> li')).toHaveCount(items);
  }
});

test('the incident link of a3a0c9c4 opens with its cluster and episodes', async ({
  simulator,
  page,
}) => {
  const { partitions, brokers, zones, shows } = RELEASE_0_3.expected.incident;
  await simulator.open(RELEASE_0_3.link('incident'));
  for (const count of [`${partitions} partitions`, `${brokers} brokers`, `${zones} zones`])
    await expect(page.locator('.scope')).toContainText(count);
  await expect(page.getByTestId('episodes').locator('> li')).toContainText([...shows]);
});

test('the links of c38ea4c4 open in an empty browser', async ({ simulator, page }) => {
  const { lesson, playlist, incident } = RELEASE_0_2.expected;
  const failure = page.getByTestId('failure');
  await simulator.open(RELEASE_0_2.link('playlist'));
  await expect(page.getByTestId('playlist-title')).toHaveText(playlist.title);
  await expect(page.getByTestId('playlist-items')).toContainText(lesson.title);
  await simulator.open(RELEASE_0_2.link('lesson'));
  await expect(simulator.captionText).toContainText(lesson.caption);
  await expect(failure).toBeHidden();
  await simulator.open(RELEASE_0_2.link('comparison'));
  await expect(page.getByTestId('summary')).toContainText(['26 succeeded', '26 succeeded']);
  await expect(failure).toBeHidden();
  await simulator.open(RELEASE_0_2.link('incident'));
  await expect(page.getByTestId('findings').getByRole('listitem')).toHaveCount(
    incident.findings.length,
  );
  await expect(simulator.timeline).toHaveAttribute('aria-valuemax', String(incident.frames - 1));
});

test('the preferences that the release stored apply', async ({ simulator, page }) => {
  await page.evaluate((items) => Object.assign(localStorage, items), {
    'isrscope.theme': 'dark',
    'isrscope.language': 'zh',
    'isrscope.visited': 'yes',
    'isrscope.talk-minutes': '17',
    'isrscope.export': '{"format":"gif","height":540,"fps":20,"pace":2,"theme":"dark"}',
  });
  await simulator.open();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await simulator.more('English');
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await simulator.idle();
  await page.keyboard.press('Escape');

  await page.keyboard.press('v');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('radio', { name: 'GIF' })).toBeChecked();
  await expect(dialog.getByLabel('Size')).toHaveValue('540');
  await expect(dialog.getByLabel('Speed')).toHaveValue('2');

  await page.goto('./?presenter');
  await expect(page.getByRole('spinbutton')).toHaveValue('17');
});

test('an embed sends its host the documented messages', async ({ page, baseURL }) => {
  const frame = expect.any(Number);
  const text = expect.stringMatching(/\S/);
  const server = await hostServer();
  server.html = hostHtml(
    iframeHtml(`${baseURL ?? ''}?embed=1&beat=before&origin=${server.origin}#/kafka/slow-follower`),
  );
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.waitForMessage({ type: 'beat' });
  await host.send({ isrscope: 1, type: 'seek', beat: 'no such step' });
  await host.waitForMessage({ type: 'error' });
  expect((await host.messages()).map(({ data }) => data)).toMatchObject([
    {
      isrscope: 1,
      type: 'ready',
      model: 'kafka',
      scenario: 'slow-follower',
      title: text,
      frames: frame,
      beats: expect.arrayContaining([{ label: 'before', name: text, frame }]),
    },
    { isrscope: 1, type: 'frame', frame, timeMs: expect.any(Number), sentence: text },
    { isrscope: 1, type: 'beat', label: 'before', name: text, frame, text },
    { isrscope: 1, type: 'error', field: 'beat', reason: text },
  ]);
  await server.close();
});

test('an embedded drill sends its host the messages of 11978bbb', async ({ page, baseURL }) => {
  const server = await hostServer();
  server.html = hostHtml(
    iframeHtml(`${baseURL ?? ''}?embed=1&resize=1&origin=${server.origin}#/drills/paged-again/4`),
  );
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.frame.getByRole('button', { name: 'Nothing is wrong' }).click();
  await host.frame.getByRole('button', { name: 'Show what happened' }).click();
  const about = { isrscope: 1, task: 'paged-again', part: '4' };
  for (const message of [
    { isrscope: 1, type: 'height', height: expect.any(Number) },
    { ...about, type: 'answer', answer: 'nothing', brokers: [] },
    { ...about, type: 'verdict', solved: true, attempts: 1, hints: 0 },
  ])
    expect((await host.waitForMessage({ type: message.type })).data).toMatchObject(message);
  await server.close();
});

test.describe('11978bbb', () => {
  const release = RELEASE_0_4;
  const { drill, incident, marks, playlist } = release.expected;
  const markedAt = (address: string) => defined(marks.find((each) => each.address === address)).ids;

  test('its stored progress, slides and drills are kept', async ({ simulator, page }) => {
    await restore(simulator, release);
    await simulator.open('#/recap');
    const recap = page.getByTestId('recap');
    await expect(recap).toContainText(/finished 2 of \d+ lessons and solved 1 of/);
    const lessons = markedAt('#/recap').map((id) => `li:has(a[href*="/${id}"]) .fine`);
    await expect(recap.locator(lessons.join(','))).toHaveText([
      /^Finished/,
      /^Not finished/,
      /^Finished/,
    ]);

    await simulator.open(playlist.address);
    await page.getByRole('button', { name: 'Export…' }).click();
    await openHandout(page);
    const slides = page.locator('article').getByTestId('slide');
    await expect(slides.getByAltText(playlist.slide.alt)).toHaveJSProperty(
      'naturalWidth',
      playlist.slide.width,
    );
    for (const hasText of playlist.slide.shows)
      await expect(slides.filter({ hasText })).toHaveCount(1);

    await page.goto('#/drills');
    const marked = markedAt('#/drills').map((id) => `li a[href*="/${id}"]`);
    await expect(page.locator(marked.join(','))).toContainText(['Solved', 'Started']);
    await page.goto(drill.address);
    for (const text of drill.shows) await expect(page.getByRole('log')).toContainText(text);
    await expect(page.getByRole('button', { pressed: true })).toContainText([
      'A disk is slow',
      '2',
    ]);
    await expect(page.getByTestId('hints').getByRole('listitem')).toHaveCount(1);
    await expect(page.getByTestId('chart').first()).toContainText('AtMinIsrPartitionCount');
    await expect(page.getByTestId('failure')).toBeHidden();
  });

  test('its incident link opens in an empty browser', async ({ simulator, page }) => {
    await simulator.open(release.link('incident'));
    await expect(page.getByTestId('episodes').locator('> li')).toContainText([...incident.shows]);
  });
});

for (const release of RELEASES_SINCE_0_4) {
  test.describe(release.commit, () => {
    const { homework } = release.expected;

    test('its stored homework hands in the same work, and its draft is kept', async ({
      simulator,
      page,
    }) => {
      const handedIn = await workIn(release.link('submission'));
      await restore(simulator, release);
      await simulator.open(
        defined(release.expected.runs.find(({ name }) => name === 'challenge')).address,
      );
      await expect(page.getByTestId('homework-banner')).toContainText('Solved');
      await page.goto(release.link('homework'));
      expect(await workIn(await page.getByLabel('The link to hand in').inputValue())).toEqual(
        handedIn,
      );
      await page.goto(`${release.link('homework')}/${homework.unfinished.task}`);
      for (const text of homework.unfinished.shows)
        await expect(page.getByRole('log')).toContainText(text);

      await page.goto('#/homework');
      await expect(page.getByLabel('Title', { exact: true })).toHaveValue(handedIn.title);
      for (const { id } of handedIn.work)
        await expect(page.locator(`input[value="${id}"]`)).toBeChecked();
      await expect(page.getByTestId('failure')).toBeHidden();
    });

    test('its links open in an empty browser', async ({ page }) => {
      await page.goto(release.link('homework'));
      await expect(page.getByRole('heading', { name: /^Week [34], “ISR” 副本$/ })).toBeVisible();
      await page.goto(`${release.link('submission')}/${homework.replay.task}`);
      await expect(page.getByTestId('replay').getByRole('slider')).toHaveAttribute(
        'aria-valuemax',
        String(homework.replay.frames - 1),
      );
    });

    test('the page saves the same grades for its class', async ({ page }) => {
      await page.goto('#/grade');
      await page.getByLabel('Your students’ links').fill(release.text('class.csv'));
      await page.getByRole('button', { name: 'Grade', exact: true }).click();
      const saved = await savedFile(page, () =>
        page.getByRole('button', { name: 'Download the CSV' }).click(),
      );
      expectCsv(saved, release.text('grades.csv'));
    });
  });
}

test.describe('157aa006', () => {
  const release = RELEASE_0_5;
  const { answers, drill, lesson, marks, morePlaylists, playlist } = release.expected;

  test('its stored runs, lesson and talks open', async ({ simulator, page }) => {
    await restore(simulator, release);
    await simulator.open(`${lesson.address}/${lesson.captionFrame}`);
    await expect(simulator.title).toContainText(lesson.title);
    await expect(simulator.captionText).toContainText(lesson.caption);
    for (const { address, title, items } of defined(morePlaylists).filter(
      (talk) => 'address' in talk,
    )) {
      await simulator.open(address);
      await expect(page.getByTestId('playlist-title')).toHaveText(title);
      await expect(page.getByTestId('playlist-items').locator('> li')).toHaveCount(items);
    }
    await expectRunsAndPlaylist(simulator, release);
  });

  test('its stored progress, first answer and drills are kept', async ({ simulator, page }) => {
    const markedAt = (address: string) =>
      defined(marks.find((each) => each.address === address)).ids;
    await restore(simulator, release);
    await simulator.open(answers.address);
    const recap = page.getByTestId('recap');
    const lessons = markedAt('#/recap').map((id) => `li:has(a[href*="/${id}"]) .fine`);
    await expect(recap.locator(lessons.join(','))).toContainText([/^Finished/, /^Finished/]);
    for (const link of answers.linksTo)
      await expect(recap.locator(`a[href="${link}"]`)).toBeVisible();

    await page.goto('#/drills');
    const marked = markedAt('#/drills').map((id) => `li a[href*="/${id}"]`);
    await expect(page.locator(marked.join(','))).toContainText(['Solved', 'Started']);
    await page.goto(drill.address);
    for (const text of drill.shows) await expect(page.getByRole('log')).toContainText(text);
    await expect(page.getByTestId('failure')).toBeHidden();
  });

  test('a choice on its decision slide plays its step', async ({ simulator, page }) => {
    await simulator.open(release.link('playlist'));
    await page.getByRole('button', { name: 'Present', exact: true }).click();
    for (const text of playlist.decision.shows)
      await expect(page.getByTestId('slide')).toContainText(text);
    await page.keyboard.press(playlist.decision.key);
    await expect(page).toHaveURL(new RegExp(playlist.decision.plays));
  });
});

test.describe('702117fb', () => {
  const release = RELEASE_0_6;
  const { answers, morePlaylists, playlist } = release.expected;

  test('its sandbox continues, and its talks and first answers are kept', async ({
    simulator,
    page,
  }) => {
    await restore(simulator, release);
    await simulator.open('#/sandbox');
    await expect(simulator.title).toContainText('Sandbox, Apache Kafka (2)');
    for (const { address, title, items } of [playlist, ...morePlaylists]) {
      await simulator.open(address);
      await expect(page.getByTestId('playlist-title')).toHaveText(title);
      await expect(page.getByTestId('playlist-items').locator('> li')).toHaveCount(items);
    }
    await simulator.open(answers.address);
    for (const link of answers.linksTo)
      await expect(page.getByTestId('recap').locator(`a[href="${link}"]`).first()).toBeVisible();
  });
});

test('the first answers, the pins and the incident of e2dd904c are kept', async ({
  simulator,
  page,
}) => {
  const { answers, incident, pins, runs } = RELEASE_0_7.expected;
  await restore(simulator, RELEASE_0_7);
  await simulator.open(answers.address);
  for (const link of answers.linksTo)
    await expect(page.getByTestId('recap').locator(`a[href="${link}"]`).first()).toBeVisible();
  await simulator.open(defined(runs.find(({ name }) => name === pins.run)).address);
  for (const name of pins.shows) await expect(page.getByText(name).first()).toBeVisible();
  await page.goto(RELEASE_0_7.link('incident'));
  for (const text of incident.shows) await expect(page.locator('body')).toContainText(text);
});

for (const release of [RELEASE_0_6, RELEASE_0_7]) {
  test(`the stored homework of ${release.commit} hands in the same work, which replays`, async ({
    simulator,
    page,
  }) => {
    const { homework } = release.expected;
    await restore(simulator, release);
    await page.goto(release.link('homework'));
    expect(await workIn(await page.getByLabel('The link to hand in').inputValue())).toEqual(
      await workIn(release.link('submission')),
    );
    await page.goto(`${release.link('homework')}/${homework.unfinished.task}`);
    for (const text of homework.unfinished.shows)
      await expect(page.getByRole('log')).toContainText(text);
    await page.goto(`${release.link('submission')}/${homework.replay.task}`);
    await expect(page.getByTestId('replay').getByRole('slider')).toHaveAttribute(
      'aria-valuemax',
      String(homework.replay.frames - 1),
    );
  });
}
