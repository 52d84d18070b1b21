import { test } from 'vitest';
import { click, expectAbsent, expectAlert, expectText, find, link, open } from '../testing/user';

test('runs that never differ say so', async () => {
  await open('#/kips/paused-leader');
  await expectText('difference', 'The runs have the same leaders');
  await expectAbsent('timeline-difference');
  await expectText((await find('compared')).querySelector('svg.stage') ?? 'a stage', 'acked, lost');
});

test('an unknown comparison in the URL is explained', async () => {
  await open('#/kips/nothing');
  await expectAlert('There is no comparison “nothing”');
  await click(link(/All changes/));
  await expectText('kips', 'Observed on real clusters');
});
