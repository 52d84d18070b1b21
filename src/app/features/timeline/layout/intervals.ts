import { timeline as t } from '../messages/timeline';
import type { Overview } from '../../../../worker/protocol';
import { CROWN, freeParts, type BandRow, type Box } from './bands';
import { durationText } from './folds';
import type { FrameScale } from './scale';
import { textWidth } from './text-width';

/** A stretch in which a broker is paused, or believes that it leads. */
export interface Interval {
  readonly kind: 'pause' | 'belief';
  readonly box: Box;
  /** The parts of it in which the broker is in the ISR. */
  readonly members: readonly Pick<Box, 'x' | 'width'>[];
  /** Middle of a hollow crown; null in a pause and without room. */
  readonly crownX: number | null;
  /** Its name as far as it fits beside the chips of epochs; `x` is the middle. */
  readonly words: { readonly x: number; readonly width: number; readonly text: string } | null;
  readonly label: string;
}

const PAD = 4;

/** The spells of all rows. A pause that reaches `until`, where the known part ends, does not tell its length. */
export function intervalsOf(
  { pauses, beliefs }: Overview,
  rows: readonly BandRow[],
  scale: FrameScale,
  until: number,
): readonly Interval[] {
  const all = [
    ...pauses.map((band) => {
      const length = band.ms === null || band.to >= until ? [] : [durationText(band.ms)];
      return { ...band, kind: 'pause' as const, texts: [...length.map(t().pausedFor), t().paused] };
    }),
    ...beliefs.map((band) => ({
      ...band,
      kind: 'belief' as const,
      texts: [t().believesItLeads, t().believes],
    })),
  ];
  return all.flatMap(({ broker, from, to, kind, texts }) => {
    const row = rows.find((each) => each.broker === broker);
    if (row === undefined) return [];
    const x = scale.start(from) + 0.5;
    const box = { ...row.whole, x, width: Math.max(1, scale.start(to) - 0.5 - x) };
    const crown = kind === 'belief' && box.width >= CROWN ? CROWN : 0;
    return {
      kind,
      box,
      members: membersIn(box, row),
      crownX: crown === 0 ? null : x + Math.min(10, box.width / 2),
      words: wordsIn({ ...box, x: x + crown, width: box.width - crown }, row, texts),
      label: t().fromFrame(broker, texts[0] ?? '', from),
    };
  });
}

function membersIn(box: Box, { members }: BandRow): Interval['members'] {
  return members.flatMap((member) => {
    const x = Math.max(box.x, member.x);
    const width = Math.min(box.x + box.width, member.x + member.width) - x;
    return width > 0 ? [{ x, width }] : [];
  });
}

/** The first text that fits between chips; it leaves in sight where the broker drops out of the ISR. */
function wordsIn(
  box: Box,
  { leads, members }: BandRow,
  texts: readonly string[],
): Interval['words'] {
  const taken = [
    ...leads.map(({ x, chip }) => ({ x, width: chip.width })),
    ...members.map(({ x, width }) => ({ x: x + width, width: 0 })),
  ].sort((one, other) => one.x - other.x);
  for (const text of texts) {
    const width = textWidth(text, { size: 11 });
    const part = freeParts(box, taken, width + 2 * PAD).at(-1);
    if (part !== undefined) return { x: (part.from + part.to) / 2, width, text };
  }
  return null;
}
