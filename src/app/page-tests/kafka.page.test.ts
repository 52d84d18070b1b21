import { fireEvent, within } from '@testing-library/dom';
import { beforeEach, expect, test } from 'vitest';
import { expectNumbers, metric } from '../testing/metrics';
import {
  act,
  button,
  byRole,
  cancelDialog,
  click,
  command,
  commandForm,
  drawn,
  expectAbsent,
  expectSentence,
  expectText,
  field,
  fill,
  find,
  frame,
  lastFrame,
  menuItem,
  more,
  open,
  press,
  pressOn,
  reload,
  sentence,
  stayPausedAfterActions,
  tab,
  textOf,
  upload,
} from '../testing/user';

beforeEach(stayPausedAfterActions);

const SANDBOX = /^Sandbox, Apache Kafka$/;

async function atStep(scenario: string, label: string): Promise<void> {
  await open(`#/kafka/${scenario}/${encodeURIComponent(label)}`);
  await tab('All metrics');
}

/** Opens the file of a run without commands, whose cluster has three brokers and no clients. */
async function newSandbox(): Promise<void> {
  const run = {
    format: 'isrscope-run/1',
    title: 'Sandbox, Apache Kafka',
    modelId: 'kafka',
    scenarioId: null,
    commands: [],
  };
  await open('#/work');
  await upload(field('Open a file'), 'run.json', JSON.stringify(run));
  await expectText('title', SANDBOX);
}

/** Chooses an item of a mark's menu, and goes to the last frame of its command. */
async function choose(mark: string, item: string): Promise<void> {
  await act(mark, item);
  await press('End');
}

const producerCard = () => drawn('producer ').map(textOf).join(' ');

async function runUntil(condition: string): Promise<void> {
  await command('run until', { Until: condition });
}

/** What a form offers to choose from: messages on their way, or running timers. */
async function offered(name: string, label: string): Promise<readonly string[]> {
  const list = await field(label, await commandForm(name));
  const options = [...list.querySelectorAll('option')].map(textOf);
  await cancelDialog();
  return options;
}

test('a dead follower is fenced by the controller and later rejoins the ISR', async () => {
  await atStep('dead-follower', 'no shrink');
  await expectNumbers({ 'ISR size': 3, 'partition epoch': 0, 'fenced brokers': 0 });
  await atStep('dead-follower', 'fenced');
  await expectNumbers({
    'ISR size': 2,
    'partition epoch': 1,
    'leader epoch': 0,
    'fenced brokers': 1,
  });
  await press('End');
  expect(frame()).toBe(lastFrame());
  await expectNumbers({
    'ISR size': 3,
    'partition epoch': 2,
    'leader epoch': 0,
    'high watermark of broker 3': 2,
  });
});

test('a slow follower holds back the high watermark until the controller responds', async () => {
  await atStep('slow-follower', 'proposed');
  await expectNumbers({ 'ISR size': 3, 'high watermark': 1, 'waiting requests': 1 });
  await atStep('slow-follower', 'granted');
  await expectNumbers({ 'ISR size': 2, 'high watermark': 1, 'partition epoch': 1 });
  await atStep('slow-follower', 'answered');
  await expectNumbers({ 'ISR size': 2, 'high watermark': 3, 'waiting requests': 0 });
  await press('End');
  await expectNumbers({ 'ISR size': 3, 'partition epoch': 2, 'LEO of broker 3': 3 });
});

test('a leader dies with a record that it alone had', async () => {
  await atStep('leader-crash', 'leads');
  await expectNumbers({ leader: 2, 'leader epoch': 1, 'high watermark': 1 });
  await atStep('leader-crash', 'HW moves');
  await expectNumbers({ 'high watermark': 2 });
  // The count would give away the answer to a question.
  expect(metric('acknowledged and lost')).toBe('');
  await atStep('leader-crash', 'truncated');
  await expectNumbers({ 'LEO of broker 1': 2, 'LEO of broker 2': 3 });
  await press('End');
  await expectNumbers({
    leader: 2,
    'ISR size': 3,
    'LEO of broker 1': 3,
    'acknowledged and lost': 1,
  });
  await tab('Events');
  await expectText('events', '“a”, “b”, “d”');
});

test('a reload keeps in-flight messages and timers, and the run continues as before', async () => {
  await newSandbox();
  await command('produce', { Records: 'a', acks: 'all' });
  await command('advance clock', { Milliseconds: '3' });
  const seen = async () => ({
    messages: await offered('drop message', 'Message'),
    timers: await offered('set a timer', 'Timer'),
    frame: frame(),
    sentence: sentence(),
  });
  const before = await seen();
  expect(before.messages).toContain('FetchReply 1 → 3: 1 record, HW 0');
  expect(before.timers.length).toBeGreaterThan(5);
  await reload();
  expect(await seen()).toEqual(before);
  await press('e');
  await expectText('title', SANDBOX);
  await press('r');
  await press('End');
  await tab('All metrics');
  await expectNumbers({ 'high watermark': 1, 'waiting requests': 0 });
});

