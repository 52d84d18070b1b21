import { violationsInBothThemes } from './axe';
import { INSECURE_HOST } from './insecure-host';
import { savedFile } from './saved-file';
import { sharedLink } from './shared-link';
import { branchWith, expect, FULL, SimulatorPage, test } from './simulator-page';
import { staticHost } from './static-host';

test('a sandbox run opens from its link in an empty profile, paused at the same moment', async ({
  simulator,
  browser,
}) => {
  const { page } = simulator;
  await simulator.open('#/sandbox');
  await simulator.stage.getByRole('button', { name: /^Broker 2/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect(page).toHaveURL(/#\/run\//);
  const link = await sharedLink(page);
  // A reload removes the focus ring from the stage.
  await simulator.idle();
  await page.reload();
  await simulator.idle();

  const recipient = new SimulatorPage(await browser.newPage());
  for (let visit = 0; visit < 2; visit += 1) {
    await recipient.page.goto(link);
    await expect(recipient.page).toHaveURL(/#\/run\/[\w-]+\/\d+$/);
    await recipient.idle();
    expect(await recipient.frame()).toBe(await simulator.frame());
    expect(await recipient.stageContents()).toEqual(await simulator.stageContents());
    await expect(recipient.page.getByTestId('failure')).toBeHidden();
  }
  await expect((await recipient.library()).getByRole('button', { name: /^Delete / })).toHaveCount(
    1,
  );
  await recipient.page.goto(link.slice(0, -30));
  await expect(recipient.page.getByTestId('failure')).toContainText('This link is incomplete');
  await recipient.page.close();
});

test('on plain HTTP, Share copies a link that opens when it is pasted', FULL, async ({ page }) => {
  const site = await staticHost('/');
  const simulator = new SimulatorPage(page, site.url.replace('127.0.0.1', INSECURE_HOST));
  await branchWith(simulator, 'mine');
  const frame = await simulator.frame();
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByTestId('message')).toContainText('was copied');
  await simulator.open('#/kafka/slow-follower');
  await page.keyboard.press('ControlOrMeta+v');
  await expect(simulator.title).toContainText('Branch 1');
  expect(await simulator.frame()).toBe(frame);
  await site.close();
});

test(
  'a branch is embedded and compared in an empty profile',
  FULL,
  async ({ simulator, browser }) => {
    const { page } = simulator;
    await branchWith(simulator, 'mine');
    await sharedLink(page);
    await page.getByRole('button', { name: 'Share' }).click();
    await expect(page.getByLabel('Link to this frame')).toBeFocused();
    expect(await violationsInBothThemes(page)).toEqual([]);
    await page.getByRole('button', { name: 'Embed' }).click();
    const [, source = ''] =
      /src="(.*)"/.exec(await page.getByLabel('Embed code').inputValue()) ?? [];
    await page.keyboard.press('Escape');

    const recipient = new SimulatorPage(await browser.newPage());
    await recipient.page.goto(source.replaceAll('&amp;', '&'));
    await expect(recipient.stage).toContainText('mine');
    await expect(recipient.page.getByRole('link', { name: 'Open in isrscope' })).toHaveAttribute(
      'href',
      /#\/minikafka\/z1\./,
    );

    await simulator.more('Compare with');
    await page.getByRole('dialog').getByRole('button', { name: 'Compare' }).last().click();
    const heading = page.getByTestId('compare').getByRole('heading', { level: 1 });
    await expect(heading).toContainText('Branch 1');
    await recipient.page.goto(await sharedLink(page));
    await expect(recipient.page.getByRole('heading', { level: 1 })).toHaveText(
      await heading.innerText(),
    );
    await recipient.page.close();
  },
);

test('a run that is too large for a link is offered as a file', FULL, async ({ simulator }) => {
  const { page } = simulator;
  const commands = Array.from({ length: 60 }, (_, step) => ({
    type: 'produce',
    acks: '1',
    values: Array.from({ length: 100 }, (_value, at) => Math.sin(step * 100 + at).toString(36)),
  }));
  const buffer = Buffer.from(JSON.stringify({ modelId: 'minikafka', commands }));
  await simulator.open('#/library');
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'large.json', mimeType: 'application/json', buffer });
  await page.getByRole('button', { name: 'Share' }).click();
  const message = page.getByTestId('message');
  await expect(message).toContainText('too large for a link');
  const file = await savedFile(page, () =>
    message.getByRole('button', { name: 'Save as a file' }).click(),
  );
  expect(JSON.parse(file)).toMatchObject({ commands });
});
