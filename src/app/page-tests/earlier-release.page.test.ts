import { expect, test } from 'vitest';
import link from '../../../compatibility/data/702117fb/branch.link.txt?raw';
import otherLink from '../../../compatibility/data/702117fb/run.link.txt?raw';
import { button, click, command, expectText, find, open, textOf } from '../testing/user';

test('a run from an earlier release is labelled once, and a lesson of today never', async () => {
  await open('#/kafka/leader-failover');
  expect(textOf(await find('message'))).toBe('');
  await open(link.trim());
  await expectText(
    'message',
    'This run is from an earlier release of isrscope, and replays as it did.',
  );
  await click(button('Close this message'));
  await command('produce', { Records: 'mine' });
  expect(textOf(await find('message'))).not.toContain('earlier release');
});

test('the label does not stay over the next run', async () => {
  await open(otherLink.trim());
  await expectText('message', 'earlier release');
  await open('#/kafka/leader-failover');
  expect(textOf(await find('message'))).toBe('');
});
