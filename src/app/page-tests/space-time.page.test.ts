import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { metric } from '../testing/metrics';
import {
  button,
  click,
  dialog,
  expectAbsent,
  expectText,
  find,
  frame,
  lastFrame,
  more,
  open,
  press,
  reload,
  tab,
  textOf,
} from '../testing/user';

const VIEW = '?view=space-time';
const WORDS = 'space-time-words';

test('a key and a button switch the view, and the URL carries it', async () => {
  await open('#/kafka/leader-crash/21');
  await more('Space-time view');
  await find(WORDS);
  await press('s');
  await expectAbsent(WORDS);
  await press('s');
  expect(location.hash).toBe(`#/kafka/leader-crash/21${VIEW}`);
  await reload();
  await find(WORDS);
  expect(frame()).toBe(21);
  await click(button(/^Stage/));
  await expectAbsent(WORDS);
  expect(location.hash).toBe('#/kafka/leader-crash/21');
  await press('?');
  await expectText(dialog(), 'Switch between the stage and the space-time view');
});

test.each(['leader-crash', 'slow-follower'])(
  'the view agrees with the Metrics panel in %s',
  async (scenario) => {
    await open(`#/kafka/${scenario}/0${VIEW}`);
    await tab('All metrics');
    await fc.assert(
      fc.property(fc.noBias(fc.nat(lastFrame())), async (at) => {
        await open(`#/kafka/${scenario}/${at}${VIEW}`);
        await expectText(WORDS, `Frame ${at}, `);
        const lines = [...(await find(WORDS)).querySelectorAll('li')].map(textOf);
        const line = lines.find((text) => text.startsWith(`Frame ${at}, `)) ?? '';
        expect(line).toContain(`Leader ${metric('leader')},`);
        expect(line).toContain(`high watermark ${metric('high watermark')}.`);
        expect(/ISR \{([^}]*)\}/.exec(line)?.[1]?.split(', ')).toHaveLength(
          Number(metric('ISR size')),
        );
      }),
      { numRuns: caseCount(3) },
    );
  },
);

test('an open prediction leaves what comes blank', async () => {
  await open(`#/kafka/slow-follower/before${VIEW}`);
  const asked = frame();
  await expectText(WORDS, `Frame ${asked},`);
  expect(textOf(await find(WORDS))).not.toMatch(new RegExp(`Frame ${asked + 1},|AlterPartition`));

  await click(button(/^Next/, 'step-buttons'));
  await click(button('3', 'caption'));
  await expectText(WORDS, `Frame ${asked + 1},`);
  await expectText(WORDS, 'AlterPartition');
});

test('a model without messages shows its events', async () => {
  await open(`#/minikafka/shrink-recover-fence/10${VIEW}`);
  await expectText('space-time', 'there are no messages to draw');
  await button(/^High watermark 1/, 'space-time');
  await expectText(WORDS, 'ISR {1}');
});
