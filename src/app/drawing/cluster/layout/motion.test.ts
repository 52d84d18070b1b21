// Lays out the way to every frame of the lessons in the cluster view, at ten positions, on a laptop and on a phone.
import { range } from 'd3';
import { beforeAll, describe, expect, test } from 'vitest';
import { defined } from '../../../../core/testing/defined';
import { sampled } from '../../../../testing/sweep';
import type { FrameData } from '../../../../worker/protocol';
import { centerOf, textBox } from '../../stage/layout/labels';
import { phoneStageHeight } from '../../stage/layout/layout';
import { DESKTOP, framesOf, momentAt, type Size } from '../../stage/layout/testing/pictures';
import { motionProblemsOf } from './testing/motion-problems';
import { clusterPictureOf } from './testing/pictures';

const LESSONS = [
  'topic-across-brokers',
  'one-crash-many-partitions',
  'restarting-a-cluster',
  'leader-imbalance',
  'disk-failure',
];
const POSITIONS = range(10).map((index) => (index + 0.5) / 10);

function stillsAround({ passage }: FrameData, frames: readonly FrameData[], size?: Size) {
  const { from, to } = defined(passage);
  const still = ({ index }: FrameData) =>
    clusterPictureOf(
      momentAt(frames, (frame) => frame.index === index),
      size,
    );
  return [still(from), still(to)] as const;
}

test.each(LESSONS)(
  'in %s, nothing moves over text or a record, and nothing appears only for the motion',
  async (id) => {
    const frames = await framesOf(id);
    const phone = {
      width: 390,
      height: phoneStageHeight(defined(frames[0]).view.brokers.length),
      phone: true,
    };
    const problems = sampled(frames.slice(1), 20).flatMap((frame) =>
      Object.entries({ laptop: DESKTOP, phone }).flatMap(([name, size]) => {
        const stills = stillsAround(frame, frames, size);
        return POSITIONS.flatMap((progress) =>
          motionProblemsOf(
            clusterPictureOf(
              momentAt(frames, (each) => each === frame, progress),
              size,
            ),
            stills,
          ),
        ).map((problem) => `on the way to frame ${frame.passage?.to.index} (${name}): ${problem}`);
      }),
    );
    expect([...new Set(problems)]).toEqual([]);
  },
);

test('no heading changes while a healthy cluster takes writes @full', async () => {
  const [spread, piled] = [
    await framesOf('topic-across-brokers'),
    await framesOf('leader-imbalance'),
  ];
  const frames = [
    ...spread.filter(({ step }) => step <= 15),
    ...piled.filter(({ step }) => step === 12),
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
    const { columns, cards } = clusterPictureOf(at(0));
    expect(columns.map(({ strength, heading }) => `${strength}: ${heading[1]?.text}`)).toEqual([
      'subject: writes wait',
      'subject: leader down',
      'receded: healthy',
      'subject: leader down',
      'receded: healthy',
    ]);
    expect(cards.at(-1)?.description).toContain('Has not noticed');
  });

  test('no heading says that writes wait before the reader has predicted it', () => {
    const headingAfter = (step: number) => {
      const last = frames.findLast((frame) => frame.step <= step);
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

  test('the check notices a covered text or record, and a mark that comes or goes', () => {
    const picture = clusterPictureOf(at(0.5));
    const stills = stillsAround(at(0.5).frame, frames);
    const problemsWith = (change: Partial<typeof picture>) =>
      motionProblemsOf({ ...picture, ...change }, stills);
    const { texts, cells } = defined(picture.columns[0]?.replicas[0]);
    expect(problemsWith({})).toEqual([]);
    expect(problemsWith({ crowns: texts.map(textBox) })).toEqual(['a crown crosses Leader']);
    expect(problemsWith({ crowns: cells.map(({ box }) => box) })).toEqual([
      'a crown crosses record b',
    ]);
    expect(problemsWith({ cards: [{ ...defined(picture.cards[0]), name: 'consumer' }] })).toEqual(
      expect.arrayContaining(['consumer card is in neither still', 'controller card has vanished']),
    );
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
  const strengthsAt = (at: number) =>
    clusterPictureOf(momentAt(frames, ({ index }) => index === at)).columns.map(
      ({ strength }) => strength,
    );
  for (const asked of [53, 97]) {
    const { from, to } = defined(frames[asked]?.passage);
    expect(strengthsAt(asked)).toEqual(strengthsAt(from.index));
    expect(strengthsAt(asked)).not.toEqual(strengthsAt(to.index));
  }
});
