/**
 * The rule card, which always has the same place.
 *
 *        10.2 s   >   10 s            The leader proposes
 *     broker 3's lag  lag limit   →   Remove broker 3 from the ISR
 *                                     replica.lag.time.max.ms
 */
import { chunk } from 'es-toolkit';
import { series } from '#base/i18n/words';
import { clamp, rightOf, type Box } from '../../layout/geometry';
import type { RuleCard } from '../content/content';
import { card, label } from '../marks/brokers';
import type { Mark } from '../marks/mark';
import {
  centred,
  chip,
  glyph,
  hexagon,
  inkOf,
  text,
  widthOf,
  type Shape,
  type Text,
} from '../marks/shapes';
import type { Artboard } from './artboards';
import { ORDER, targetOf } from './picture';
import { wrapped } from './wrap';

const QUIET = { fill: 'ink2', weight: 500 } as const;
/** The share of the width that the values have. */
const VALUES = 0.47;

export function ruleMarks(rule: RuleCard, box: Box, art: Artboard): readonly Mark[] {
  const { k } = art;
  const { terms, lines, sign, setting, who, verdict, tone } = rule;
  const own = { ...box, x: 0, y: 0 };
  const left = {
    ...own,
    x: 10 * k,
    width: (verdict === null ? 1 : VALUES) * box.width - 20 * k,
  };
  const at = (part: string) => ({ key: `rule ${part}`, x: box.x, y: box.y });
  const values = terms.map((term) => `${term.label} ${term.text}`);
  const description = series(
    [
      ...(sign === null ? values : [values.join(` ${sign} `)]),
      ...lines.map((line) => line.text),
      setting,
      who,
      verdict ?? '',
    ].filter(Boolean),
  );
  const target = targetOf({ selection: null, description }, own, {
    testId: 'rule',
    order: ORDER.controller,
  });
  return [
    card(art, { ...at('card'), target }, { box: own, tone }),
    label(
      art,
      at('values'),
      terms.length > 0
        ? termShapes(rule, left, art)
        : columnsOf(rule, left, art).flatMap((column) => lineShapes(column.rule, column.room, art)),
    ),
    label(
      art,
      at('verdict'),
      verdict === null ? [] : verdictShapes({ ...rule, verdict }, own, art),
    ),
  ];
}

function termShapes({ terms, sign, tone }: RuleCard, room: Box, { k, small }: Artboard): Shape[] {
  const pitch = Math.min(
    room.width / terms.length,
    (sign === null && terms.length > 1 ? 7 : 12) * small,
  );
  const hasChips = terms.length > 3 && pitch < 4.4 * small;
  const labels = terms.map(({ label: words }) =>
    hasChips ? [''] : wrapped(words, { room: pitch - 2, size: small, weight: 500 }),
  );
  const labelsHeight =
    Math.max(...labels.map(({ length }) => length)) * 1.15 * small + (hasChips ? 6 * k : 0);
  const large = Math.min(36 * k, room.height - labelsHeight - 12 * k);
  const y = (room.height - labelsHeight) / 2 - k;
  const valueRoom = pitch - (sign === null ? 2 : 38 * k);
  const size = Math.max(
    small,
    Math.min(large, ...terms.map((term) => valueRoom / widthOf(term.text, 1))),
  );
  const top = y + large / 2 + 5 * k;
  return terms.flatMap((term, place) => {
    const x = rightOf(room) - (terms.length - place - 0.5) * pitch;
    return [
      ...(term.isEpoch
        ? hexagon(Number(term.text), { x, y }, { radius: large * 0.6, small })
        : [centred(term.text, { x, y }, size, inkOf(term.tone, 'ink'), pitch)]),
      ...(hasChips && term.broker !== undefined
        ? chip(term.broker, { x, y: top + 0.7 * small }, { radius: 0.68 * small, small }, 'ink2')
        : []),
      ...(labels[place] ?? []).map((words, line) =>
        text(words, { x, y: top + (line + 0.45) * 1.15 * small }, small, {
          ...QUIET,
          anchor: 'middle',
          room: pitch,
        }),
      ),
      ...(place > 0 && sign !== null
        ? [centred(sign, { x: x - pitch / 2, y: y - 2 * k }, large * 0.9, inkOf(tone))]
        : []),
    ];
  });
}

