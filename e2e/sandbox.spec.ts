import { savedFile } from './saved-file';
import { expect, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('a command in the middle starts a branch and keeps both futures', async ({ simulator }) => {
  await simulator.open(`${EXPERIMENT}/refuse`);
  await simulator.command('produce', { Records: 'mine', acks: '1' });
  await expect(simulator.title).toContainText('Branch');
  await simulator.press('End');
  await expect(simulator.sentence).toContainText('“mine”');
  const branch = (await simulator.title.innerText()).replace(/^.* · /, '');
  // The run it left is unchanged.
  await simulator.page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(simulator.title).not.toContainText('Branch');
  await simulator.idle();
  await simulator.press('End');
  expect(await simulator.frame()).toBe(10);
  // And the branch can be opened again.
  await (await simulator.library()).getByRole('button', { name: branch }).first().click();
  await simulator.idle();
  await expect(simulator.title).toContainText(branch);
});

test('a command at the end of a branch continues it', async ({ simulator }) => {
  await simulator.open(`${EXPERIMENT}/append`);
  await simulator.command('fetch round');
  const title = await simulator.title.innerText();
  await simulator.press('End');
  await simulator.command('produce', { Records: 'b', acks: '1' });
  await expect(simulator.title).toHaveText(title);
  await simulator.press('End');
  await expect(simulator.sentence).toContainText('“b”');
});

test('the form says what would happen before the command is given', async ({ simulator }) => {
  await simulator.open(`${EXPERIMENT}/refuse`);
  await simulator.page.keyboard.press('/');
  const dialog = simulator.page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'promote', exact: true }).click();
  await dialog.getByLabel('Broker').selectOption('2');
  await expect(dialog).toContainText('NOT_IN_SYNC_REPLICA');
  await simulator.page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('invalid input is rejected with the field and the reason', async ({ simulator }) => {
  await simulator.open(EXPERIMENT);
  await simulator.page.keyboard.press('/');
  const dialog = simulator.page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'advance clock' }).click();
  await dialog.getByLabel('Milliseconds').fill('soon');
  await expect(dialog).toContainText('“soon” is not a whole number');
  await expect(dialog.getByRole('button', { name: 'Run', exact: true })).toBeDisabled();
});

test('a settings error disappears when the form changes or a newer message appears', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open(EXPERIMENT);
  await simulator.tab('Configuration');
  const form = page.getByTestId('config');
  await form.getByLabel('min.insync.replicas').fill('0');
  await form.getByRole('button', { name: 'Start a run with these settings' }).click();
  await expect(form.getByRole('alert')).toContainText('min.insync.replicas: 0 is below 1');
  const failure = page.getByTestId('failure');
  await expect(failure).toContainText(/^\s*min\.insync\.replicas: 0 is below 1/);
  await form.getByLabel('min.insync.replicas').fill('1');
  await expect(form.getByRole('alert')).toBeHidden();
  await expect(failure).toBeHidden();
  // And when something newer is said.
  await form.getByLabel('min.insync.replicas').fill('0');
  await form.getByRole('button', { name: 'Start a run with these settings' }).click();
  await expect(failure).toBeVisible();
  await page.keyboard.press('u');
  await expect(page.getByTestId('message')).toContainText('nothing happens until the next command');
  await expect(failure).toBeHidden();
});

test('the open run can be deleted', async ({ simulator }) => {
  const { page } = simulator;
  await simulator.open(`${EXPERIMENT}/append`);
  await simulator.command('refresh ISR');
  await expect(simulator.title).toContainText('Branch');
  await simulator.library();
  await page.getByRole('button', { name: /^Delete Branch 1/ }).click();
  await expect(page.getByRole('dialog')).toContainText('It is open');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(page.getByRole('button', { name: /^Delete Branch 1/ })).toBeHidden();
  await simulator.leaveLibrary();
  await expect(simulator.title).toHaveText('6.1 · ISR shrink, recovery and fencing in MiniKafka');
});

test('restarting the cluster is a command, and the page says how it differs from a reload', async ({
  simulator,
}) => {
  await simulator.open(`${EXPERIMENT}/append`);
  await simulator.command('restart cluster');
  await simulator.press('End');
  await expect(simulator.sentence).toContainText('The cluster restarts');
  await simulator.tab('Notes');
  await expect(simulator.page.getByTestId('notes')).toContainText('survive a page reload');
  await simulator.tab('Why');
  const sentence = await simulator.sentence.innerText();
  await simulator.page.reload();
  await simulator.idle();
  await expect(simulator.sentence).toHaveText(sentence);
});

