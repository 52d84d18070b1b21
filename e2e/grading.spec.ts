import { drillWork, submissionLink } from '#tools/drills/worker/testing/submissions';
import { violations, violationsInBothThemes } from './axe';
import { savedFile } from './saved-file';
import { expect, test } from './simulator-page';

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
  expect(await violations(page)).toEqual([]);

  await page.reload();
  await page.getByRole('button', { name: 'Remove late.eml' }).click();
  await expect(usual.getByRole('row', { name: /^Dana Late/ })).toContainText(
    'Nothing was handed in',
  );
  await page.getByRole('button', { name: 'Clear' }).click();
  await expect(understood).toBeHidden();
});
