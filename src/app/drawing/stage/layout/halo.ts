/** While playback rests, the subject gets one halo, around the first mark that belongs to one of its highlights. */
import type { Box } from '../../../ui/layout/geometry';
import { highlightOfMessage, type Highlight } from '#core/subject';
import type { Placed } from './checks';
import type { Backdrop } from './backdrop';
import type { Tone } from './labels';
import { toneOf } from './message-words';
import type { Outline, Picture } from './picture';

/** For each highlight, the marks that can get the halo, in order of preference: names of cards and test ids of labels. */
const MARKS: Partial<Record<Highlight, readonly string[]>> = {
  produce: ['duplicate', 'producer'],
  producer: ['producer'],
  read: ['consumer'],
  consumer: ['consumer'],
  controller: ['controller'],
  metadata: ['controller'],
  heartbeats: ['session', 'session-expired'],
  leaderEpoch: ['election', 'stepped-down'],
  alterPartition: ['unsent-proposal'],
  isr: ['isr-change', 'isr-label'],
  minIsr: ['min-isr'],
  highWatermark: ['flag'],
  lag: ['lag'],
  network: ['link-label'],
  truncation: ['truncation', 'divergence', 'lost-records'],
  throttle: ['outpaced', 'throttle'],
};

export function halosOf(
  marks: Pick<Picture, 'comparisons' | 'labels' | 'watermarks'> & { requests: readonly Placed[] },
  { emphasis, cards }: Backdrop,
): readonly Outline[] {
  const { isFocused, selected, highlights, brokers } = emphasis;
  if (!isFocused || selected !== null) return [];
  // A deposed leader also has a high watermark flag, so the flags of the subject's brokers come first.
  const flags = marks.watermarks
    .toSorted(
      (one, other) =>
        Number(brokers.includes(other.brokerId)) - Number(brokers.includes(one.brokerId)),
    )
    .flatMap(({ flag }) => flag ?? []);
  const labels = [...marks.labels, ...flags];
  const boxesOf = (highlight: Highlight): { box: Box; tone?: Tone }[] => [
    ...marks.requests
      .filter(({ mark }) => mark.counted === 0)
      .toSorted((one, other) => other.box.x - one.box.x)
      .flatMap(({ flight, box }) => {
        const { key, message } = flight;
        const isOwn = [message.from, message.to].every(
          (end) => typeof end !== 'number' || brokers.includes(end),
        );
        const own = highlightOfMessage(message);
        const comparison = marks.comparisons.find(
          (each) => each.request.key === key && !each.isQuiet,
        );
        const isOnHighlight =
          own === highlight || (comparison !== undefined && own.startsWith(highlight));
        return isOwn && isOnHighlight && highlight !== 'metadata'
          ? (comparison ?? { box, tone: toneOf(flight) })
          : [];
      }),
    ...(MARKS[highlight] ?? []).flatMap(
      (name) =>
        cards.find((card) => card.name === name) ??
        labels.find(({ testId }) => testId === name) ??
        [],
    ),
  ];
  return highlights
    .flatMap(boxesOf)
    .slice(0, 1)
    .map(({ box, tone }) => ({
      key: `${box.x} ${box.y}`,
      box,
      tone: tone === 'bad' || tone === 'warn' ? tone : 'accent',
    }));
}
