// Renders every step of the course with and without its subject. Colour and fill show state, and nothing else.
import { render } from 'svelte/server';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import type { FrameData } from '#worker/protocol/index';
import { DESKTOP, framesOf, momentAt } from './layout/testing/pictures';
import Stage from './Stage.svelte';

const STATE =
  /^(broker-\d+|record|replica-\w+er|replica-outOfSync|replica-offline|crown|isr-enclosure)$/;
const PAINT = / (?:class|fill|stroke|[\w-]*opacity|stroke-width|stroke-dasharray)="[^"]*"/g;

/** For each record, broker, crown and ISR, how its shapes and the groups around them are painted. */
function paintsIn(frame: FrameData, isOverview = false): readonly string[] {
  const moment = { before: null, frame, progress: 1 };
  const { body } = render(Stage, {
    props: { moment, width: DESKTOP.width, height: DESKTOP.height, isOverview },
  });
  const open: { id: string; paint: string }[] = [];
  return Array.from(body.matchAll(/<(\/?)(g|rect|path|circle)\b([^>]*)>/g)).flatMap(
    ([, closes, tag, attributes = '']) => {
      if (closes) {
        open.pop();
        return [];
      }
      open.push({
        id: /data-testid="([^"]*)"/.exec(attributes)?.[1] ?? '',
        paint: attributes.match(PAINT)?.join('') ?? '',
      });
      const owner = open.findLast(({ id }) => STATE.test(id));
      return owner === undefined
        ? []
        : `${owner.id} ${tag}${open.map(({ paint }) => paint).join('')}`;
    },
  );
}

test.each(scenarios.filter(({ chapter }) => chapter === 'The course'))(
  'in $id, the subject changes no colour, and grey means down',
  async ({ id }) => {
    const steps = (await framesOf(id)).filter(
      ({ index, passage, subject }) =>
        index === 0 || subject.isNamed || passage?.to.index === index,
    );
    for (const frame of steps) {
      const paints = paintsIn(frame);
      const subject = { ...frame.subject, highlights: [], brokers: [], isNamed: false };
      expect(
        paintsIn({ ...frame, subject, staging: { ...frame.staging, named: [] } }, true),
        `frame ${frame.index}`,
      ).toEqual(paints);
      for (const { brokerId, state } of frame.view.brokers) {
        const fill = paints.find((paint) => paint.startsWith(`broker-${brokerId} rect`));
        expect(fill?.includes('--down')).toBe(state === 'crashed' || state === 'stopped');
      }
    }
  },
);

test('the ISR’s edge lies over the rows, so that a crashed broker cannot hide it', async () => {
  const moment = momentAt(
    await framesOf('leader-failover'),
    ({ view }) => view.partition.leader === 2,
    0.9,
  );
  const { body } = render(Stage, {
    props: { moment, width: DESKTOP.width, height: DESKTOP.height },
  });
  expect(body.match(/(?<=data-testid=")(broker-\d|isr-enclosure)/g)).toEqual([
    'broker-1',
    'broker-2',
    'broker-3',
    'isr-enclosure',
  ]);
});
