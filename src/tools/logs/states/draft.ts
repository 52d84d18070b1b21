import type { PartitionFactDetails, PartitionState, SourceLine } from '../evidence';
import { LIMITS } from '../limits';

type Mutable<Type> = { -readonly [Key in keyof Type]: Type[Key] };

/** A line, or the row that stands for it. Only the lines of what is kept are looked up. */
export type LineRef = number | SourceLine;

interface Cited {
  time: number | null;
  lines: LineRef[];
  lineCount: number;
}

export type StateDraft = Mutable<Omit<PartitionState, keyof Cited>> & Cited;

interface FactDraft extends Cited {
  details: PartitionFactDetails;
  /** Counts omitted states too. */
  afterState: number;
}

/** A partition's history while it is being built. */
export interface Draft {
  states: StateDraft[];
  facts: FactDraft[];
  omittedStates: number;
  omittedFacts: number;
}

export function cite(target: Cited, line: LineRef): void {
  if (target.lines.at(-1) === line) return;
  // Pushing to an empty array would reserve room for 17 lines.
  if (++target.lineCount === 1) target.lines = [line];
  else if (target.lineCount <= LIMITS.linesPerEvent) target.lines.push(line);
}

/** Keeps the latest states, and the latest facts that come after the first of them. */
export function trim(draft: Draft): void {
  const entries = LIMITS.statesPerPartition;
  if (Math.max(draft.states.length, draft.facts.length) <= entries && draft.omittedStates === 0)
    return;
  const states = Math.max(0, draft.states.length - entries);
  draft.states.splice(0, states);
  draft.omittedStates += states;
  const firstKept = draft.omittedStates === 0 ? -1 : draft.omittedStates;
  const facts = draft.facts.filter(({ afterState }) => afterState >= firstKept).slice(-entries);
  draft.omittedFacts += draft.facts.length - facts.length;
  draft.facts = facts;
}