/** A roomy card has the facts about more than three brokers in two columns. */
function columnsOf(rule: RuleCard, room: Box, { isRoomy }: Artboard) {
  const { lines } = rule;
  if (!isRoomy || lines.length <= 3 || lines.some(({ broker }) => broker === undefined))
    return [{ rule, room }];
  const width = room.width / 2;
  return chunk(lines, Math.ceil(lines.length / 2)).map((own, at) => ({
    rule: { ...rule, lines: own },
    room: { ...room, x: room.x + at * width, width },
  }));
}

function lineShapes(
  { lines, verdict }: RuleCard,
  room: Box,
  { k, small, body }: Artboard,
): Shape[] {
  const size =
    lines.length === 1 ? body + 2 * k : lines.length <= 3 && verdict === null ? body : small;
  const pitch = 1.36 * size;
  const indent = lines.some(({ broker }) => broker !== undefined) ? 1.8 * size : 0;
  const width = room.width - indent;
  const middle = room.x + room.width / 2;
  const isCentred = lines.length === 1 && indent === 0;
  const rows = lines.flatMap((line) =>
    wrapped(line.text, { room: width, size, weight: 600 }).map((words, at) => ({
      ...line,
      text: words,
      isFirst: at === 0,
    })),
  );
  // Lines that lead to a verdict stand next to its arrow.
  const widest = indent + Math.max(...rows.map((row) => widthOf(row.text, size, 600)));
  const x = Math.max(room.x + 6 * k, verdict === null ? 0 : rightOf(room) - widest - 14 * k);
  return rows.flatMap(({ text: words, tone, broker, isFirst }, at) => {
    const y = room.height / 2 + (at - (rows.length - 1) / 2) * pitch;
    return [
      ...(broker !== undefined && isFirst
        ? chip(broker, { x: x + 0.62 * size, y }, { radius: 0.62 * size, small })
        : []),
      text(words, { x: isCentred ? middle : x + indent, y }, size, {
        fill: inkOf(tone, 'ink'),
        room: width,
        anchor: isCentred ? 'middle' : 'start',
      }),
    ];
  });
}

function verdictShapes(
  { who, verdict, setting, tone }: RuleCard & { verdict: string },
  box: Box,
  { k, small }: Artboard,
): Shape[] {
  const x = VALUES * box.width + 32 * k;
  const room = box.width - x - 8 * k;
  const mono = /^[A-Z_]+$/.test(verdict);
  const linesAt = (size: number) => {
    const looks: (Pick<Text, 'size' | 'weight' | 'mono' | 'fill'> & { words: string })[] = [
      { ...QUIET, words: who, size: small },
      { words: verdict, size, weight: 700, mono, fill: inkOf(tone, 'ink') },
      ...(setting === '' ? [] : [{ ...QUIET, words: setting, size: small }]),
    ];
    const lines = looks.flatMap(({ words, ...look }) =>
      wrapped(words, { ...look, room }).map((line) => ({ line, look })),
    );
    return { lines, height: lines.reduce((sum, { look }) => sum + 1.2 * look.size, 0) };
  };
  const large = linesAt(clamp(box.width / (mono ? 36 : 32), { min: small + 1, max: 25 * k }));
  const { lines, height } = large.height <= box.height ? large : linesAt(small + 1);
  let y = (box.height - height) / 2;
  return [
    glyph('arrow', { x: x - 24 * k, y: box.height / 2 }, 24 * k, { stroke: inkOf(tone, 'ink3') }),
    ...lines.map(({ line, look }) => {
      y += 1.2 * look.size;
      return text(line, { x, y: y - 0.6 * look.size }, look.size, { ...look, room });
    }),
  ];
}
