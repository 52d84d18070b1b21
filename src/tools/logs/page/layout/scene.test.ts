import { expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import { explainPartition } from '../../explain/explain';
import { brokersOf } from '../../explain/partition';
import { readEvidence } from '../../read-evidence';
import { filesOfSample, SAMPLE_NAMES } from '../../testing/sample-files';
import { at, leads, updated } from '../../testing/short-states';
import { sampled } from '#testing/sweep';
import { overlapArea, textBox } from '#app/drawing/stage/layout/labels';
import { incidentLayout, leastStageHeight, movingScene, sceneOf } from './scene';
import { tracksOf } from '../timeline/tracks';

function draw(input: Parameters<typeof readEvidence>[0], phone = false) {
  const evidence = readEvidence(input);
  return evidence.partitions.map((partition) => {
    const brokers = brokersOf(partition);
    const size = phone
      ? { width: 390, height: leastStageHeight(brokers.length, true) }
      : { width: 915, height: 440 };
    const layout = incidentLayout({ ...size, brokers, phone });
    const { events } = explainPartition(partition, evidence);
    return {
      layout,
      events,
      brokers,
      scenes: events.map((event) => sceneOf(event, layout)),
    };
  });
}

test('what a line does not give is drawn as unknown', () => {
  const { layout, scenes, events, brokers } = defined(
    draw(
      '[Partition t-0 broker=1001] t-0 starts at Leader Epoch 4 from offset 90. Previous Leader Epoch was: 3',
    )[0],
  );
  const scene = defined(scenes[0]);
  const { situation } = defined(events[0]);
  expect(scene.still.labels.map(({ lines }) => lines[0]?.text)).toEqual([
    'In-sync replicas (ISR): unknown',
    'min.insync.replicas unknown',
  ]);
  expect(
    movingScene(scene, { from: situation, to: situation, progress: 1, layout }).enclosure,
  ).toBe('');
  expect(scene.still.lanes.flatMap(({ cells }) => cells)).toEqual([]);
  expect(scene.bars).toMatchObject([
    { broker: 1001, committed: null, texts: [{ text: 'Log end offset 90' }] },
  ]);
  expect(scene.watermarks).toEqual([]);
  expect(tracksOf(events, { brokers, width: 900, touch: false }).bands[0]?.[0]?.label).toBe(
    'leader, epoch 4',
  );
});

test('a band with more changes than pixels still shows that the broker was out of sync', () => {
  const lines = Array.from(
    { length: 2000 },
    (_, version) =>
      `[Partition t-0 broker=1] ISR updated to ${version % 2 === 0 ? '1,2' : '1'}  and version updated to ${version}`,
  );
  const evidence = readEvidence(lines.join('\n'));
  const { events } = explainPartition(defined(evidence.partitions[0]), evidence);
  const band = defined(tracksOf(events, { brokers: [1, 2], width: 900, touch: false }).bands[1]);
  expect(band.length).toBeLessThan(150);
  expect(band.filter(({ state }) => state === 'out-of-sync').length).toBeGreaterThan(
    band.length / 3,
  );
});

test('the timeline shows fencing, and a gap as unknown', () => {
  const { events, brokers } = defined(draw(filesOfSample('pasted/log-3.6-unclean-election'))[0]);
  const { bands } = tracksOf(events, { brokers, width: 1100, touch: false });
  expect(bands[0]?.map(({ state }) => state)).toContain('fenced');
  expect(bands[1]?.map(({ state }) => state)).toEqual([
    'unknown',
    'out-of-sync',
    'leader',
    'unknown',
    'leader',
  ]);
});

test.each(sampled(SAMPLE_NAMES, 4))('no words cover each other in %s', (name) => {
  for (const { scenes } of [false, true].flatMap((phone) => draw(filesOfSample(name), phone))) {
    for (const { still, bars, watermarks, description } of scenes) {
      const boxes = [
        ...still.labels.map(({ box }) => box),
        ...watermarks.flatMap(({ flag }) => flag?.box ?? []),
        ...[
          ...still.lanes.flatMap(({ head, elsewhere }) => [...head.texts, elsewhere ?? []].flat()),
          ...bars.flatMap(({ texts }) => texts),
        ].map(textBox),
      ];
      const covered = boxes.filter((box, index) =>
        boxes.slice(index + 1).some((other) => overlapArea(box, other) > 4),
      );
      expect(covered, description).toEqual([]);
    }
  }
});

test('the brokers of a deleted topic and of its successor are not out of sync in the other', () => {
  const lines = [
    at(1, updated(1, '1,2', 8)),
    at(20, '[Topic Deletion Manager 1], Deletion of topic t successfully completed'),
    at(30, leads(3, 0, 0, '3')),
  ];
  const { scenes, events, brokers } = defined(draw(`${lines.join('\n')}\n`)[0]);
  expect(scenes.map(({ still }) => still.lanes[1]?.description.split(', ')[1])).toEqual([
    'Follower',
    'No replica.',
    'Role unknown',
  ]);
  const { bands } = tracksOf(events, { brokers, width: 900, touch: false });
  expect(bands.slice(1).map((band) => band.map(({ label }) => label))).toEqual([
    ['in ISR', 'no replica', 'unknown'],
    ['unknown', 'no replica', 'leader, epoch 0'],
  ]);
});
