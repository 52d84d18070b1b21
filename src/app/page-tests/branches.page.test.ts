import { screen } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  all,
  button,
  byRole,
  cancelDialog,
  click,
  command,
  commandForm,
  dialog,
  expectAbsent,
  expectSentence,
  expectText,
  field,
  fill,
  find,
  frame,
  idle,
  lastFrame,
  leaveLearn,
  load,
  more,
  open,
  openWork,
  press,
  reload,
  savedFile,
  sentence,
  tab,
  textOf,
  upload,
} from '../testing/user';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';
const START = 'Start a run with these settings';

test('a command in the middle starts a branch and keeps both futures', async () => {
  await open(`${EXPERIMENT}/refuse`);
  await command('produce', { Records: 'mine', acks: '1' });
  await expectText('title', 'Branch 1');
  await expectSentence('“mine”');
  await click(button('Back to the lesson'));
  await expectText('title', /^ISR changes and leader epochs in MiniKafka$/);
  await press('End');
  expect(frame()).toBe(10);
  await click(button(/^Branch 1/, openWork()));
  await expectText('title', 'Branch 1');
});

test('a command at the end of a branch continues it, and the open run can be deleted', async () => {
  await open(`${EXPERIMENT}/append`);
  await command('fetch round');
  await command('produce', { Records: 'b', acks: '1' });
  await expectText('title', 'Branch 1');
  await expectSentence('“b”');
  const remove = await button(/^Delete Branch 1/, openWork());
  await click(remove);
  await expectText(dialog(), 'It is open');
  await click(button('Delete', dialog()));
  await expect.poll(() => remove).not.toBeInTheDocument();
  await leaveLearn();
  await expectText('title', /^ISR changes and leader epochs in MiniKafka$/);
});

test('branch controls appear with the first branch and switch between the runs', async () => {
  await open('#/kafka/frozen-leader/25');
  expect(screen.queryByLabelText(/^Branches/)).toBeNull();
  await press('b');
  await expectText('title', 'Branch 1');
  // The branch ends the command that it cuts short with a frame of its own.
  const shared = lastFrame() - 1;
  await press('Home');
  await fill(field(/^Branches/), 'Original run');
  expect(textOf(await find('title'))).not.toContain('Branch 1');
  expect(frame()).toBe(shared);
  await press('Home');
  await fill(field(/^Branches/), textOf((await field(/^Branches/)).querySelectorAll('option')[1]));
  await expectText('title', 'Branch 1');
  expect(frame()).toBe(shared);
});

test('a form says what would happen, and rejects invalid input with the reason', async () => {
  await open(`${EXPERIMENT}/refuse`);
  await fill(field('Broker', await commandForm('promote')), '2');
  await expectText(dialog(), 'NOT_IN_SYNC_REPLICA');
  await cancelDialog();
  await fill(field('Milliseconds', await commandForm('advance clock')), 'soon');
  await expectText(dialog(), '“soon” is not a whole number');
  expect(await button('Run', dialog())).toBeDisabled();
});

test('a settings error disappears when the form changes or a newer message appears', async () => {
  await open(EXPERIMENT);
  await more('Configuration…');
  const minIsr = await field('min.insync.replicas', 'config');
  await fill(minIsr, '0');
  await click(button(START, 'config'));
  const alert = await byRole('alert', undefined, 'config');
  await expectText(alert, 'min.insync.replicas: 0 is below 1');
  await expectText('failure', /^min\.insync\.replicas: 0 is below 1/);
  await fill(minIsr, '1');
  expect(alert).not.toBeInTheDocument();
  await expectAbsent('failure');
  await fill(minIsr, '0');
  await click(button(START, 'config'));
  await find('failure');
  await cancelDialog();
  await press('u');
  await expect
    .poll(() => textOf(all('message')[0]))
    .toContain('nothing happens until the next command');
  await expectAbsent('failure');
});

