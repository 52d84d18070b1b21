import { expect, test } from 'vitest';
import { faultRunFile } from '#hosts/bench/fault-run';
import {
  button,
  byRole,
  click,
  dialog,
  expectAbsent,
  expectText,
  field,
  fill,
  find,
  open,
  press,
  pressOn,
  upload,
} from '../testing/user';

const bar = () => byRole('slider', /^Crash/);
const spoken = async () => (await bar()).getAttribute('aria-valuetext');

test('a fault is moved, resized and deleted without dragging', async () => {
  await open('#/work');
  await upload(field('Open a file'), 'run.json', faultRunFile(10_000));
  await pressOn(bar(), 'ArrowRight');
  expect(await spoken()).toBe('From 2 s to 3 s');
  await press('Escape');
  expect(await spoken()).toBe('From 1 s to 2 s');

  await press('ArrowRight', 2);
  await press('Enter');
  await expectText('title', 'Branch 1');
  expect(await spoken()).toBe('From 3 s to 4 s');
  await press('Control+z');
  expect(await spoken()).toBe('From 1 s to 2 s');

  await pressOn(bar(), 'Enter');
  await fill(field(/^Repair, in seconds/), '6.5');
  await click(button('Apply'));
  expect(await spoken()).toBe('From 1 s to 6.5 s');
  await pressOn(bar(), 'Enter');
  await fill(field(/^Start/), '2.5');
  await click(button('Apply'));
  expect(await spoken()).toBe('From 2.5 s to 6.5 s');
  await pressOn(bar(), 'Delete');
  await expectAbsent('fault-bar');
  await press('Control+z');
  await pressOn(bar(), 'Enter');
  await click(button(/^Delete/, dialog()));
  await expectAbsent('fault-bar');
});

test('a Try it shows its fault, which cannot be edited', async () => {
  await open('#/kafka/follower-leaves-the-isr/try');
  await click(button('Brokers and faults'));
  expect((await find('fault-bar')).getAttribute('role')).toBe('img');
});