test('dropping a message changes the outcome of the run', async () => {
  await newSandbox();
  await command('produce', { Records: 'a', acks: 'all' });
  await command('advance clock', { Milliseconds: '3' });
  const inFlight = location.hash;
  await command('advance clock', { Milliseconds: '1000' });
  await tab('All metrics');
  await expectNumbers({ 'high watermark': 1, 'waiting requests': 0, 'LEO of broker 3': 1 });
  await open(inFlight);
  await command('drop message', { Message: 'FetchReply 1 → 3: 1 record, HW 0' });
  await expectText('title', 'Branch');
  await command('advance clock', { Milliseconds: '1000' });
  await expectNumbers({
    'high watermark': 0,
    'waiting requests': 1,
    'LEO of broker 2': 1,
    'LEO of broker 3': 0,
  });
});

test('changed settings start a new run, and an invalid one is reported at its field', async () => {
  await newSandbox();
  await more('Configuration…');
  const timeout = await field('broker.session.timeout.ms', 'config');
  const start = await button('Start a run with these settings', 'config');
  await fill(timeout, '1');
  await click(start);
  await expect.poll(() => textOf(timeout.closest('label'))).toContain('is below');
  await fill(timeout, '6000');
  await fill(field('Kafka version', 'config'), '3.6');
  await click(start);
  await expectText('title', 'broker.session.timeout.ms 6000');
  await expectText('title', 'Kafka version 3.6');
});

test('an incident is played by hand from an empty cluster', async () => {
  await newSandbox();
  await command('produce', { Records: 'a', acks: 'all' });
  await runUntil('settled');
  await tab('All metrics');
  await expectNumbers({ 'high watermark': 1, 'ISR size': 3, leader: 1, 'leader epoch': 0 });
  await command('network fault', { From: '3', To: '1', State: 'cut' });
  await command('produce', { Records: 'b', acks: 'all' });
  await runUntil('isrChange');
  await tab('Why');
  await expectSentence(
    'removes broker 3 from the ISR, as broker 1 requested. The ISR is now {1, 2}.',
  );
  await act('broker-1');
  await expectText('action-preview', 'Broker 2 becomes the leader after about');
  await click(menuItem('Crash broker 1'));
  await press('End');
  await runUntil('leaderChange');
  await tab('All metrics');
  await expectNumbers({ leader: 2, 'leader epoch': 1, 'ISR size': 1, 'high watermark': 1 });
  await choose('broker-3', 'Restore all connections');
  await command('start', { Process: '1' });
  await runUntil('settled');
  await expectNumbers({ 'ISR size': 3, 'high watermark': 2 });
  await tab('Why');
  await expectSentence('The ISR is now {1, 2, 3}.');
});

test('undo and redo survive a reload, and a new command goes on in the next run', async () => {
  await newSandbox();
  await command('produce', { Records: 'a', acks: 'all' });
  await command('crash', { Process: '3' });
  const last = frame();
  await press('Control+z');
  await expectText(document.body, 'Undone: crash.');
  expect(frame()).toBeLessThan(last);
  await button(/^Broker 3, running/, 'stage');
  await reload();
  await click('more');
  await expectText('more-menu', 'Redo: crash');
  await click('more');
  await press('Control+Shift+Z');
  expect(frame()).toBe(last);
  await button(/^Broker 3, crashed/, 'stage');
  await click(button('Undo: crash', byRole('banner')));
  const { hash } = location;
  await command('pause', { Process: '2' });
  await expectText('title', 'Sandbox, Apache Kafka (2)');
  await expectAbsent('branch-notice');
  await click('more');
  expect(textOf(await find('more-menu'))).not.toContain('Redo');
  await click('more');
  await open(hash);
  await expectText('title', SANDBOX);
  await press('Control+Shift+Z');
  expect(frame()).toBe(last);
});

test('the Upcoming tab lists upcoming events, and background traffic can be shown', async () => {
  await newSandbox();
  await command('produce', { Records: 'a', acks: 'all' });
  await tab('Upcoming');
  await expectText('next', 'Produce from a client arrives at broker 1');
  await expectText('next', 'broker 2 sends a heartbeat');
  await click(button(/Produce from a client/, 'next'));
  await press('End');
  await expectText('clock', '0.002 s');
  await command('advance clock', { Milliseconds: '3000' });
  const quiet = frame();
  await click(button('Replay with background traffic', 'next'));
  await expectText('title', 'with background traffic');
  await expect.poll(frame).toBeGreaterThan(quiet + 20);
  await tab('Events');
  await expectText('events', 'heartbeat');
});

test('isolating a broker is one step and one undo, and its links have menus', async () => {
  await newSandbox();
  await choose('broker-1', 'Isolate from the cluster');
  expect(frame()).toBe(1);
  fireEvent.contextMenu(await find('link-cut'));
  expect(await menuItem('Disconnect')).toHaveAttribute('aria-disabled', 'true');
  await click(menuItem('Inspect'));
  await expectSentence('is disconnected');
  await click(button('Undo: disconnect', byRole('banner')));
  await expectAbsent('link-cut');
  await more('Redo: disconnect');
  await find('link-cut');
  await choose('broker-1', 'Restore all connections');
  await expectAbsent('link-cut');
});

