import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { expectSuccess, record } from './recorder';
import { expect, test } from './simulator-page';

function partsOf(page: Page) {
  const sides = page.getByTestId('compared');
  return {
    sides,
    sentences: sides.getByTestId('sentence'),
    caption: page.getByTestId('difference'),
    marks: page.getByTestId('difference-mark'),
  };
}

test('a comparison is exported from the page', async ({ simulator, page, browserName }) => {
  await simulator.open('#/versus/retry');
  await page.getByRole('button', { name: 'Export…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Size').selectOption('360');
  await dialog.getByLabel('First step').selectOption('9');
  await dialog.getByRole('button', { name: 'Export' }).click();
  await expect(dialog.locator('a[download="versus-retry.9-to-end.vtt"]')).toBeVisible();
});

test('a comparison is recorded with its difference in the captions', async ({
  browserName,
}, info) => {
  const folder = info.outputPath();
  expectSuccess(await record(folder, ['versus/retry', '--fps', '2', '--pace', '4']));
  expect(statSync(join(folder, 'versus-retry.webm')).size).toBeGreaterThan(10_000);
  expect(readFileSync(join(folder, 'versus-retry.vtt'), 'utf8')).toContain(
    'The write of “a” is acknowledged in MiniKafka, but is still waiting in Kafka.',
  );
});

test('two runs are compared, played and shown on a phone', async ({ simulator, page }) => {
  await test.step('two Kafka versions open at their first difference and step together', async () => {
    const { sides, sentences, caption, marks } = partsOf(page);
    await simulator.open('#/kips');
    const link = page.getByRole('link', { name: 'A record that all three replicas had is lost' });
    await link.click();
    await expect(caption).toContainText(
      'Broker 3 truncates its log to offset 1 in Kafka 0.10, but keeps “m1” in Kafka 0.11.',
    );
    await expect(sentences).toHaveText([
      /Broker 3 truncates its log/,
      /Broker 3 starts following broker 2/,
    ]);
    await expect(sides.first().locator('[data-key="head 3"]')).toContainText('Truncates');
    await expect(marks).toHaveCount(2);

    await simulator.press('ArrowLeft');
    await expect(caption).toContainText('The runs are the same so far.');
    await expect(marks).toHaveCount(0);
    await expect(sentences.first()).toHaveText((await sentences.last().textContent()) ?? '');
    await simulator.press('Home');
    await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '0');
    const next = page.getByRole('button', { name: 'Next difference' });
    await next.click();
    await expect(caption).toContainText('First difference');
    await next.click();
    await expect(caption).toContainText('“m1” was acknowledged and then lost in Kafka 0.10');
    await expect(page).toHaveURL(/#\/kips\/lost-record\/40$/);
    await page.goBack();
    await expect(link).toBeFocused();

    await simulator.open('#/kips/lost-record/40');
    await expect(caption).toContainText('Difference 2 of');
    await page.getByRole('button', { name: 'Previous difference' }).click();
    await expect(caption).toContainText('First difference');
    expect(await violationsInBothThemes(page)).toEqual([]);
  });

  await test.step('playing stops at the first difference', async () => {
    await simulator.open('#/kips/lost-record/33');
    await simulator.enableAnimation();
    await page.getByRole('button', { name: 'Play' }).click();
    await expect(partsOf(page).caption).toContainText('First difference');
    await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
    await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '35');
  });

  await test.step('a phone stacks the runs and keeps the caption in view', async () => {
    const { sides, caption } = partsOf(page);
    await page.setViewportSize({ width: 390, height: 844 });
    await simulator.open('#/versus/captured-set');
    await expect(caption).toBeInViewport();
    const [a, b] = [await sides.first().boundingBox(), await sides.last().boundingBox()];
    expect(b?.y).toBeGreaterThan((a?.y ?? Infinity) + (a?.height ?? 0));
    expect(await violations(page)).toEqual([]);
  });
});

test('a comparison opens from a run and from the chapter', async ({ simulator, page }) => {
  await test.step('a run is compared with another setting from its menu', async () => {
    await simulator.open('#/kafka/slow-follower/3');
    await simulator.more('What if…');
    const form = page.getByRole('form', { name: 'Another setting' });
    await form.getByRole('combobox').first().selectOption('replica.lag.time.max.ms');
    await form.getByLabel('New value').fill('soon');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText(
      'replica.lag.time.max.ms cannot have this value',
    );
    await form.getByLabel('New value').fill('5000');
    await page.keyboard.press('Enter');
    await expect(partsOf(page).caption).toContainText(
      'The ISR is {1, 2, 3} with replica.lag.time.max.ms=10000, but {1, 2} with replica.lag.time.max.ms=5000.',
    );
    await expect(page).toHaveURL(/#\/compare\/slow-follower~replicaLagTimeMaxMs=5000$/);
    await page.goBack();
    await simulator.idle();
    expect(await simulator.frame()).toBe(3);
  });

  await test.step('a replay with six brokers shows both stages and outcomes at 1280x720', async () => {
    const producers = [{ client: 'producer', config: { acks: 'all' }, intervalMs: 500 }];
    const run = {
      config: { brokers: [1, 2, 3, 4, 5, 6], clients: { producers, consumers: [] } },
      commands: [{ type: 'advanceClock', ms: 600 }],
    };
    await page.setViewportSize({ width: 1280, height: 720 });
    await simulator.openWork();
    await page.getByLabel('Open a file').setInputFiles({
      name: 'six.isrscope.json',
      mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify(run)),
    });
    await page.getByRole('button', { name: 'Change', exact: true }).click();
    await page.getByRole('menuitem', { name: 'What if…' }).click();
    await page.getByRole('menuitem', { name: 'acks=1', exact: true }).click();
    const { sides, caption } = partsOf(page);
    await expect(sides.getByTestId('summary')).toHaveCount(2);
    const controlsTop = (await caption.boundingBox())?.y ?? 0;
    for (const side of await sides.all()) {
      await expect(side).toBeInViewport({ ratio: 1 });
      const { y = Infinity, height = 0 } = (await side.boundingBox()) ?? {};
      expect(y + height).toBeLessThan(controlsTop);
    }
  });

  await test.step('the chapter leads to both models at a failover, which can be presented', async () => {
    const { caption, marks } = partsOf(page);
    await simulator.open('#/chapter');
    await page.getByRole('link', { name: 'See both models side by side' }).click();
    await page.getByRole('link', { name: 'A follower becomes the leader' }).click();
    await expect(caption).toContainText(
      'Broker 2 truncates its log to offset 1 in MiniKafka, but keeps “b” in Kafka.',
    );
    const present = page.getByRole('button', { name: 'Present' });
    await present.click();
    await expect(page.getByTestId('compared-presentation')).toBeVisible();
    await expect(marks).toHaveCount(2);
    await page.keyboard.press('PageDown');
    await expect(caption).toContainText(
      'The client receives “a” in MiniKafka, but “a”, “b” in Kafka.',
    );
    await page.keyboard.press('Escape');
    await expect(present).toBeFocused();
  });
});
