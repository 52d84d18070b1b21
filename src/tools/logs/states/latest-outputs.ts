// Outputs that disagree are ordered only by their times, never by file names or position, unless the user gives the
// order. Only a date on a line of its own, or in the prompt, gives an output its time, and not if `cat` printed the
// output.

import { isToolRow, type ToolOutput } from '../evidence';
import type { Findings } from '../store/findings';
import { isAbsolute } from '../store/moment';
import type { Output } from '../store/outputs';
import type { Rows } from '../store/rows';

export interface LatestOutputs {
  readonly lastOutput: ToolOutput | null;
  readonly rivalOutputs: readonly ToolOutput[];
  /** `lastOutput` is no older than this. */
  readonly time: number | null;
}

const NONE: LatestOutputs = { lastOutput: null, rivalOutputs: [], time: null };

/**
 * The different rows of a partition that no other output is proven to replace. `chain` is in reading order. If the history
 * ends with a deletion, any output after it replaces those before it.
 */
export function latestOutputs(
  { rows, outputs }: Findings,
  topic: string,
  chain: Int32Array,
  deletedAt: number | null,
): LatestOutputs {
  if (outputs.count === 0) return NONE;
  const all: { row: number; output: Output }[] = [];
  for (const row of chain) {
    const output = isToolRow(rows.form(row)) ? outputs.of(row) : undefined;
    if (output !== undefined) all.push({ row, output });
  }
  const isReplaced = ({ output: { isDated, time } }: { output: Output }): boolean =>
    deletedAt !== null &&
    isDated &&
    time !== null &&
    time < deletedAt &&
    deletedAt < outputs.latestDate;
  const isGone = all.every(isReplaced);
  if (all.length > 0) outputs.noteDeleted(topic, isGone);
  if (isGone) return NONE;
  const newest = all.reduce((best, next) =>
    outputs.isNewer(best.output, next.output) ? best : next,
  );
  if (all.length === 1) {
    const { row, output } = newest;
    return { lastOutput: toolOutputOf(rows, row, output), rivalOutputs: [], time: output.time };
  }
  const distinct = new Map<string, ToolOutput>();
  for (const { row, output } of [newest, ...all.reverse()]) {
    if (outputs.isNewer(newest.output, output)) continue;
    const key = rows.valuesKey(row);
    if (!distinct.has(key)) distinct.set(key, toolOutputOf(rows, row, output));
  }
  const [lastOutput = null, ...rivalOutputs] = distinct.values();
  return { lastOutput, rivalOutputs, time: newest.output.time };
}

function toolOutputOf(rows: Rows, row: number, output: Output): ToolOutput {
  const { leader, isr, replicas, details } = rows.get(row);
  return {
    leader,
    isr,
    replicas: replicas?.length === 0 ? null : replicas,
    elr: details.elr ?? null,
    lastKnownElr: details.lastKnownElr ?? null,
    addingReplicas: details.addingReplicas ?? null,
    offlineReplicas: details.offlineReplicas ?? null,
    observers: details.observers ?? null,
    takenAt: output.isDated && output.time !== null ? Math.floor(output.time) : null,
    isUtc: isAbsolute(output),
    source: output.source,
  };
}

/** Whether two rows are views by different tools or in different files that nothing orders. */
export function areUnordered({ rows, outputs }: Findings, earlier: number, later: number): boolean {
  if (!isToolRow(rows.form(later)) || !isToolRow(rows.form(earlier))) return false;
  const [one, other] = [outputs.of(earlier), outputs.of(later)];
  if (one === undefined || other === undefined || outputs.isNewer(other, one)) return false;
  return one.file !== other.file || one.form !== other.form;
}

/** Whether a row is from an output that has only the time of a line above it. */
export function isUndated({ rows, outputs }: Findings, row: number): boolean {
  return isToolRow(rows.form(row)) && outputs.of(row)?.isDated === false;
}

/** A row's time, plus less than a millisecond for an output that the user has named as the newest. */
export function placeOf({ rows, outputs }: Findings, row: number): number {
  const output = outputs.isReordered && isToolRow(rows.form(row)) ? outputs.of(row) : undefined;
  return rows.time(row) + (output === undefined ? 0 : outputs.rank(output));
}
