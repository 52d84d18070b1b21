import { drillWork, submissionLink } from '#tools/drills/worker/testing/submissions';
import { violations, violationsInBothThemes } from './axe';
import { HostPage, hostHtml, hostServer, iframeHtml } from './embed-host';
import { savedFile } from './saved-file';
import { expect, test } from './simulator-page';

test('a drill fits a laptop and a phone, and is accessible', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('#/drills/paged-again');
  await page.getByRole('button', { name: 'Log directories' }).click();
  await expect(page.getByRole('log')).toContainText('"logDirs"');
  expect(await page.getByRole('log').evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(
    0,
  );
  const reveal = page.getByRole('button', { name: 'Show what happened' });
  for (const part of [page.getByTestId('alert'), reveal])
    await expect(part).toBeInViewport({ ratio: 1 });
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.setViewportSize({ width: 360, height: 740 });
  const overflow = () =>
    page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth);
  await expect.poll(overflow).toBe(0);
  await page.getByRole('button', { name: 'Nothing is wrong' }).click();
  await reveal.click();
  await expect(page.getByRole('heading', { name: 'Solved' })).toBeFocused();
  await expect(page.getByTestId('replay').getByRole('slider')).toBeVisible();
  await expect.poll(overflow).toBe(0);
  expect(await violations(page, { within: 'main' })).toEqual([]);
});

test('an embedded drill reports its answer and its verdict', async ({ page, baseURL }) => {
  const server = await hostServer();
  const url = `${baseURL ?? ''}?embed=1&origin=${server.origin}#/drills/paged-again/4`;
  server.html = hostHtml(iframeHtml(url));
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.frame.getByRole('button', { name: 'Restarts overlap' }).click();
  await host.frame.getByRole('button', { name: 'Show what happened' }).click();
  await host.waitForMessage({ type: 'verdict' });
  const about = { isrscope: 1, task: 'paged-again', part: '4' };
  expect((await host.messages()).map(({ data }) => data)).toEqual([
    { ...about, type: 'answer', answer: 'rolling-restart', brokers: [] },
    { ...about, type: 'verdict', solved: false, attempts: 1, hints: 0 },
  ]);
  await server.close();
});

test('the labels below a chart neither overlap nor leave it', async ({ page }) => {
  await page.goto('#/drills/a-burst-of-errors');
  const chart = page.getByTestId('chart').filter({ hasText: 'no data' }).first().locator('svg');
  const smallestGap = () =>
    chart.evaluate((svg) => {
      const boxes = [...svg.querySelectorAll('text:not(.name)')]
        .map((text) => text.getBoundingClientRect())
        .sort((one, other) => one.left - other.left);
      const end = svg.getBoundingClientRect().right;
      return Math.min(...boxes.map(({ right }, at) => (boxes[at + 1]?.left ?? end) - right));
    });
  for (const width of [1280, 320]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(smallestGap).toBeGreaterThan(3);
  }
});

test('a teacher grades files, opens a submission and comes back to the table', async ({ page }) => {
  await page.goto('#/grade');
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose files' }).click();
  await (await chooser).setFiles('src/tools/drills/homework/samples/canvas-student-column.csv');
  const understood = page.getByTestId('understood');
  await expect(understood).toContainText(/3 students.*“Student”.*line 4 \(Dana Late\)/s);
  await expect(page.getByRole('row', { name: /^Carl Copy/ })).toContainText(
    /different name.*Solved/s,
  );

  const late = await submissionLink('D. Late', { ...drillWork('D. Late'), inputs: [] });
  await page.getByRole('main').evaluate(
    (main, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'late.eml'));
      dataTransfer.items.add(new File(['PK\u0003\u0004'], 'class.xlsx'));
      main.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    `From: Dana\nContent-Transfer-Encoding: base64\n\n${btoa(late)}\n`,
  );
  await expect(page.getByRole('main').getByRole('alert')).toContainText(/class\.xlsx.*as CSV/);
  // The late link has other tasks than the class's.
  const other = page.getByRole('group', { name: 'Grades for “Week 1 (2)”' });
  const dana = other.getByRole('row', { name: /^Dana Late/ });
  const usual = page.getByRole('group', { name: 'Grades for “Week 1”' });
  await expect(usual.getByRole('row', { name: /^Ada Byron/ })).toContainText('1 / 1');
  await expect(dana).toContainText(/✓\s+Diagnosis\s*✗\s+Repair/);
  expect(await violationsInBothThemes(page)).toEqual([]);

  await dana.getByRole('link').click();
  await expect(page.getByRole('main')).toContainText('The diagnosis is right, but');
  await page.goBack();
  const saved = await savedFile(page, () =>
    page.getByRole('button', { name: 'Download this table' }).last().click(),
  );
  expect(saved).toContain('Dana Late,D. Late,no,yes,no,0,');

  await page.setViewportSize({ width: 360, height: 740 });
  await expect
    .poll(() => page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth))
    .toBe(0);

  await page.reload();
  await page.getByRole('button', { name: 'Remove late.eml' }).click();
  await expect(usual.getByRole('row', { name: /^Dana Late/ })).toContainText(
    'Nothing was handed in',
  );
  await page.getByRole('button', { name: 'Clear' }).click();
  await expect(understood).toBeHidden();
});
