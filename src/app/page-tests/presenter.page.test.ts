import { expect, test } from 'vitest';
import {
  button,
  click,
  expectText,
  field,
  fill,
  find,
  load,
  open,
  press,
  textOf,
} from '../testing/user';

/** The presenter's window goes on from where the audience view was. */
async function presenterAt(hash: string): Promise<void> {
  await open(hash);
  await press('p');
  await find('step-name');
  await load('?presenter');
  await find('presenter');
}

test('the presenter’s menu drives a talk with the mouse alone', async () => {
  await presenterAt('#/minikafka/shrink-recover-fence/append');
  await expectText('step-number', /^Step 2 of/);
  await click(button('Menu'));
  await click(button(/^Back/, 'presenter'));
  await expectText('step-number', /^Step 1 of/);
  await click(button(/^Next/, 'presenter'));
  await expectText('step-number', /^Step 2 of/);
  await click(button(/^5 /, 'playlist'));
  await expectText('step-number', /^Step 5 of/);
  expect(await button(/^5 /, 'playlist')).toHaveAttribute('aria-current', 'step');

  for (const [name, state] of [
    [/^Zoom/, 'zoom on broker'],
    [/^Black screen/, 'blacked out'],
  ] as const) {
    await click(button(name));
    await expectText('room-state', state);
    expect(await button(name)).toHaveAttribute('aria-pressed', 'true');
    await click(button(name));
    expect(textOf(await find('room-state'))).not.toContain(state);
  }
});

test('the last step is due when the target length has passed', async () => {
  await presenterAt('#/minikafka/shrink-recover-fence/append');
  await press('End');
  await press('PageDown');
  await fill(field('Target length in minutes'), '7');
  await expectText('presenter', 'Finish this step by 07:00');
});
