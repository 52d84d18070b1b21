import { pairs, range } from 'd3';
import { expect, test } from 'vitest';
import { COURSE_PARTS } from '#content/course/order';
import { scenarios } from '#content/catalogue';
import { defined } from '#core/testing/defined';
import type { FrameData } from '#worker/protocol/index';
import { describeFault, faultsOf } from './faults';
import { centerOf } from './labels';
import { DESKTOP, framesOf, momentAt, pictureOf, picturesIn, type Size } from './testing/pictures';

const LAPTOP = { width: 1280, height: 443 };
const course = scenarios.filter(({ chapter }) => chapter === 'The course').map(({ id }) => id);
const partOne = course.slice(0, COURSE_PARTS[0].lessons.length);
const lessons = [...partOne, 'reading-from-a-follower', 'moving-a-replica'];

const stillOf = (frame: FrameData, size: Size) =>
  pictureOf({ before: null, frame, progress: 1 }, size);
const stopsOf = (frames: readonly FrameData[]) =>
  frames.filter(({ index, passage }) => index === (passage?.to.index ?? 0));

test.each(lessons)(
  'the steps of %s share one layout, have no empty card and show every fault',
  async (id) => {
    const stops = stopsOf(await framesOf(id));
    const heights = new Map<string, number>();
    const places = stops.map((frame) => {
      const { cards, lanes, columns, links } = stillOf(frame, LAPTOP);
      expect(cards.filter(({ rows }) => rows.length === 0)).toEqual([]);
      const endsOf = (all: readonly { from: unknown; to: unknown }[]) =>
        new Set(all.map(({ from, to }) => [from, to].map(String).sort().join()));
      const faults = links.filter(({ state }) => state !== 'heartbeat' && state !== 'open');
      const signed = faults.map(({ description }) => description).join(' ');
      expect(
        faultsOf(frame.view)
          .map(describeFault)
          .filter((words) => !signed.includes(words)),
        `frame ${frame.index}`,
      ).toEqual([]);
      expect([...endsOf(frame.view.links)]).toEqual(expect.arrayContaining([...endsOf(faults)]));
      // Rows make room for bars and fetches, and move away from the ISR.
      const roles = lanes.map(({ role, inIsr, box }) => `${role} ${inIsr} ${box.height}`).join();
      // With zones, the consumer stays beside the last row.
      const inZone = cards.filter(({ name }) => name === 'consumer' && frame.view.zones?.length);
      for (const [name, y] of [
        ...inZone.map(({ name, box }) => [name, box.y] as const),
        ...faults.map((link) => [link.key + link.state, link.y] as const),
        ...lanes.map(({ brokerId, head }) => [brokerId, defined(head.texts[0]).y] as const),
      ]) {
        const key = `${name} with ${roles}`;
        expect(y, key).toBeCloseTo(heights.get(key) ?? y);
        heights.set(key, y);
      }
      return [
        columns.x,
        columns.pitch,
        ...cards.flatMap((card) => [card.box.x, inZone.includes(card) ? null : card.box.y]),
        ...lanes.map(({ head }) => defined(head.texts[0]).x),
      ].join();
    });
    expect(new Set(places).size).toBe(1);
  },
);

test('the records of the first ten lessons are large, even on a small laptop', async () => {
  for (const id of partOne) {
    const { columns } = stillOf(defined((await framesOf(id))[0]), LAPTOP);
    expect(columns.cellWidth, id).toBeGreaterThanOrEqual(50);
  }
});

test('the crown travels from the old leader to the new one', async () => {
  const frames = await framesOf('leader-failover');
  const heights = Array.from({ length: 101 }, (_, at) => {
    const moment = momentAt(frames, ({ view }) => view.partition.leader === 2, at / 100);
    return defined(pictureOf(moment).crown).y;
  });
  const { before, frame } = momentAt(frames, ({ view }) => view.partition.leader === 2);
  const first = defined(stillOf(defined(before), DESKTOP).lanes[0]?.head.badge);
  const second = defined(stillOf(frame, DESKTOP).lanes[1]?.head.badge);
  expect(defined(heights.at(-1)) - defined(heights[0])).toBeCloseTo(second.y - first.y);
  expect(heights).toEqual(heights.toSorted((one, other) => one - other));
  expect(new Set(heights).size).toBeGreaterThan(5);
});

test('the ISR’s label moves with its outline', async () => {
  const frames = await framesOf('leader-failover');
  const heights = range(101).map((at) => {
    const { labels } = pictureOf(
      momentAt(frames, ({ view }) => view.partition.leader === 2, at / 100),
    );
    return centerOf(defined(labels.find(({ key }) => key === 'isr')).box).y;
  });
  expect(defined(heights.at(-1)) - defined(heights[0])).toBeGreaterThan(100);
  expect(Math.max(...pairs(heights, (one, next) => Math.abs(next - one)))).toBeLessThan(20);
});

test('a replica that a reassignment has removed says where its records went', async () => {
  const frames = await framesOf('moving-a-replica');
  const { labels } = pictureOf(
    momentAt(frames, ({ event }) => event.type === 'ReplicaDeleted', 0.99),
  );
  expect(labels.map(({ key }) => key)).toContain('replica-deleted 3');
});

test('a produced record enters the slot only if it is appended', async () => {
  const frames = await framesOf('retries-and-idempotence');
  const entersOnTheWayTo = (at: number) => {
    const moment = momentAt(frames, ({ index }) => index === at);
    const phase = moment.frame.transition.phases.findIndex(({ kind }) => kind === 'travel');
    const { requests, lanes } = picturesIn({ ...moment, phase })(1);
    const { x, y } = defined(requests.find(({ batch }) => batch !== null));
    const slot = defined(lanes[0]?.slot);
    return Math.hypot(x - centerOf(slot).x, y - centerOf(slot).y) < slot.width / 2;
  };
  // The first is a retry that the leader recognizes.
  expect([51, 55].map(entersOnTheWayTo)).toEqual([false, true]);
});
