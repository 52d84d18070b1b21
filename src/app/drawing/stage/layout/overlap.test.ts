import { describe, expect, test } from 'vitest';
import { INTERNALS, type Internal } from '../../../../core/internals';
import { scenarios } from '../../../../content/catalogue';
import { roundRobinPlacement } from '../../../../models/kafka/zones/placement';
import type { FrameData } from '../../../../worker/protocol';
import { grow, type Box } from '../../../ui/layout/geometry';
import { overlapArea, SMALLEST_TYPE, textBox, type Label, type Text } from './labels';
import { phoneStageHeight, stageLayout } from './layout';
import { DESKTOP, framesOf, pictureOf, type Picture, type Size } from './testing/pictures';

const SIX_BROKERS = [1, 2, 3, 40, 500, 999];
const PRESENTATION = { width: 1280, height: 520, scale: 1.6 };

function sizesFor(
  brokers: number,
  own: readonly Internal[] = [],
): readonly (readonly [string, Size])[] {
  return [own, INTERNALS].flatMap((internals) => {
    const level = internals === own ? 'Basic' : 'Internals';
    const phone = { width: 390, height: phoneStageHeight(brokers, internals), phone: true };
    return Object.entries({
      desktop: DESKTOP,
      inspector: { width: 1000, height: internals === own ? 444 : 380 },
      presentation: PRESENTATION,
      phone,
    }).map(([name, size]) => [`${name}, ${level}`, { ...size, internals }] as const);
  });
}

interface Part {
  readonly name: string;
  readonly box: Box;
  /** The box that it must stay in, if that is not just the stage. */
  readonly inside?: Box;
}

function textParts(texts: readonly Text[], inside?: Box): readonly Part[] {
  return texts.map((text) => ({ name: text.text, box: textBox(text), ...(inside && { inside }) }));
}

function labelPart({ lines, box }: Label): Part {
  return { name: lines[0]?.text ?? '', box };
}

/** Everything that stands still. */
function restingParts(picture: Picture): readonly Part[] {
  return [
    ...textParts(picture.ruler),
    ...picture.cards.flatMap(({ heading, rows, box }) =>
      textParts([...heading, ...rows.flatMap(({ texts }) => texts)], box),
    ),
    ...picture.lanes.flatMap(({ head, details, cells, slot, box: inside }) => [
      ...textParts([...head, ...details], inside),
      ...cells.map(({ text, box }) => ({ name: `cell ${text}`, box, inside })),
      ...(slot === null ? [] : [{ name: 'slot', box: slot, inside }]),
    ]),
    ...picture.pins.map(({ follower, box }) => ({ name: `pin ${follower}`, box })),
    ...picture.watermarks.flatMap(({ flag }) => (flag === null ? [] : labelPart(flag))),
    ...picture.labels.map(labelPart),
  ];
}

function isInside(box: Box, outer: Box): boolean {
  return overlapArea(box, grow(outer, 1)) >= box.width * box.height - 0.01;
}

function problemsOf(picture: Picture): readonly string[] {
  const stage = { x: 0, y: 0, width: picture.layout.width, height: picture.layout.height };
  const resting = restingParts(picture);
  const rejections = picture.rejections.flatMap(({ labels }) => labels.map(labelPart));
  const flying = picture.flights.flatMap(({ label }) => (label === null ? [] : labelPart(label)));
  const overlaps = (parts: readonly Part[]): string[] =>
    parts.flatMap((one, index) => {
      const inner = grow(one.box, -1);
      return parts
        .filter((other, at) => at > index && overlapArea(inner, other.box) > 0)
        .map((other) => `${one.name} overlaps ${other.name}`);
    });
  return [
    ...[...resting, ...rejections, ...flying]
      .filter(({ box, inside = stage }) => !isInside(box, inside) || !isInside(box, stage))
      .map(({ name }) => `${name} is clipped`),
    ...overlaps(resting),
    ...overlaps(rejections),
  ];
}

/** The problems at the end of each step. */
function problemsIn(frames: readonly FrameData[], own?: readonly Internal[]): readonly string[] {
  return frames
    .filter(({ index, step }) => frames[index + 1]?.step !== step)
    .flatMap((frame) =>
      sizesFor(frame.view.brokers.length, own).flatMap(([name, size]) =>
        problemsOf(
          pictureOf({ before: frames[frame.index - 1] ?? null, frame, progress: 1 }, size),
        ).map((problem) => `frame ${frame.index} (${name}): ${problem}`),
      ),
    );
}

describe('nothing overlaps or is clipped', { timeout: 30_000 }, () => {
  test.each(scenarios)('at any step of $id', async ({ id, internals }) => {
    expect(problemsIn(await framesOf(id), internals)).toEqual([]);
  });

  test.each(['slow-follower', 'leader-crash', 'cut-off-leader'])(
    'with six brokers in %s',
    async (id) => {
      expect(problemsIn(await framesOf(id, { brokers: SIX_BROKERS }))).toEqual([]);
    },
  );

  test.each([3, 6])('with %i brokers in zones that have long names', async (count) => {
    const brokers = SIX_BROKERS.slice(0, count);
    const placement = roundRobinPlacement(brokers, ['eu-central-1a', 'eu-central-1b'], 'dedicated');
    const commands = (['partitionZone', 'failZone'] as const).flatMap((type) => [
      { type, zone: type === 'failZone' ? 'eu-central-1a' : 'eu-central-1b' },
      { type: 'advanceClock', ms: 12_000 } as const,
    ]);
    expect(problemsIn(await framesOf('zone-failure', { brokers, commands, placement }))).toEqual(
      [],
    );
  });

  test.each([[[7]], [[1, 2, 3]]])(
    'with a long log of long values on brokers %j',
    async (brokers) => {
      const values = Array.from({ length: 60 }, (_, index) => `a-rather-long-value-${index}`);
      const produce = { type: 'produce', acks: '1', values } as const;
      const commands = [produce, { type: 'advanceClock', ms: 100 } as const];
      const frames = await framesOf('slow-follower', {
        brokers,
        commands: [...commands, ...commands],
      });
      expect(problemsIn(frames)).toEqual([]);
    },
  );

  test('and the check notices when something does', async () => {
    const [frame] = await framesOf('slow-follower');
    if (frame === undefined) throw new Error('The scenario has no frames.');
    const picture = pictureOf({ before: null, frame, progress: 1 });
    const labels = picture.labels.map((label) => ({
      ...label,
      box: { ...label.box, x: -5, y: 0 },
    }));
    expect(problemsOf({ ...picture, labels })).toEqual(
      expect.arrayContaining([
        expect.stringContaining('clipped'),
        expect.stringContaining('overlaps'),
      ]),
    );
  });
});

test.each([1, 2, 3, 4, 5, 6])('type is large enough with %i brokers', (count) => {
  const brokers = SIX_BROKERS.slice(0, count);
  for (const [name, size] of sizesFor(count)) {
    const pixels = stageLayout({ ...size, brokers }).scale * SMALLEST_TYPE;
    expect(pixels, name).toBeGreaterThanOrEqual(name.startsWith('presentation') ? 20 : 13);
  }
});

test('a very small stage drops its cards to keep the lanes readable', () => {
  const layout = stageLayout({ width: 320, height: 180, brokers: [1, 2, 3] });
  expect(layout.hasCards).toBe(false);
  expect(layout.scale * SMALLEST_TYPE).toBeGreaterThan(11);
});
