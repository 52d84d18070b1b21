import type { PartitionFactDetails, PartitionState, SourceLine } from '../evidence';

type Mutable<Type> = { -readonly [Key in keyof Type]: Type[Key] };

/** A line, or the row that stands for it. Only the lines of what is kept are looked up. */
export type LineRef = number | SourceLine;

interface Cited {
  time: number | null;
  lines: LineRef[];
  lineCount: number;
}

export type StateDraft = Mutable<Omit<PartitionState, keyof Cited>> & Cited;

export interface FactDraft extends Cited {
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

/** How much of a partition's history is kept. */
export interface Allowance {
  /** Of states, and of facts. */
  readonly entries: number;
  readonly linesPerEntry: number;
}

export function cite(target: Cited, line: LineRef, { linesPerEntry }: Allowance): void {
  if (target.lines.at(-1) === line) return;
  if (++target.lineCount <= linesPerEntry) target.lines.push(line);
}

/** Keeps the latest states, and the latest facts that come after the first of them. */
export function trim(draft: Draft, entries: number): void {
  const states = Math.max(0, draft.states.length - entries);
  draft.states.splice(0, states);
  draft.omittedStates += states;
  const firstKept = draft.omittedStates === 0 ? -1 : draft.omittedStates;
  const facts = draft.facts.filter(({ afterState }) => afterState >= firstKept).slice(-entries);
  draft.omittedFacts += draft.facts.length - facts.length;
  draft.facts = facts;
}
