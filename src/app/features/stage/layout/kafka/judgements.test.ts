import { expect, test } from 'vitest';
import { kafkaFrames, openScenario } from '../../../../../worker/testing/opened';
import type { FrameData } from '../../../../../worker/protocol';
import type { Moment } from '../../../../run/moment';
import { kafkaDesktop } from '../../../../run/testing/kafka-frames';
import { followerStateMark } from './follower-state';
import { kafkaHead } from './lane';
import { describeOutcome } from './produce-request-text';
import { brokerWord, metadataBehind } from './registered';
import { kafkaLaneSentence, registrationSentence } from './summary';
import { trafficOf } from './traffic';

const layout = kafkaDesktop([1, 2, 3]);
const third = layout.lanes[2];
if (third === undefined) throw new Error('no lane');

const momentsOf = (frames: readonly FrameData[]): Moment[] =>
  frames.map((frame, index) => ({ before: frames[index - 1] ?? null, frame, progress: 1 }));

test('a silent follower turns red with the first record that it lacks', async () => {
  const moments = momentsOf(await kafkaFrames('idle-and-one-record'));
  const first = moments.find((moment) => followerStateMark(moment, layout, third)?.late);
  expect(first?.frame.event).toMatchObject({ type: 'RecordsAppended', batch: { values: ['b'] } });
});

test('a broker without a replica is no follower, and stale only until it has the registration', async () => {
  for (const moment of momentsOf(await kafkaFrames('more-than-there-are'))) {
    const { view } = moment.frame;
    expect(kafkaHead(moment, layout, third).role[0]?.text).toBe('no replica');
    expect(kafkaLaneSentence(moment, 3)).not.toContain('follower');
    const applied = view.brokers[2]?.internals?.applied?.partition?.partitionEpoch;
    expect(metadataBehind(view, 3)?.stale ?? false).toBe(applied !== view.partition.partitionEpoch);
  }
});

test('a fenced broker that hears that nobody leads is not starting', async () => {
  const frames = await kafkaFrames('alone-and-cut-off');
  const words = frames.flatMap(({ view }) =>
    view.brokers.slice(0, 1).map((one) => brokerWord(view, one)),
  );
  expect(new Set(words)).toEqual(new Set(['running']));
});

test('a write with acks=0 waits for no answer', async () => {
  const words = (await kafkaFrames('acks-0')).flatMap((frame) =>
    frame.ledger.promises.flatMap((promise) => describeOutcome(promise, frame).second),
  );
  expect(words).toContain('sent');
  expect(words).not.toContain('no answer yet');
});

test('an ELR that is off is not read out as empty', async () => {
  for (const { view } of await kafkaFrames('last-replica-standing'))
    expect(registrationSentence(view)).toContain('ELR off');
});

test('metadata that finds its broker stopped is not the whole log', async () => {
  const traffic = momentsOf(await kafkaFrames('one-after-another')).flatMap(trafficOf);
  expect(traffic.findLast(({ state }) => state === 'lost')?.words).toEqual(['to 10']);
});

test('a message that is delivered by hand before its time is not lost', async () => {
  const { tab } = await openScenario('acks-0');
  const message = (await kafkaFrames('acks-0'))[1]?.view.messages.at(-1)?.id ?? 0;
  await tab.ask({ type: 'perform', after: 1, command: { type: 'deliverMessage', message } });
  const { frames } = await tab.ask({ type: 'frames', from: 1, to: 4, columns: 12 });
  expect(frames.at(-1)?.event.type).toBe('RecordsAppended');
  expect(
    momentsOf(frames)
      .flatMap(trafficOf)
      .map(({ state }) => state),
  ).not.toContain('lost');
});
