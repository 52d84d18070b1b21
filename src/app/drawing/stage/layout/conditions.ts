/**
 * MiniKafka's three ISR conditions, as lamps in each follower's row. The lamps always show the current numbers, although only an
 * ISR refresh acts on them. A refresh lights the lamps one after the other.
 *
 *     ✗ Close enough               lag 2 > 1          ✗ Close   ✓ Recent     ✓ Committed
 *     ✓ Recent enough             0 s ≤ 10 s    or    2 > 1     0 ≤ 10 s     0 ≥ 0
 *     ✓ Has committed records   LEO 0 ≥ HW 0
 */
import type { SimulationEvent } from '#core/event';
import { ISR_CONDITIONS, isrConditionsOf } from '#core/isr-conditions';
import type { Comparison } from '#core/why';
import { isRefresh } from '#engine/playback/implied-transition';
import { quoted, series } from '#i18n/words';
import type { FrameData } from '#worker/protocol/index';
import type { Box, Point } from '../../../ui/layout/geometry';
import t from '#texts/conditions';
import type { Keyframe } from './keyframe';
import { fitted, LINE_HEIGHT, widthOf, type Line, type Text } from './labels';
import type { StageLayout } from './regions';
import { note, type Note } from './note';
import { detailsBox } from './rows';
import type { Tweened } from './tween';

type Name = (typeof ISR_CONDITIONS)[number];

export interface Condition extends Point, Tweened {
  readonly key: string;
  readonly state: 'met' | 'unmet' | 'open';
  /** How much of the condition's width is highlighted, from 0 to 1. The highlight grows while an ISR refresh evaluates it. */
  readonly lit: number;
  readonly box: Box;
  readonly texts: readonly Text[];
  readonly description: string;
}

const LAMP_WIDTH = 21;
/** The least width in which the conditions are shown at all, and the least in which they have their full names. */
const WIDTH = { least: 200, whole: 296 };
/** The edges of the three conditions' columns, as shares of the available width. */
const COLUMNS = [0, 0.29, 0.64, 1];

export function conditionsOf(
  { frame, evaluated }: Keyframe,
  layout: StageLayout,
): readonly Condition[] {
  if (!layout.hasConditions || !frame.view.open) return [];
  const known = evaluated ?? (frame.isIsrAsked === true ? 0 : Infinity);
  const isRefreshing = evaluated !== undefined || isRefresh(frame.event);
  return layout.lanes.flatMap((lane) => {
    const { brokerId } = lane;
    const room = detailsBox(lane, true);
    const compared = isrConditionsOf(frame.view, brokerId);
    if (compared === null || room.width < WIDTH.least || room.height < 2 * LINE_HEIGHT) return [];
    return ISR_CONDITIONS.map((name, index): Condition => {
      const state = index >= known ? 'open' : compared[name].holds ? 'met' : 'unmet';
      const numbers = numbersOf(name, compared[name], state);
      const look = { tone: state === 'unmet' ? 'bad' : 'ink', bold: state === 'unmet' } as const;
      const place = room.height >= 3 * LINE_HEIGHT ? inLine : inColumn;
      return {
        key: `${brokerId} ${name}`,
        state,
        lit: Number(isRefreshing && state !== 'open'),
        ...place(room, index, { name, numbers, look }),
        description: t().described(brokerId, t()[name], series([t()[state], numbers.named])),
      };
    });
  });
}

function numbersOf(name: Name, { left, right, operator }: Comparison, state: Condition['state']) {
  const signs = operator === '<=' ? ['≤', '>'] : ['≥', '<'];
  const between = (one: string | number, other: string | number): string =>
    [one, signs[Number(state === 'unmet')], other].join(' ') + (state === 'open' ? '?' : '');
  if (name === 'recent') {
    // One millisecond can decide the condition, so these times keep three decimals.
    const [age, limit] = [
      Math.round(Number(left.value)) / 1_000,
      `${Number(right.value) / 1_000} s`,
    ];
    return { named: between(`${age} s`, limit), bare: between(age, limit) };
  }
  // A former leader can be ahead of its successor. That negative lag is shown as 0.
  const value = Math.max(0, Number(left.value));
  return {
    named:
      name === 'close'
        ? between(t().lag(value), right.value)
        : between(`LEO ${left.value}`, `HW ${right.value}`),
    bare: between(value, right.value),
  };
}

