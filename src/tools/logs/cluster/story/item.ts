import { oneLine } from '#base/i18n/user-text';
import type { SourceLine } from '../../evidence';
import type { Tone } from '../../explain/explanation';
import type { Lesson } from '../../explain/lessons';
import { partitionName, type PartitionId } from '../../explain/partition';
import { timeParts } from '../../explain/time';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import t from '#texts/cluster-report';
import type { Typical } from '../history/episode';
import type { Step, Suggestion } from './steps';

/** An episode or a finding, in words. */
export interface Item {
  readonly kind: string;
  readonly tone: Tone;
  /** Null for a finding, and for an episode without a time. */
  readonly time: number | null;
  readonly until?: number | null;
  /** It may have happened before `time`. */
  readonly isLatest?: boolean;
  /** It was seen at some time after `time`. */
  readonly isSeenLater?: boolean;
  readonly title: string;
  /** Whole sentences. */
  readonly details: readonly string[];
  /** A partition that shows it. Without `stateIndex`, its last state does. */
  readonly example: (PartitionId & Partial<Typical>) | null;
  readonly lines: readonly SourceLine[];
  /** Those that only look come first. */
  readonly steps: readonly Step[];
  readonly lesson: Lesson;
}

/** An item whose suggestions are not yet checked against the rules in steps.ts. */
export interface Draft extends Omit<Item, 'steps'> {
  readonly steps: readonly Suggestion[];
  /** What to do about a finding. Its command never asks for describe output. */
  readonly next?:
    | { readonly sentences: readonly string[]; readonly step: Suggestion | null }
    | undefined;
}

/** For text without links, which has to name the example. */
export function sentencesWithExample(item: Item): readonly string[] {
  const sentences = item.details;
  const name = item.example === null ? null : oneLine(partitionName(item.example));
  const isNew = name !== null && !sentences.some((sentence) => sentence.includes(name));
  return isNew ? [...sentences, t().example(name)] : sentences;
}

export function spansDays(items: readonly Item[]): boolean {
  const times = items.flatMap(({ time, until }) => [time ?? [], until ?? []].flat());
  return new Set(times.map((time) => timeParts(time).date)).size > 1;
}

/** As in `10:15:02`, `By 10:15:02`, `Seen after 10:15:02` or `10:15:02–10:16:40`. Empty without a time. */
export function whenOf(
  { time, until = null, isLatest, isSeenLater }: Item,
  withDate: boolean,
): string {
  if (time === null) return '';
  const times =
    isSeenLater !== true && until !== null && until - time > CLOCK_SKEW_MS ? [time, until] : [time];
  const text = times
    .map((each) => timeParts(each))
    .map(({ date, clock }) => `${withDate ? `${date} ` : ''}${clock.slice(0, 8)}`)
    .join('–');
  if (isSeenLater === true) return t().seenAfter(text);
  return isLatest === true ? (times.length > 1 ? t().seenDuring : t().byTime)(text) : text;
}
