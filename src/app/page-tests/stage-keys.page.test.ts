import { expect, test } from 'vitest';
import { all, expectText, find, frame, open, press, pressOn, textOf } from '../testing/user';

test('the keys move through a menu and its submenus, and the focus returns', async () => {
  await open('#/kafka/slow-follower/healthy');
  const before = frame();
  await pressOn('broker-2', 'Enter');
  const moves = [
    ['ArrowUp', 'Inspect'],
    ['Home', 'Crash broker 2'],
    ['ArrowDown', 'Shut down cleanly'],
    ['d', 'Disconnect from'],
    ['ArrowRight', 'Broker 1'],
    ['ArrowLeft', 'Disconnect from'],
    ['d', 'Disk faults'],
    ['Enter', 'Fill up the disk'],
    ['c', 'Crash and lose unflushed records…'],
    ['d', 'Delete the log'],
    // A disabled item can be read but not chosen.
    ['Enter', 'Delete the log'],
  ] as const;
  for (const [key, focused] of moves) {
    await press(key);
    expect(textOf(document.activeElement), key).toContain(focused);
  }
  await expectText('action-preview', 'must crash or shut down first');
  await press('Escape', 2);
  expect(await find('broker-2')).toHaveFocus();
  expect(frame()).toBe(before);
});

test('Down enters a log at its newest record, and Escape leaves it', async () => {
  await open('#/kafka/leader-crash/20');
  await pressOn('broker-1', 'ArrowDown');
  expect(document.activeElement).toHaveAccessibleName(/^Record b at offset 1 of broker 1/);
  await press('ArrowDown');
  expect(document.activeElement).toHaveAccessibleName(/^Record a at offset 0 of broker 1/);
  await press('Escape');
  expect(await find('broker-1')).toHaveFocus();
});

test('the focus goes into an opened partition, and returns to its column', async () => {
  await open('#/kafka/one-crash-many-partitions/34');
  await pressOn('partition-orders-1', 'Enter');
  await expect.poll(() => all('all-partitions')[0]).toHaveFocus();
  // Both views have this broker, so the focused target does not vanish.
  await pressOn('broker-3', 'Escape');
  await expect.poll(() => all('partition-orders-1')[0]).toHaveFocus();
});