interface Words {
  readonly name: Name;
  readonly numbers: ReturnType<typeof numbersOf>;
  readonly look: Omit<Line, 'text'>;
}
type Placed = Pick<Condition, 'x' | 'y' | 'box' | 'texts'>;

function numbersIn(width: number, { numbers, look }: Words): Line {
  const named = { ...look, text: numbers.named };
  return widthOf(named) <= width - 6 ? named : fitted({ ...look, text: numbers.bare }, width);
}

function inLine(room: Box, index: number, words: Words): Placed {
  const height = Math.min(23, room.height / 3);
  const y = room.y + room.height / 2 + (index - 1) * height;
  const text = t()[room.width >= WIDTH.whole ? words.name : (`${words.name}Short` as const)];
  const name: Text = { text, tone: 'ink2', x: room.x + LAMP_WIDTH, y };
  const numbers = numbersIn(room.width - LAMP_WIDTH - widthOf(name) - 12, words);
  return {
    x: room.x + 8,
    y,
    box: { ...room, y: y - height / 2, height },
    texts: [name, { ...numbers, anchor: 'end', x: room.x + room.width - 6, y }],
  };
}

function inColumn(room: Box, index: number, words: Words): Placed {
  const [x = 0, end = 0] = COLUMNS.slice(index).map((share) => room.x + share * room.width);
  const width = end - x - 3;
  const y = room.y + (room.height - LINE_HEIGHT) / 2;
  const name = fitted<Line>({ text: t()[`${words.name}Short`], tone: 'ink2' }, width - LAMP_WIDTH);
  return {
    x: x + 8,
    y,
    box: { ...room, x, width },
    texts: [
      { ...name, x: x + LAMP_WIDTH, y },
      { ...numbersIn(width, words), x, y: y + LINE_HEIGHT },
    ],
  };
}

/** Lines for the leader's row that name, for each waiting write, the ISR that MiniKafka captured when the write arrived. */
export function capturedLines({ view, produceRequests }: FrameData): readonly Line[] {
  return view.waiters.flatMap(({ request, captured }): Line[] => {
    const values = produceRequests.promises.find((each) => each.request === request)?.values;
    if (captured === null || values === undefined) return [];
    return [
      {
        text: t().captured(quoted(values.slice(0, 1)), series(captured)),
        tone: 'warn',
        bold: true,
      },
    ];
  });
}

/** Notes for followers that meet all three conditions, but stay outside the ISR until the next refresh. */
export function refreshNotes({ view, isIsrAsked }: FrameData): readonly Note[] {
  if (!view.open || isIsrAsked === true) return [];
  const kind = {
    testId: 'awaits-refresh',
    highlight: 'isr',
    tone: 'ink2',
    lasts: 'always',
  } as const;
  return view.brokers.flatMap(({ brokerId }) => {
    const compared = view.partition.isr.includes(brokerId) ? null : isrConditionsOf(view, brokerId);
    return compared !== null && Object.values(compared).every(({ holds }) => holds)
      ? note(brokerId, kind, t().awaitsRefresh)
      : [];
  });
}

/**
 * Texts that say why MiniKafka removed a follower from the ISR. They come from the event, because the removal can move the high
 * watermark and so change the current conditions.
 */
export function removalWordings(
  event: SimulationEvent,
  { brokers, partition }: FrameData['view'],
  removed: number,
): readonly string[] {
  if (event.type === 'IsrChanged' && event.cause === 'promotion') return [t().promoted];
  if (!isRefresh(event)) return [];
  const place = brokers
    .filter(({ brokerId }) => brokerId !== partition.leader)
    .findIndex(({ brokerId }) => brokerId === removed);
  const failed = ISR_CONDITIONS.find(
    (_, at) => event.why.compared[place * ISR_CONDITIONS.length + at]?.holds === false,
  );
  return failed === undefined ? [] : [t()[`${failed}Failed`]];
}
