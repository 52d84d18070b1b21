import type { Page } from '@playwright/test';
import { openPresenterWindow, present } from './presentation';
import { expect, test, type SimulatorPage } from './simulator-page';

const stepNumber = (page: Page) => page.getByTestId('step-number');

async function presentTalk(simulator: SimulatorPage, id: string, from = /^Present$/) {
  await simulator.open(`#/playlists/${id}`);
  await simulator.page.getByRole('button', { name: from }).click();
  await expect(simulator.page.getByRole('button', { name: 'Exit' })).toBeAttached();
  await simulator.idle();
}

test('after a rehearsal, both windows show what Present was pressed for', async ({
  simulator,
  page,
}) => {
  await presentTalk(simulator, 'talk-15');
  const presenter = await openPresenterWindow(simulator);
  await expect(stepNumber(presenter.page)).toHaveText(/^Step 1 of/);
  for (const [id, from, heading, step] of [
    ['talk-5', /^Present$/, 'An overview of Kafka replication', /^Step 1 of/],
    ['talk-5', /^Present$/, 'An overview of Kafka replication', /^Step 1 of/],
    ['talk-15', /^Present from 2,/, 'Committing a record', /^Step 2 of/],
  ] as const) {
    await simulator.press('PageDown', 2);
    await expect(stepNumber(presenter.page)).toHaveText(/^Step 3 of/);
    await page.keyboard.press('Escape');
    await presentTalk(simulator, id, from);
    await expect(stepNumber(presenter.page)).toHaveText(step);
    for (const shown of [page, presenter.page])
      await expect(shown.getByTestId('slide').first()).toContainText(heading);
  }
});

test('a question stays open through a clicker’s other buttons and every reload', async ({
  simulator,
  page,
}) => {
  await present(simulator, '#/minikafka/shrink-recover-fence/append');
  const presenter = await openPresenterWindow(simulator);
  const question = page.getByTestId('room-question');
  const black = page.getByRole('button', { name: 'Screen is blacked out' });
  const expectOpenQuestion = async () => {
    await expect(question).toBeVisible();
    await expect(presenter.page.getByText('On screen now')).toBeVisible();
  };
  await simulator.press('PageDown');
  await expectOpenQuestion();
  await presenter.page.getByRole('spinbutton').click();
  for (const shown of [page, presenter.page]) {
    await shown.keyboard.press('.');
    await expect(black).toBeVisible();
    await shown.keyboard.press('b');
    await expect(black).toBeHidden();
    await shown.reload();
    await expectOpenQuestion();
  }
  await Promise.all([page.reload(), presenter.page.reload()]);
  await expectOpenQuestion();

  await test.step('Back returns from a page to the question', async () => {
    await simulator.open('#/teach');
    await page.goBack();
    await expectOpenQuestion();
  });

  await test.step('the presenter window goes on while the audience view is away', async () => {
    await page.goto('./blank.html');
    await presenter.press('PageDown');
    await page.goBack();
    await expect(page.getByTestId('answer')).toBeVisible();
  });
});
