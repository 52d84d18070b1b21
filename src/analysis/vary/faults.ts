import { isEqual } from 'es-toolkit';
import type { Command } from '#sim/core/command';
import type { FaultKind } from '#sim/core/fault';
import type { Ms } from '#base/ids';
import type { TrackHandle } from '#sim/engine/track-handle';
import { modelOf } from '#sim/models/index';

/** A command in a run that helped to repair a fault. */
interface RepairStep {
  readonly position: number;
  /** The command of the fault's `repair` that the command in the run fulfilled. */
  readonly next: Command;
  /** Whether the command in the run is `next` itself, and not one that covers it, as a crash covers the end of a pause. */
  readonly isExact: boolean;
}

/** A fault or an operator's command in a run. Positions are those in the run's commands, from 0. */
export interface Fault extends FaultKind {
  readonly position: number;
  /** When the fault began, on the model's clock. */
  readonly fromMs: Ms;
  /** When the fault's repair was complete. Infinity while the fault lasts, and `fromMs` for a kind of fault that has no repair. */
  readonly toMs: Ms;
  /** The commands that have helped to repair the fault so far. */
  readonly repairedBy: readonly RepairStep[];
  /** The commands of `repair` that have not been given yet. */
  readonly missing: readonly Command[];
}

/** When a command was given, on the model's clock. */
export function startMsOf(track: TrackHandle, position: number): Ms {
  return track.rows.nowMs[track.lastFrameOf(position)] ?? 0;
}

/** Whether the model carried a command out. */
export function wasApplied({ rows, commandStarts }: TrackHandle, position: number): boolean {
  const kind = rows.kinds[commandStarts[position + 1] ?? -1];
  return !['CommandNotApplicable', 'CommandRejected', 'PromotionRejected'].includes(kind ?? '');
}

/**
 * The faults of a run, in order. One command can repair several faults and be a fault itself, as a crash ends a pause. A
 * command that is exactly what a repair needs next, such as the shutdown after a disk was replaced, is no fault. With
 * `includesRepairs` it is one, because that shutdown can do harm by itself.
 */
export function faultsOf(track: TrackHandle, { includesRepairs = false } = {}): readonly Fault[] {
  const { faults: rules } = modelOf(track.modelId);
  const { commands, config } = track;
  const over: Fault[] = [];
  let lasting: Fault[] = [];
  for (const [position, command] of commands.entries()) {
    if (!wasApplied(track, position)) continue;
    const nowMs = startMsOf(track, position);
    let isRepair = false;
    const faults: Fault[] = [];
    for (const fault of lasting) {
      const [next, ...rest] = fault.missing;
      if (next === undefined || !rules.covers(command, next, config)) {
        faults.push(repairedOtherwise(track, fault, position) ?? fault);
        continue;
      }
      const step = repairStep(track, position, next);
      isRepair ||= step.isExact;
      const missing = rest[0]?.type === 'advanceClock' ? rest.slice(1) : rest;
      faults.push({ ...fault, missing, repairedBy: [...fault.repairedBy, step] });
    }
    const kind = isRepair && !includesRepairs ? null : rules.faultOf(command, config);
    if (kind !== null) {
      const span = { fromMs: nowMs, toMs: Infinity };
      faults.push({ ...kind, ...span, position, repairedBy: [], missing: kind.repair });
    }
    lasting = faults.filter(({ missing }) => missing.length > 0);
    for (const fault of faults)
      if (fault.missing.length === 0) over.push({ ...fault, toMs: nowMs });
  }
  return [...over, ...lasting].sort((one, other) => one.position - other.position);
}

function repairStep({ commands }: TrackHandle, position: number, next: Command): RepairStep {
  return { position, next, isExact: isEqual(commands[position], next) };
}

/**
 * The repaired fault, if the command at `position` completes a repair that was made in parts or in another order; otherwise
 * null. For example, a broker can be stopped before its disk is replaced. Only the repair's last command must come last.
 */
function repairedOtherwise(track: TrackHandle, fault: Fault, position: number): Fault | null {
  const { faults: rules } = modelOf(track.modelId);
  const { commands, config } = track;
  const does = (at: number, part: Command): boolean =>
    commands[at] !== undefined && rules.covers(commands[at], part, config) && wasApplied(track, at);
  const following = fault.missing
    .filter(({ type }) => type !== 'advanceClock')
    .map((next) => rules.partsOf(next, config));
  if (following.at(-1)?.some((part) => does(position, part)) !== true) return null;
  const repairedBy = [...fault.repairedBy];
  for (const next of following.flat()) {
    let at = position;
    while (at > fault.position && !does(at, next)) at -= 1;
    if (at === fault.position) return null;
    repairedBy.push(repairStep(track, at, next));
  }
  return { ...fault, missing: [], repairedBy: repairedBy.sort((a, b) => a.position - b.position) };
}

/** Whether a command targets one message by its id. In a varied run, that id would name another message, or none. */
export function namesMessage(command: Command): boolean {
  return 'message' in command;
}
