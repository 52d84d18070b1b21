import { screen, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  act,
  all,
  button,
  click,
  expectAbsent,
  expectSentence,
  expectText,
  find,
  frame,
  lastFrame,
  link,
  load,
  open,
  press,
  reload,
  sentence,
  tab,
  textOf,
} from '../testing/user';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';
const LESSON = '#/kafka/slow-follower';
const ASKED = '#/kafka/frozen-leader/resume';

const countOf = async (role: string, part: string) =>
  within(await find(part)).queryAllByRole(role).length;

test('a URL opens a scenario at its opening step, or at the step that it names', async () => {
  await open(EXPERIMENT);
  await expectText('title', 'ISR changes and leader epochs in MiniKafka');
  await expectText('caption-text', 'The leader rejects “two”');
  await expectAbsent('why');
  await open(`${EXPERIMENT}/promote`);
  await expectText('caption-text', 'broker 2 can be promoted to leader');
  expect(frame()).toBe(9);
});

test('a screen reader hears a step’s caption once, without its last event', async () => {
  await open(`${EXPERIMENT}/promote`);
  await expectText('spoken', /^Frame 9\.?\s*Being in the ISR, broker 2 can be promoted/);
  await press('ArrowLeft');
  await expectSentence(/\w/);
});

test.each([
  ['#/minikafka/no-such-lesson/3', 'no-such-lesson', 'Leader and followers'],
  [`${EXPERIMENT}/999`, '999', 'ISR changes'],
  [`${EXPERIMENT}/no-step`, 'no-step', 'ISR changes'],
  ['#/run/nobody/3', 'only in the browser that made the run', 'Leader and followers'],
  ['#/kafka9/shrink-recover-fence/1', 'kafka9', 'ISR changes'],
  ['#/a/b/c/d', 'not expected after the model, scenario and frame', 'Leader and followers'],
])('the invalid URL %s is explained, and a scenario opens', async (hash, reason, title) => {
  await open(hash);
  await expectText('failure', reason);
  await expectText('title', title);
});

test('an invalid URL leads to the open run, or to the one that was open last', async () => {
  await open(`${EXPERIMENT}/3`);
  await open('#/kafka/nope/0');
  await expectText('failure', 'nope');
  await expect.poll(() => location.hash).toBe(`${EXPERIMENT}/3`);
  await load('#/run/nobody/3');
  await expectText('title', 'ISR changes and leader epochs in MiniKafka');
});

test('the first scenario shows its six facts', async () => {
  for (const [at, ...facts] of [
    [0, 'In-sync replicas: 1, 2;'],
    [4, 'In-sync replicas: 1;'],
    [5, 'NOT_ENOUGH_'],
    [7, 'In-sync replicas: 1, 2;', 'High watermark 1'],
    [9, 'Broker 2 is the leader', 'epoch 1'],
    [10, 'FENCED_'],
  ] as const) {
    await open(`${EXPERIMENT}/${at}`);
    const stage = document.querySelector('svg.stage');
    for (const fact of facts)
      expect(`${stage?.getAttribute('aria-label')} ${textOf(stage)}`).toContain(fact);
  }
  await tab('Events');
  await expectText('events', /NOT_ENOUGH_REPLICAS.*FENCED_LEADER_EPOCH/);
});

test('Next is the one primary button, and plays the lesson instead of leaving it', async () => {
  await open(`${LESSON}/healthy`);
  const from = frame();
  await expectAbsent('controls');
  const next = await button(/^Next/, 'step-buttons');
  expect([...document.querySelectorAll('button.primary')]).toEqual([next]);
  await click(next);
  await expectText('caption-text', 'from broker 3 to the leader');
  expect(location.hash).toMatch(/slow-follower\/\d+$/);
  await click(button(/Back/, 'step-buttons'));
  expect(frame()).toBe(from);
});

test('the list of events ends at the next question that has not been answered', async () => {
  await open(`${EXPERIMENT}/5`);
  await tab('Events');
  await expect.poll(() => countOf('button', 'events')).toBe(6);
  await tab('Story');
  await click(button(/^Next/, 'step-buttons'));
  await click(button('{1, 2}', 'caption'));
  await tab('Events');
  await expect.poll(() => countOf('button', 'events')).toBeGreaterThan(6);
});

test('the next event is revealed only after the prediction', async () => {
  await open(ASKED);
  await tab('Upcoming');
  await expectText('next-fold', 'would give away an answer');
  await press('End');
  await tab('Upcoming');
  await expectText('next', 'Scheduled next');
});

test('the notes list the sources of a scenario', async () => {
  await open('#/kafka/timed-out-write-is-readable');
  await press('n');
  await expectText('sources', 'Recording named/inflight-below-min-timeout');
  expect(await link(/KAFKA-15583/, 'sources')).toHaveAttribute(
    'href',
    'https://issues.apache.org/jira/browse/KAFKA-15583',
  );
  for (const source of within(await find('sources')).getAllByRole('link')) {
    expect(source).toHaveAttribute('target', '_blank');
    expect(source).toHaveAttribute('rel', 'noopener');
  }
});