test('the producer sends a record from its menu, and the message can be dropped', async () => {
  await newSandbox();
  await act('producer');
  await expectText('action-preview', 'The write is acknowledged.');
  await click(menuItem('Produce “x” with acks=all'));
  await press('End');
  await choose('request', 'Drop');
  await expectSentence('lost');
});

test('a reassignment is picked in the controller’s menu, shown on the stage and cancelled', async () => {
  await newSandbox();
  await choose('controller', 'Reassign replicas…');
  await expectText('replica-moves', 'No replica is added or removed.');
  await click(byRole('checkbox', 'Broker 1'));
  await expectText('replica-moves', 'Removing: broker 1.');
  await expectText(document.body, 'The partition ends up on brokers 2 and 3.');
  await click(button('Run'));
  await runUntil('settled');
  await button(/^Broker 1,.*no replica/i, 'stage');

  await choose('broker-1', 'Pause (long GC)');
  await choose('controller', 'Reassign replicas…');
  await click(byRole('checkbox', 'Broker 2'));
  await click(byRole('checkbox', 'Broker 3'));
  await expectText('replica-moves', 'Pick at least one broker.');
  expect(await button('Run')).toBeDisabled();
  await click(byRole('checkbox', 'Broker 1'));
  await click(byRole('checkbox', 'Broker 2'));
  await expectText('replica-moves', 'Adding: broker 1. Removing: broker 3.');
  await click(button('Run'));
  await command('advance clock', { Milliseconds: '100' });
  await button(/^Broker 1,.*being added/, 'stage');
  await button(/^Broker 3,.*being removed/, 'stage');
  await choose('controller', 'Reassign replicas…');
  await click(button('Cancel the reassignment'));
  await command('advance clock', { Milliseconds: '100' });
  expect(within(await find('stage')).queryByLabelText(/being (added|removed)/)).toBeNull();
  await act('controller');
  expect(await menuItem('Cancel the reassignment')).toHaveAttribute('aria-disabled', 'true');
});

test('a run that was started in the sandbox reopens at its URL', async () => {
  await newSandbox();
  await command('produce', { Records: 'mine', acks: '1' });
  const { hash } = location;
  expect(hash).toMatch(new RegExp(`^#/run/.+/${frame()}$`));
  await open('#/kafka/slow-follower');
  await open(hash);
  expect(location.hash).toBe(hash);
  await expectText('stage', 'mine');
});

test('failing the larger of two zones by keyboard loses the quorum', async () => {
  localStorage.clear();
  await open('#/sandbox');
  await pressOn(button('Change'), 'Enter');
  await pressOn(menuItem('No zones'), 'Enter');
  await pressOn(menuItem(/^2 zones, controllers on the brokers/), 'Enter');
  await expectText('stage', /3 of 3 voters ?up/);
  await act('broker-3');
  await pressOn(menuItem(/^Zone east/), 'Enter');
  await pressOn(menuItem(/^Fail the whole zone/), 'Enter');
  await expectText('stage', 'No quorum');
  await expectText('stage', 'Voters up and connected: 1 of 3');
  await expectText('fault-bar', 'Fail zone east');
  expect(within(await find('timeline-area')).queryByText(/^Crash broker/)).toBeNull();
});

test('lost records are marked on a broker that is down too, and the producer counts them all', async () => {
  await newSandbox();
  await choose('broker-1', 'Isolate from the cluster');
  for (const value of ['a', 'b', 'c', 'd']) await command('produce', { Records: value, acks: '1' });
  await command('advance clock', { Milliseconds: '100' });
  const looksOn = (broker: number) =>
    drawn('record ')
      .filter((mark) => mark.getAttribute('data-key')?.endsWith(` ${broker}`))
      .map((mark) => mark.getAttribute('data-mark'));
  expect(looksOn(1)).toEqual(Array(4).fill('uncommitted'));
  await command('crash', { Process: '1' });
  await runUntil('leaderChange');
  await command('advance clock', { Milliseconds: '100' });
  await button(/^Broker 1, crashed/, 'stage');
  expect(looksOn(1)).toEqual(Array(4).fill('lost'));
  expect(producerCard()).toMatch(/a–d\s*acked, lost/);
});

test('where no control shows acks, the producer’s card has it beside a loss', async () => {
  await open('#/kafka/leader-crash/HW%20moves');
  await expect.poll(producerCard).toMatch(/acks=1.*acked, lost/);
});

test('retention moves LogStartOffset, as the metric’s description says', async () => {
  await open('#/kafka/retention-and-high-watermark');
  await press('End');
  await tab('All metrics');
  const group = await button(/kafka\.log:\s*type=Log\b/, 'metrics');
  if (group.getAttribute('aria-expanded') === 'false') await click(group);
  const rows = [...(await find('metrics')).querySelectorAll('tbody')].find((each) =>
    textOf(each).includes('LogStartOffset'),
  );
  expect(textOf(rows)).toContain('It rises when records are deleted, on request or by retention.');
  expect(Number(textOf(rows?.querySelector('[scope=row] + td + td')))).toBeGreaterThan(0);
});