test('exercise 1: near and timely is not enough', async ({ simulator }) => {
  // The recorded run of exercise 1: broker 2 misses the committed prefix.
  await simulator.open(EXPERIMENT);
  await simulator.tab('Configuration');
  const form = simulator.page.getByTestId('config');
  await form.getByLabel('maximum offset lag').fill('1');
  await form.getByLabel('min.insync.replicas').fill('1');
  await form.getByLabel('Replay the same commands').uncheck();
  await form.getByRole('button', { name: 'Start a run with these settings' }).click();
  await simulator.idle();
  await simulator.command('produce', { Records: 'a', acks: '1' });
  await simulator.press('End');
  await simulator.command('remove from ISR', { Broker: '2' });
  await simulator.press('End');
  await simulator.command('refresh ISR');
  await expect(await simulator.library()).toContainText('1 of 3 solved');
});

test('exercise 2: with min.insync.replicas 1 the second append gets an offset', async ({
  simulator,
}) => {
  await simulator.open(EXPERIMENT);
  await simulator.tab('Configuration');
  const form = simulator.page.getByTestId('config');
  await form.getByLabel('min.insync.replicas').fill('0');
  await form.getByRole('button', { name: 'Start a run with these settings' }).click();
  await expect(form).toContainText('below 1');
  await form.getByLabel('min.insync.replicas').fill('1');
  await form.getByRole('button', { name: 'Start a run with these settings' }).click();
  await simulator.idle();
  await expect(simulator.title).toContainText('min.insync.replicas 1');
  await expect(await simulator.library()).toContainText('1 of 3 solved');
  await simulator.leaveLibrary();
  await simulator.tab('Why');
  await expect(simulator.sentence).toContainText('“two” at offset 1');
  await simulator.tab('Events');
  await expect(simulator.page.getByTestId('events')).toContainText(
    'acknowledges “two” at offset 1',
  );
});

test('exercise 3: a produce fails after its append', async ({ simulator }) => {
  await simulator.open(`${EXPERIMENT}/0`);
  await simulator.command('produce', { Records: 'x', acks: 'all' });
  await simulator.press('End');
  await simulator.command('remove from ISR', { Broker: '2' });
  await expect(await simulator.library()).toContainText('1 of 3 solved');
  await simulator.leaveLibrary();
  await simulator.tab('Events');
  await expect(simulator.page.getByTestId('events')).toContainText(
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  );
});

test('a run is saved as a file and opened again; a damaged file names the field', async ({
  simulator,
}) => {
  await simulator.open(`${EXPERIMENT}/refuse`);
  await simulator.command('produce', { Records: 'kept', acks: '1' });
  await simulator.library();
  const text = await savedFile(simulator.page, () =>
    simulator.page
      .getByRole('button', { name: /^Save .* as a file/ })
      .first()
      .click(),
  );
  const file = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await simulator.page.getByLabel('Open a file').setInputFiles(file);
  await expect(simulator.stage).toBeVisible();
  await simulator.idle();
  await simulator.press('End');
  await expect(simulator.sentence).toContainText('“kept”');
  await simulator.library();
  await expect(simulator.page.getByRole('button', { name: /^Save .* as a file/ })).toHaveCount(2);
  await simulator.page.getByLabel('Open a file').setInputFiles({
    name: 'bad.json',
    mimeType: 'application/json',
    buffer: Buffer.from(
      '{"format":"isrscope-run/1","title":"x","modelId":"minikafka","scenarioId":null}',
    ),
  });
  await expect(simulator.page.getByTestId('failure')).toContainText(
    'Cannot open bad.json (line 1, column 1): the field “commands” is missing.',
  );
});

test('an exercise opens its scenario from any run, and says when it is solved', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open('#/minikafka/captured-set');
  await (await simulator.library()).getByRole('link', { name: /\(0 of 3 solved\)/ }).click();
  await page
    .getByTestId('exercises')
    .getByRole('button', { name: /not solved yet/ })
    .last()
    .click();
  await page.getByRole('button', { name: 'Open the scenario' }).click();
  await expect(simulator.title).toContainText('ISR shrink, recovery and fencing in MiniKafka');
  await simulator.press('Home');
  await simulator.command('produce', { Records: 'x', acks: 'all' });
  await simulator.press('End');
  await simulator.command('remove from ISR', { Broker: '2' });
  await expect(page.getByTestId('message')).toContainText('You solved exercise 3.');
  // Its task stays in view, over a reload too, until it is put aside; other scenarios are not disturbed.
  const task = page.getByTestId('task');
  await expect(task).toContainText('NOT_ENOUGH_REPLICAS_AFTER_APPEND');
  await page.reload();
  await simulator.idle();
  await expect(task).toContainText('✓ Solved');
  await (await simulator.libraryRow('captured-set')).click();
  await simulator.idle();
  await expect(task).toBeHidden();
  await (await simulator.libraryRow('shrink-recover-fence')).click();
  await simulator.idle();
  await task.getByRole('button', { name: 'Done' }).click();
  await expect(task).toBeHidden();
});
