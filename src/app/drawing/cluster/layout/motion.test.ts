import { range } from 'd3';
import { beforeAll, describe, expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import { sampled } from '#testing/sweep';
import type { FrameData } from '#worker/protocol/index';
import { otherRows } from './obstacles';
import { boxAt } from '../../../ui/layout/geometry';
import { centerOf, intersects } from '../../stage/layout/labels';
import { phoneStageHeight } from '../../stage/layout/layout';
import { DESKTOP, framesOf, momentAt } from '../../stage/layout/testing/pictures';
import { clusterPictureOf } from './testing/pictures';
import { clusterProblemsOf } from './testing/problems';

const LESSONS = [
  'topic-across-brokers',
  'one-crash-many-partitions',
  'restarting-a-cluster',
  'leader-imbalance',
  'disk-failure',
];

test.each(LESSONS)('in %s, nothing covers text or a record on a whole frame', async (id) => {
  const frames = await framesOf(id);
  const phone = {
    width: 390,
    height: phoneStageHeight(defined(frames[0]).view.brokers.length),
    phone: true,
  };
  const problems = sampled(frames.slice(1), 20).flatMap((frame) =>
    Object.entries({ laptop: DESKTOP, phone }).flatMap(([name, size]) => {
      const picture = clusterPictureOf({ before: null, frame, progress: 1 }, size);
      return clusterProblemsOf(picture).map(
        (problem) => `frame ${frame.index} (${name}): ${problem}`,
      );
    }),
  );
  expect(problems).toEqual([]);
});

test('a rejected request does not rest in the row of a broker that has nothing to do with it', async () => {
  const frames = [...(await framesOf('restarting-a-cluster')), ...(await framesOf('disk-failure'))];
  const misplaced = frames.flatMap((frame) => {
    const failed = frame.transition.flights.find(
      ({ state, message }) => state === 'failed' && message.to === 'client',
    );
    if (failed === undefined) return [];
    const { requests, rows } = clusterPictureOf({ before: null, frame, progress: 1 }, DESKTOP);
    const others = otherRows(failed.message, { rows });
    return requests
      .filter(({ key }) => key.startsWith(failed.key))
      .map((mark) => others.some((row) => intersects(row, boxAt(mark, mark))));
  });
  expect(new Set(misplaced)).toEqual(new Set([false]));
});

test('no heading changes while a healthy cluster takes writes @full', async () => {
  const [spread, piled] = [
    await framesOf('topic-across-brokers'),
    await framesOf('leader-imbalance'),
  ];
  const frames = [
    ...spread.filter(({ commandNumber }) => commandNumber <= 15),
    ...piled.filter(({ commandNumber }) => commandNumber === 12),
  ];
  const states = frames.flatMap(({ cluster }) =>
    defined(cluster).partitions.map(({ experience }) => experience),
  );
  expect([...new Set(states)]).toEqual(['healthy']);
});

describe('in a failover', () => {
  let frames: readonly FrameData[] = [];
  beforeAll(async () => {
    frames = await framesOf('one-crash-many-partitions');
  });
  const at = (progress: number) =>
    momentAt(frames, ({ cluster }) => cluster?.partitions[1]?.leader === 3, progress);

  test('the affected columns stand out before they change, and say what a client meets', () => {
    // The frame before asks a question, so nothing stands out there yet.
    const { phases, durationMs } = at(0).frame.transition;
    const { columns, cards } = clusterPictureOf(at(defined(phases[0]).durationMs / durationMs));
    expect(
      columns.map(
        ({ isSubject, heading }) => `${isSubject ? 'subject' : 'other'}: ${heading[1]?.text}`,
      ),
    ).toEqual([
      'subject: writes wait',
      'subject: leader down',
      'other: healthy',
      'subject: leader down',
      'other: healthy',
    ]);
    expect(cards.at(-1)?.description).toContain('Has not noticed');
  });

  test('no heading says that writes wait before the reader has predicted it', () => {
    const headingAfter = (commandNumber: number) => {
      const last = frames.findLast((frame) => frame.commandNumber <= commandNumber);
      return clusterPictureOf(momentAt(frames, (frame) => frame === last)).columns[0]?.heading[1]
        ?.text;
    };
    expect([2, 5, 6].map(headingAfter)).toEqual(['follower down', 'follower down', 'writes wait']);
  });

  test('the crown travels to the new leader while the ISR closes', () => {
    const pictures = range(41).map((index) => clusterPictureOf(at(index / 40)));
    const heights = pictures.map(({ crowns }) => Math.round(centerOf(defined(crowns[1])).y));
    expect(heights).toEqual(heights.toSorted((a, b) => a - b));
    expect(new Set(heights).size).toBeGreaterThan(10);
    const shapesOf = (column: number) =>
      new Set(pictures.map(({ enclosures }) => enclosures[column])).size;
    expect(shapesOf(1)).toBeGreaterThan(10);
    expect(shapesOf(2)).toBe(1);
  });

  test('each key leads to its partition, and the lesson’s columns are the wider ones', () => {
    const { cards, columns } = clusterPictureOf(at(1));
    const { tags = [], rows } = defined(cards[0]);
    expect(
      tags.map(({ text }, index) => `${text.text} ${rows[index]?.texts.at(-1)?.text}`),
    ).toEqual(['carol orders-2', 'alice orders-0', 'dave orders-1']);
    expect(columns[1]?.box.width).toBeGreaterThan(1.2 * defined(columns[4]).box.width);
  });
});

test('in a failover, the session never counts backwards, and writes wait until the producer has moved on', async () => {
  const frames = await framesOf('one-crash-many-partitions');
  const silences = range(40).flatMap((at) => {
    const { cards } = clusterPictureOf(momentAt(frames, ({ index }) => index === 31, at / 40));
    return cards.flatMap(({ rows }) => rows.flatMap(({ bar }) => bar ?? []));
  });
  expect(new Set(silences).size).toBeGreaterThan(2);
  expect(silences).toEqual(silences.toSorted((one, other) => one - other));
  const { index } = defined(
    frames.find(({ event }) => event.type === 'RecordAcknowledged' && event.value === 'c'),
  );
  const experiences = [index - 1, index].map(
    (at) => frames[at]?.cluster?.partitions[1]?.experience,
  );
  expect(experiences).toEqual(['writesWait', 'underReplicated']);
});

test('no column gives away the answer to a question', async () => {
  const frames = await framesOf('topic-across-brokers');
  const subjectsAt = (at: number) =>
    clusterPictureOf(momentAt(frames, ({ index }) => index === at)).columns.filter(
      ({ isSubject }) => isSubject,
    );
  for (const asked of [53, 97]) {
    expect(subjectsAt(asked)).toEqual([]);
    expect(subjectsAt(defined(frames[asked + 1]?.passage).to.index)).not.toEqual([]);
  }
});
