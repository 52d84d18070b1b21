import { oneLine } from '../../../../i18n/user-text';
import type { SourceLine } from '../../evidence';
import type { Tone } from '../../explain/explanation';
import type { Lesson } from '../../explain/lessons';
import { partitionName, type PartitionId } from '../../explain/partition';
import { clusterReport as t } from './messages/cluster-report';
import type { Typical } from '../history/episode';
import type { Step, Suggestion } from './steps';

/** An episode or a finding, in words. */
export interface Item {
  readonly kind: string;
  readonly tone: Tone;
  /** Null for a finding, and for an episode without a time. */
  readonly time: number | null;
  /** It may have happened before `time`. */
  readonly isLatest?: boolean;
  readonly title: string;
  /** Whole sentences. */
  readonly details: readonly string[];
  /** Further sentences, which the page shows only on request. */
  readonly reasoning?: readonly string[];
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
}

export function sentencesOf({ details, reasoning = [] }: Item): string[] {
  return [...details, ...reasoning];
}

/** For text without links, which has to name the example. */
export function sentencesWithExample(item: Item): string[] {
  const sentences = sentencesOf(item);
  const name = item.example === null ? null : oneLine(partitionName(item.example));
  const isNew = name !== null && !sentences.some((sentence) => sentence.includes(name));
  return isNew ? [...sentences, t().example(name)] : sentences;
}
