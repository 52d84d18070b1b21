import { within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import legendTexts from '#texts/legend';
import {
  act,
  all,
  button,
  click,
  expectSentence,
  expectText,
  find,
  frame,
  open,
  press,
  pressOn,
  textOf,
} from '../testing/user';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';
/** Two client messages and a fetch response are in flight, and a fetch waits at the leader. */
const BUSY = '#/kafka/leader-crash/20';

const mark = (name: RegExp) => button(name, 'stage');
const expectDetails = async (text: string) =>
  expectText(within(await find('why')).findByRole('table', { name: 'Internals' }), text);

test('every kind of mark can be inspected with the keyboard', async () => {
  await open(BUSY);
  await act(mark(/^Fetch response from broker 1 to broker 2/), 'Inspect');
  await expectSentence('1 record, HW 1');
  await pressOn(mark(/^A fetch from broker 3 waits/), 'Enter');
  await expectSentence('is waiting for records on broker 1');
  await expectDetails('last fetched epoch');
  await pressOn(mark(/^Produce request b/), 'Enter');
  await expectDetails('due');
  await act(mark(/^Broker 1, running/), 'Inspect');
  await expectDetails('broker 2');
  await act(mark(/^The controller is running/), 'Inspect');
  await expectSentence('broker 1 as the leader');
});

test('only the selected record is pressed', async () => {
  await open(BUSY);
  const record = defined(all('record')[1]);
  await pressOn(record, 'Enter');
  expect([...document.querySelectorAll('svg.stage [aria-pressed="true"]')]).toEqual([record]);
});

test('a MiniKafka broker has internals too', async () => {
  await open(`${EXPERIMENT}/fence`);
  await act(mark(/^Broker 2/), 'Inspect');
  await expectDetails('saved leader epoch');
});

test('the caption describes a selected message until it is let go', async () => {
  await open(BUSY);
  const narration = textOf(await find('caption-text'));
  await act(mark(/^Fetch response from broker 1 to broker 2/));
  await expectText('caption-text', 'Fetch response from broker 1 to broker 2: 1 record');
  await press('Escape');
  await expectText('caption-text', narration);
});

test('Why answers for a broker and the high watermark, and lets the selection go', async () => {
  await open(`${EXPERIMENT}/refuse`);
  await act('broker-2', 'Inspect');
  await expectSentence('Broker 2 is not in the ISR');
  await expectText('why', '1 > 0');
  await click(button(/Caused by frame 3/, 'why'));
  expect(frame()).toBe(3);
  await press('Escape');
  await expectSentence('Broker 2 leaves the ISR');
  await open(`${EXPERIMENT}/append`);
  await pressOn('high-watermark', 'Enter');
  await expectSentence('held at 0 by broker 2 (LEO 0)');
});

test('Why leaves a selected record when the playhead moves to another step', async () => {
  await open('#/kafka/unclean-leader-election/reused');
  await pressOn(defined(all('record')[0]), 'Enter');
  await expectText('why', 'Selected');
  const end = frame();
  await press('ArrowLeft');
  await expect.poll(frame).toBe(end - 1);
  await expectText('why', 'Selected');
  await click(button(/Back/, 'step-buttons'));
  await expect.poll(async () => textOf(await find('why'))).not.toContain('Selected');
});

test.each(['kafka/leader-crash', 'minikafka/shrink-recover-fence'])(
  'the legend of %s draws each mark that is on the stage, and no other',
  async (scenario) => {
    await open(`#/${scenario}/3`);
    const stage = await find('stage');
    const meanings = Object.entries(legendTexts())
      .filter(([name]) => stage.querySelector(`[data-mark="${name}"]`) !== null)
      .map(([, meaning]) => meaning);
    expect(meanings).toEqual(expect.arrayContaining([legendTexts().leader, legendTexts().flag]));
    await press('?');
    const items = [...(await find('marks')).querySelectorAll('li')];
    expect(items.map((item) => textOf(item.lastElementChild)).toSorted()).toEqual(
      meanings.toSorted(),
    );
    expect(items.filter((item) => item.querySelector('svg > *') === null)).toEqual([]);
  },
);
