import { expect, test } from 'vitest';
import { kafkaFrames } from '../../../../../worker/testing/opened';
import { kafkaLayout } from './layout';
import { maximalOutline } from './maximal-outline';

test('a second outline stands exactly while the leader counts with others than are registered', async () => {
  const layout = kafkaLayout({ width: 704, height: 398, phone: false, brokers: [1, 2, 3] });
  const outlined = new Set<string | undefined>();
  for (const frame of await kafkaFrames('slow-follower')) {
    const { partition, brokers } = frame.view;
    const leader = brokers[0]?.internals;
    expect(partition.maximalIsr ?? partition.isr).toEqual(leader?.maximalIsr);
    const differs = leader?.maximalIsr.length !== partition.isr.length;
    expect(maximalOutline(frame, layout) !== null).toBe(differs);
    if (differs) outlined.add(leader?.proposal?.change);
  }
  expect([...outlined]).toEqual(['shrink', 'expand']);
});
