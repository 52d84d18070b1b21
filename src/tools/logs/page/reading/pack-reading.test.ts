import { expect, test } from 'vitest';
import { surveyOf } from '../../cluster/survey';
import { rankPartitions } from '../../explain/overview';
import { partitionName } from '../../explain/partition';
import { Reading } from '../../reading';
import { IncidentText } from '../../testing/incident-text';
import { packList, unpackList } from './deltas';
import { packReading } from './pack-reading';
import { unpackSurvey } from './packed-survey';
import { packedStore } from './partition-store';

function readingOf(partitions: number, isDescribed: boolean): Reading {
  const incident = new IncidentText({ brokers: 6, partitions })
    .begin(0)
    .lag(30, 2)
    .fence(60, 1)
    .start(90, 1)
    .rejoin([95, 99], 1);
  const reading = new Reading();
  reading.addText('日志.log', incident.log.replaceAll('kafka.Logger', 'naïve 日志'));
  if (isDescribed) reading.addText('describe.txt', incident.describe(200));
  return reading;
}

test('the store gives back every partition, the most eventful first', async () => {
  const reading = readingOf(700, true);
  const { partitions } = structuredClone(await packReading(reading));
  const store = packedStore(partitions);
  const ranked = rankPartitions(reading.evidence()).map(({ partition }) => partition);
  expect(partitions.batches.length).toBeGreaterThan(1);
  expect(store.ids.map(partitionName)).toEqual(ranked.map(partitionName));
  expect(JSON.stringify(store.at([...ranked.keys()]))).toBe(JSON.stringify(ranked));
  expect(store.at([699, 700, 3, 3])).toEqual([ranked[699], ranked[3], ranked[3]]);
  expect(ranked[0]?.states[0]?.lines[0]?.text).toContain('naïve 日志');
});

test.each([true, false])('the survey is unchanged (described: %s)', async (isDescribed) => {
  const reading = readingOf(60, isDescribed);
  const survey = surveyOf(reading.wholePartitions(), reading.cluster());
  const unpacked = unpackSurvey(structuredClone((await packReading(reading)).survey));
  expect(survey).toMatchObject(unpacked);
  expect(unpacked.layout.partitions).toEqual(survey.layout.partitions);
  expect(Object.keys(unpacked.layout).sort()).toEqual(Object.keys(survey.layout).sort());
});

test('a packed list keeps nested shapes, missing values and lists of numbers', () => {
  const items = [
    { next: { next: null, value: [-1, 0] }, value: [] },
    { next: { next: { next: null, value: [] }, value: undefined }, value: [] },
    { value: 1, next: null },
    { next: null, value: [[-2], {}, {}] },
  ];
  expect(unpackList(packList(items))).toStrictEqual(items);
});

test('neighbours that share an object still share it after unpacking', () => {
  const setting = { value: 2 };
  const items = unpackList(packList(Array.from({ length: 4500 }, (_, id) => ({ id, setting }))));
  expect(items.map(({ id }) => id)).toEqual([...Array(4500).keys()]);
  expect(new Set(items.map((item) => item.setting)).size).toBe(1);
});