test('a lesson ends with a takeaway and a challenge, and leads to the next lesson', async () => {
  const choose = (name: RegExp) => click(button(name, 'inspector'));
  await open('#/kafka/deposed-leader-is-fenced');
  expect(frame()).toBe(0);
  await press('End');
  await choose(/^Try it/);
  await choose(/^Next/);
  await expectText('caption', 'Takeaway:');
  expect(await countOf('link', 'caption')).toBe(4);
  await choose(/^Try the challenge/);
  await expectText('caption', 'Challenge:');

  await act('broker-2', 'Crash broker 2');
  await choose(/^Show a hint/);
  await expectText('caption', 'How does the controller notice that a leader is gone');
  expect(textOf(await find('caption'))).not.toContain('Solved');
  await choose(/^Try again/);
  expect(screen.queryByText('Try again')).toBeNull();

  await act('broker-2', 'Isolate from the cluster');
  await act('broker-2', 'Produce to this broker', /acks=all/);
  await choose(/^Run the clock/);
  await expectText('caption', 'Solved');
  await press('End');
  await reload();
  await expectText('caption', 'Solved');
  await choose(/^Next lesson/);
  await expectText('title', 'Log truncation');
});

test('a lost record announces itself, and nothing says that all invariants hold', async () => {
  await open('#/kafka/leader-crash/0');
  await expectAbsent('caption-alert');
  expect(textOf(document.body)).not.toMatch(/invariant/i);
  await press('End');
  await expectText('caption-alert', /^Acknowledged, then lost: “c” Show the causes$/);
  await tab('Invariants');
  await expectText('invariants', /Acknowledged, then lost: “c”\s*This loss violates no invariant/);
});

test('a lost record’s notice opens its debrief, which finds the causes', async () => {
  await open('#/kafka/leader-crash/0');
  await press('End');
  await click('caption-alert');
  await expectText(
    'debrief',
    /“c” was acknowledged and then lost.*acks=1.*Cause Broker 1 crashes/s,
  );
  await expectText(
    'debrief',
    /^[^.]*lost[^.]*\.\s*Broker 2 took over without “c”, [^.]*acks=1[^.]*\.\s*.*Step by step/s,
  );
  expect((await find('debrief')).querySelector('details')).not.toHaveAttribute('open');
});

test('a violated invariant leads to its frame', async () => {
  await open('#/minikafka/acked-and-lost');
  await press('End');
  await expectAbsent('invariant-alert');
  await tab('Invariants');
  await expectText('invariants', /MiniKafka is a simplified model.*have been lost/);
  const violation = await button(/^Go to frame/, 'inspector');
  const at = Number(/\d+/.exec(textOf(violation))?.[0]);
  await click(violation);
  expect(frame()).toBe(at);
});

test('Why gives the reason behind a step', async () => {
  await open('#/kafka/follower-leaves-the-isr/24');
  await tab('Why');
  await expectText('why', /Broker 3.*replica\.lag\.time\.max\.ms/);
  expect(textOf(await find('why'))).not.toContain(textOf(await find('caption-text')).slice(0, 30));
});

test('the reference names the model of each scenario, and the position in the open one', async () => {
  await open('#/kafka/leader-crash/elected');
  await open('#/reference');
  const list = await find('reference');
  await expectText('current-step', /^Open at step 9 of 19$/);
  const labels = all('model', list).map(textOf);
  expect(labels[0]).toBe('Kafka 4.4');
  expect(labels.filter((text) => !/^(MiniKafka$|Kafka \d)/.test(text))).toEqual([]);
  await open('#/chapter');
  await expect.poll(() => new Set(all('model').map(textOf))).toEqual(new Set(['MiniKafka']));
});

test('the transcript has the sentence of every frame, in order, grouped by step', async () => {
  await open(`${EXPERIMENT}/0`);
  await tab('Why');
  const sentences: string[] = [];
  while (sentences.length <= lastFrame()) {
    sentences.push(sentence());
    await press('ArrowRight');
  }
  await tab('Events');
  await click(link('Full transcript'));
  const lines = await find('lines');
  await expect
    .poll(() => [...lines.querySelectorAll('li .sentence')].map(textOf))
    .toEqual(sentences);
  expect(within(lines).getAllByRole('heading').map(textOf)).toEqual([
    'Both replicas are in sync',
    'The leader appends “one”',
    'Broker 2 leaves the ISR',
    'acks=all is rejected',
    'Broker 2 rejoins the ISR',
    'Broker 2 becomes the leader',
    'A stale request is fenced',
  ]);
  await click(link('Frame 5', lines));
  await expect.poll(frame).toBe(5);
  await tab('Why');
  await expect.poll(sentence).toBe(sentences[5]);
});
