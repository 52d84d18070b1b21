import { describe, expect, it } from 'vitest';
import { loadLanguage } from '#base/i18n/load';
import { choose, ENGLISH } from '#base/i18n/texts';
import { rightOf, bottomOf, type Box } from '#drawing/layout/geometry';
import { legsOf } from './arrows';
import { headMarks } from './heads';
import { alongOf, lineOf } from './layout';
import { sceneOf, type Scene } from './scene';
import { pagesOf, played, SIZES } from './testing/pages';
import { crosses, labelBox, type Stroke, type Label } from './labels';

const SCENARIOS = [
  'slow-follower',
  'leader-crash',
  'stale-fetch-response',
  'truncation-to-high-watermark',
];

function overlap(one: Box, other: Box): boolean {
  return (
    one.x < rightOf(other) &&
    other.x < rightOf(one) &&
    one.y < bottomOf(other) &&
    other.y < bottomOf(one)
  );
}

function wordsOf({ words, axis }: Scene): readonly Label[] {
  return [...words, ...axis.times, ...axis.lengths];
}

describe.each(SCENARIOS)('%s', (scenarioId) => {
  it.each(SIZES)('writes nothing over anything else, at $name', async (size) => {
    const run = await played(scenarioId);
    for (const { data, layout } of await pagesOf(run, size)) {
      const scene = sceneOf(data, layout);
      const words = wordsOf(scene);
      expect(words.length).toBeGreaterThan(0);
      const marks = [
        ...scene.chips.map(({ box }) => box),
        ...scene.records.map(({ box }) => box),
        ...scene.flags.flatMap(({ box }) => (box === null ? [] : [box])),
        ...scene.divergences.map(({ box }) => box),
      ];
      const flaws = words.flatMap((word, index) => {
        const box = labelBox(word);
        const other = words.slice(index + 1).find((next) => overlap(box, labelBox(next)));
        const isInside =
          box.x >= 0 && rightOf(box) <= layout.width && bottomOf(box) <= layout.height;
        return [
          ...(other === undefined ? [] : [`covers “${other.text}”`]),
          ...(marks.some((mark) => overlap(box, mark)) ? ['covers a mark'] : []),
          ...(isInside ? [] : ['is outside the picture']),
          ...(word.size >= 11 ? [] : ['is too small']),
        ].map((flaw) => `“${word.text}” ${flaw}`);
      });
      expect(flaws, `the page from ${data.from}`).toEqual([]);
    }
  });

  it.each(SIZES)('draws messages from line to line at their times, at $name', async (size) => {
    const run = await played(scenarioId);
    let seen = 0;
    for (const { data, layout } of await pagesOf(run, size)) {
      for (const { journey, way, wait, cross } of sceneOf(data, layout).arrows) {
        const [from, to] = way;
        const k = layout.scale;
        const turn = ({ x, y }: { x: number; y: number }) =>
          layout.turned ? { along: y, across: x } : { along: x, across: y };
        const start = turn(from);
        const sender = lineOf(layout, journey.from)?.across ?? NaN;
        expect(start.along).toBeCloseTo(alongOf(layout, journey.sent.at), 6);
        expect(Math.abs(start.across - sender)).toBeLessThanOrEqual(8 * k);
        if (wait !== null || cross !== null || journey.end === null) continue;
        const end = turn(to);
        const receiver = lineOf(layout, journey.to)?.across ?? NaN;
        expect(end.along).toBeCloseTo(alongOf(layout, journey.end.at), 6);
        expect(Math.abs(end.across - receiver)).toBeLessThanOrEqual(11 * k + 1e-9);
        // Time goes one way.
        expect(journey.end.at).toBeGreaterThanOrEqual(journey.sent.at);
        seen += 1;
      }
    }
    expect(seen).toBeGreaterThan(5);
  });

  it('keeps nearly all words clear of arrows, flags and the outline of the ISR', async () => {
    const pages = await pagesOf(await played(scenarioId), SIZES[0]);
    const crossed = pages.flatMap(({ data, layout }) => {
      const { words, arrows, flags, outline } = sceneOf(data, layout);
      const strokes = [
        ...arrows.flatMap(legsOf),
        ...flags.map(({ stem }) => stem),
        ...outline.areas.flatMap((area) =>
          [area.y, bottomOf(area)].map((y): Stroke => [
            { x: area.x, y },
            { x: rightOf(area), y },
          ]),
        ),
      ];
      return words.map((word) => strokes.some((stroke) => crosses(stroke, labelBox(word))));
    });
    expect(crossed.filter(Boolean).length / crossed.length).toBeLessThan(0.05);
  });

  it('is blank after the frame of a question', async () => {
    const run = await played(scenarioId);
    const [size] = SIZES;
    const [page] = await pagesOf(run, size);
    if (page === undefined) throw new Error('no page');
    const { data, layout } = page;
    const index = data.from + Math.floor((data.to - data.from) / 2);
    const scene = sceneOf(data, layout, index);
    const edge = alongOf(layout, index) + 1e-6;
    for (const { frame } of [...scene.flags, ...scene.chips, ...scene.records]) {
      expect(frame).toBeLessThanOrEqual(index);
    }
    for (const { box } of scene.lines.bands) expect(rightOf(box)).toBeLessThanOrEqual(edge);
    for (const area of scene.outline.areas) expect(rightOf(area)).toBeLessThanOrEqual(edge);
    for (const { journey } of scene.arrows) {
      expect(journey.sent.frame).toBeLessThanOrEqual(index);
      if (journey.end !== null) expect(journey.end.frame).toBeLessThanOrEqual(index);
    }
    for (const { settledFrame } of scene.promises) {
      if (settledFrame !== null) expect(settledFrame).toBeLessThanOrEqual(index);
    }
    // The whole page says more.
    expect(sceneOf(data, layout).words.length).toBeGreaterThan(scene.words.length);
  });
});

it.each([
  { language: ENGLISH, word: 'response' },
  { language: await loadLanguage('zh'), word: '响应' },
])('names a response to a client once: $word', async ({ language, word }) => {
  const run = await played('acks-0');
  const pages = await pagesOf(run, SIZES[2]);
  choose(language);
  const texts = pages.flatMap(({ data, layout }) => wordsOf(sceneOf(data, layout)));
  choose(ENGLISH);
  const said = new Set(texts.map(({ text }) => text));
  expect(said).toContain(word);
  expect(said).not.toContain(`${word} ${word}`);
});

it('names the answers of a resumed leader to its followers once', async () => {
  const pages = await pagesOf(await played('frozen-leader'), SIZES[1]);
  const counts = pages.map(({ data, layout }) => {
    const keys = data.journeys
      .filter(({ kind, from, sent }) => kind === 'FetchReply' && from === 1 && sent.ms === 111_000)
      .map(({ id }) => `message ${id}`);
    return sceneOf(data, layout).words.filter(({ key }) => keys.includes(key)).length;
  });
  expect(Math.max(...counts)).toBe(1);
});

it('shows a broker without a replica as running, and not as a follower', async () => {
  // Broker 1 has no replica of orders-1.
  const pages = await pagesOf(await played('one-crash-many-partitions'), SIZES[0]);
  for (const { data, layout } of pages) {
    const looks = sceneOf(data, layout).lines.bands.filter(({ node }) => node === 1);
    expect(looks.map(({ state }) => state)).toEqual([{ look: 'runs', epoch: null }]);
    const heads = headMarks(data, layout, data.rows[0] ?? null);
    expect(heads.find(({ node }) => node === 1)?.label).toBe('broker 1: no replica');
  }
});
