import { expect, test } from 'vitest';
import { kafkaFrames } from '../../../../../worker/testing/opened';
import { phoneStageHeight } from '../layout';
import { kafkaLayout } from './layout';
import { setText } from './registered';
import { controllerStrip } from './strip';

test('a phone shows the ELR whenever it has members', async () => {
  const layout = kafkaLayout({
    width: 390,
    height: phoneStageHeight(3),
    phone: true,
    brokers: [1, 2, 3],
  });
  expect.hasAssertions();
  for (const frame of await kafkaFrames('the-other-copy')) {
    const elr = frame.view.partition.eligibleLeaderReplicas ?? [];
    const { text } = controllerStrip({ before: null, frame, progress: 1 }, layout);
    if (elr.length > 0) expect(text).toContain(`ELR ${setText(elr)}`);
  }
});
