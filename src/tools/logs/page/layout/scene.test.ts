import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { explainPartition } from '../../explain/explain';
import { brokersOf } from '../../explain/partition';
import { readEvidence } from '../../read-evidence';
import { filesOfSample, SAMPLE_NAMES } from '../../testing/sample-files';
import { at, leads, updated } from '../../testing/short-states';
import { flawsOf } from '#drawing/stage/testing/flaws';
import { incidentArtboard, sceneOf, type Scene } from './scene';
import { tracksOf } from '../timeline/tracks';

function draw(input: Parameters<typeof readEvidence>[0], phone = false) {
  const evidence = readEvidence(input);
  return evidence.partitions.map((partition) => {
    const brokers = brokersOf(partition);
    const art = incidentArtboard(brokers.length, phone);
    const { events } = explainPartition(partition, evidence);
    return {
      events,
      brokers,
      scenes: events.map((event) => sceneOf(event, brokers, art)),
    };
  });
}

function wordsOf({ marks }: Scene): string[] {
  return marks.flatMap(({ shapes }) =>
    shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])),
  );
}

test('what a line does not give is drawn as unknown', () => {
  const { scenes, events, brokers } = defined(
    draw(
      '[Partition t-0 broker=1001] t-0 starts at Leader Epoch 4 from offset 90. Previous Leader Epoch was: 3',
    )[0],
  );
  const scene = defined(scenes[0]);
  expect(wordsOf(scene)).toEqual(
    expect.arrayContaining(['ISR: unknown', 'min.insync.replicas unknown', 'Ends at 90']),
  );
  expect(scene.enclosures).toEqual([]);
  expect(scene.marks.filter(({ name }) => /committed|flag|tick/.test(name))).toEqual([]);
  const [log, committed] = defined(scene.marks.find(({ key }) => key === 'offsets 1001')).shapes;
  expect(log).not.toMatchObject({ width: 0 });
  expect(committed).toMatchObject({ width: 0 });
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

test.each(SAMPLE_NAMES)('no words cover each other in %s', (name) => {
  for (const { scenes } of [false, true].flatMap((phone) => draw(filesOfSample(name), phone))) {
    for (const scene of scenes) expect(flawsOf(scene), scene.description).toEqual([]);
  }
});

test('the brokers of a deleted topic and of its successor are not out of sync in the other', () => {
  const lines = [
    at(1, updated(1, '1,2', 8)),
    at(20, '[Topic Deletion Manager 1], Deletion of topic t successfully completed'),
    at(30, leads(3, 0, 0, '3')),
  ];
  const { scenes, events, brokers } = defined(draw(`${lines.join('\n')}\n`)[0]);
  expect(scenes.map(({ description }) => /Broker 2, ([^,.]+)/.exec(description)?.[1])).toEqual([
    'Follower',
    'No replica',
    'Role unknown',
  ]);
  const { bands } = tracksOf(events, { brokers, width: 900, touch: false });
  expect(bands.slice(1).map((band) => band.map(({ label }) => label))).toEqual([
    ['in ISR', 'no replica', 'unknown'],
    ['unknown', 'no replica', 'leader, epoch 0'],
  ]);
});