test('restarting the cluster is a command, which a reload keeps', async () => {
  await open(`${EXPERIMENT}/append`);
  await command('restart cluster');
  await expectSentence('The cluster restarts');
  await tab('Why');
  const before = sentence();
  await reload();
  await tab('Why');
  await expect.poll(sentence).toBe(before);
});

test('exercise 1: near and timely is not enough', async () => {
  await startExercise(1);
  await more('Configuration…');
  await fill(field('maximum offset lag', 'config'), '1');
  await fill(field('min.insync.replicas', 'config'), '1');
  await click(field('Replay the same commands', 'config'));
  await click(button(START, 'config'));
  await command('produce', { Records: 'a', acks: '1' });
  await command('remove from ISR', { Broker: '2' });
  await command('refresh ISR');
  await expectOneSolved();
});

test('exercise 2: with min.insync.replicas 1 the second append gets an offset', async () => {
  await startExercise(2);
  await more('Configuration…');
  await fill(field('min.insync.replicas', 'config'), '1');
  await click(button(START, 'config'));
  await expectText('title', 'min.insync.replicas 1');
  await tab('Why');
  await expectSentence('“two” at offset 1');
  await tab('Events');
  await expectText('events', 'acknowledges “two” at offset 1');
  await expectOneSolved();
});

async function expectOneSolved(): Promise<void> {
  await open('#/chapter');
  await expect
    .poll(() => screen.queryAllByRole('button', { name: /not solved yet/ }))
    .toHaveLength(2);
}

async function startExercise(number: number): Promise<void> {
  await open('#/chapter');
  await button(/not solved yet/, 'exercises');
  await click(screen.getAllByRole('button', { name: /not solved yet/ })[number - 1] ?? '');
  await click(button('Open the scenario'));
  await expectText('title', 'ISR changes and leader epochs in MiniKafka');
}

test('exercise 3 opens its scenario from any run, and says when it is solved', async () => {
  await open('#/minikafka/isr-captured-at-append');
  await startExercise(3);
  await press('Home');
  await command('produce', { Records: 'x', acks: 'all' });
  const form = await commandForm('remove from ISR');
  await fill(field('Broker', form), '2');
  await click(button('Run', form));
  await expectText('message', 'You solved exercise 3.');
  await tab('Events');
  await expectText('events', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND');
  // Its task stays in view, over a reload too, and belongs to this run. Other scenarios are not disturbed.
  await expectText('task', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND');
  await reload();
  await expectText('task', '✓ Solved');
  const { hash } = location;
  await open('#/minikafka/isr-captured-at-append');
  await expectAbsent('task');
  await open(hash);
  await click(button('Done', 'task'));
  await expectAbsent('task');
  await expectOneSolved();
});

test('an exercise’s task stays beside the story until it is left', async () => {
  await startExercise(1);
  await reload();
  await press('End');
  expect(await find('inspector')).toContainElement(await find('task'));
  await click(button('Hint and answer', 'task'));
  await expectText(dialog(), 'Hint');
  await cancelDialog();
  await click(button('Leave the exercise', 'task'));
  await expectAbsent('task');
});

test('a MiniKafka exercise that was never left stays off the Kafka sandbox', async () => {
  await startExercise(2);
  await load('#/sandbox');
  await expectText('title', 'Sandbox');
  await expectAbsent('task');
});

test('a run is saved as a file and opened again; a damaged file names the field', async () => {
  const save = /^Save .* as a file/;
  await open(`${EXPERIMENT}/refuse`);
  await command('produce', { Records: 'kept', acks: '1' });
  const text = await savedFile(button(save, openWork()));
  await upload(field('Open a file'), 'run.json', text);
  await find('stage');
  await idle();
  await press('End');
  await expectSentence('“kept”');
  await button(save, openWork());
  expect(screen.getAllByRole('button', { name: save })).toHaveLength(2);
  const damaged = '{"format":"isrscope-run/1","title":"x","modelId":"minikafka","scenarioId":null}';
  await upload(field('Open a file'), 'bad.json', damaged);
  await expectText(
    'failure',
    'Cannot open bad.json (line 1, column 1): the field “commands” is missing.',
  );
});
