import { within } from '@testing-library/dom';
import { beforeEach, expect, test } from 'vitest';
import {
  button,
  click,
  dialog,
  expectText,
  field,
  fill,
  idle,
  menuItem,
  open,
  press,
  stayPausedAfterActions,
  textOf,
  valueOf,
} from '../testing/user';

const START = 'Start a run with these settings';

async function openDialog(): Promise<void> {
  await click(button('Change'));
  await click(menuItem(/^All settings/));
}

/** Shows a tab, and finds one of its inputs. */
async function input(tab: string, setting: RegExp): Promise<HTMLElement> {
  await click(within(await dialog()).findByRole('button', { name: tab }));
  return await field(setting, dialog());
}

const linger = () => input('Producer', /^linger/);
const pollSize = () => input('Consumer', /^max\.poll/);
const sessionTimeout = () => input('Cluster', /^broker\.session/);

/** Submits the form, opens it again, and reads one setting of each tab. */
async function applied(label: string): Promise<readonly string[]> {
  await click(button(label, dialog()));
  await expect.poll(() => document.querySelector('dialog')).toBeNull();
  await idle();
  await press('End');
  await openDialog();
  return [await valueOf(linger()), await valueOf(pollSize()), await valueOf(sessionTimeout())];
}

beforeEach(async () => {
  stayPausedAfterActions();
  await open('#/sandbox');
  await openDialog();
});

test('the settings of both clients apply to the running cluster', async () => {
  await fill(linger(), '7');
  await fill(pollSize(), '8');
  expect(await applied('Apply')).toEqual(['7', '8', '9000']);
  expect(textOf(document.body)).not.toContain('A new run has started');
});

test.each([
  ['Producer', linger],
  ['Cluster', sessionTimeout],
])('on the tab %s, a new cluster gets the settings of every tab', async (_tab, show) => {
  await fill(linger(), '7');
  await fill(pollSize(), '8');
  await fill(sessionTimeout(), '12000');
  await show();
  expect(await applied(START)).toEqual(['7', '8', '12000']);
});

test.each([
  ['a producer’s', linger, 'soon', pollSize, 'Apply'],
  ['a consumer’s', pollSize, '0', sessionTimeout, START],
  ['a cluster’s', sessionTimeout, 'soon', linger, START],
  ['the worker’s rejection of a', sessionTimeout, '0', pollSize, START],
])(
  '%s wrong value on a hidden tab is shown, and nothing is applied',
  async (_whose, wrong, value, other, label) => {
    await fill(wrong(), value);
    await fill(other(), '12000');
    await click(button(label, dialog()));
    await expect.poll(() => document.activeElement?.getAttribute('aria-invalid')).toBe('true');
    expect(document.activeElement).toHaveValue(value);
    expect(document.activeElement).toBeVisible();
    expect(await valueOf(other())).toBe('12000');
  },
);

test('the note on client.rack follows what is typed under Cluster', async () => {
  await fill(input('Consumer', /^client\.rack/), 'west');
  await expectText(dialog(), 'will still read from the leader');
  await fill(input('Cluster', /^zones/), 'east, west, north');
  await fill(field(/^replica\.selector/, dialog()), 'true');
  await pollSize();
  expect(textOf(await dialog())).not.toContain('read from the leader');
});
