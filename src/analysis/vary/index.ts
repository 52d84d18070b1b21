/** Answers “What if this run were different?” with another run. Comparisons, remedies and debriefs all ask here. */
import type { Command } from '#sim/core/command';
import type { ClusterConfig } from '#sim/core/config';
import type { Ms } from '#base/ids';
import { InputError } from '#base/input/input-error';
import type { TrackHandle } from '#sim/engine/track-handle';
import { modelOf } from '#sim/models/index';
import t from '#texts/variations';
import type { SettingChanges } from '../reports/index';
import { checkCommand } from '../validation/check-input';
import { faultsOf, startMsOf, wasApplied, type Fault, namesMessage } from './faults';
import { merged, scheduleOf, spreadFrom, type Scheduled } from './schedule';
import { withSettings } from './settings';

/** One change to a run. Positions are indexes into the original's commands, from 0. Times are on the timeline's clock, from 0. */
export type Variation =
  | { readonly kind: 'settings'; readonly changes: SettingChanges }
  /** Sets a numeric field of a command. Changing the length of an `advanceClock` moves all later commands in time. */
  | {
      readonly kind: 'number';
      readonly position: number;
      readonly field: string;
      readonly value: number;
    }
  /** Adds a fault at `atMs`. Its repair begins `forMs` later, or never if that is null. */
  | { readonly kind: 'add'; readonly fault: Command; readonly atMs: Ms; readonly forMs: Ms | null }
  | { readonly kind: 'remove'; readonly position: number }
  /** Leaves out any command, whereas `remove` accepts only a fault. */
  | { readonly kind: 'omit'; readonly position: number }
  | { readonly kind: 'move'; readonly position: number; readonly atMs: Ms }
  | { readonly kind: 'resize'; readonly position: number; readonly forMs: Ms | null };

export interface VariedRun {
  readonly config: ClusterConfig;
  readonly commands: readonly Command[];
  /** How many leading commands give the same frames as in the original, so that a replay can begin after them. Null under other settings. */
  readonly shared: number | null;
}

/** The error for a variation that cannot be applied to the run. */
export class CannotVary extends InputError {
  constructor(reason: string) {
    super('variation', reason);
  }
}

/**
 * The run with all these variations. Every other command keeps its time, and a fault's repair moves with the fault. Throws
 * CannotVary if a variation does not fit, or if a command that targets one message would follow a difference and
 * `checksMessages` is not set. Throws a Rejection for a setting that does not apply.
 */
export function vary(
  track: TrackHandle,
  variations: readonly Variation[],
  { checksMessages = false, includesRepairs = false } = {},
): VariedRun {
  const schedule = scheduleOf(track);
  const faults = faultsOf(track, { includesRepairs });
  const { kept, added } = rescheduled(track, { schedule, faults }, variations);
  const timed = merged(kept, added, startMsOf(track, schedule.length));
  const changes = Object.fromEntries(
    variations.flatMap((one) => (one.kind === 'settings' ? Object.entries(one.changes) : [])),
  );
  const hasSettings = Object.keys(changes).length > 0;
  const different = timed.findIndex((command, at) => command !== schedule[at]?.command);
  const shared = hasSettings ? 0 : different === -1 ? timed.length : different;
  const rest = timed.slice(shared);
  if (!checksMessages && rest.some(namesMessage)) throw new CannotVary(t().singleMessages);
  if (hasSettings) {
    const { modelId, config } = track;
    return { ...withSettings({ modelId, config, commands: rest }, changes), shared: null };
  }
  // A fault that the model rejected did nothing, so it is dropped. It must not take effect because another fault is gone.
  const rules = modelOf(track.modelId).faults;
  const idle = new Set(
    schedule.flatMap(({ command, order }) =>
      !wasApplied(track, order) && rules.faultOf(command, track.config) !== null ? command : [],
    ),
  );
  const commands = [...track.commands.slice(0, shared), ...rest.filter((one) => !idle.has(one))];
  return { config: track.config, commands, shared };
}

/** Applies variations to a schedule. `kept` are the commands that stay in place, and `added` are those to insert at a time. */
function rescheduled(
  track: TrackHandle,
  { schedule, faults }: { schedule: readonly Scheduled[]; faults: readonly Fault[] },
  variations: readonly Variation[],
): { kept: readonly Scheduled[]; added: readonly Scheduled[] } {
  const originMs = track.rows.nowMs[0] ?? 0;
  const entries = new Map(schedule.map((entry) => [entry.order, entry]));
  const added: Scheduled[] = [];
  const lifted = new Set<Fault>();
  const entryAt = (position: number): Scheduled => {
    const entry = entries.get(position);
    if (entry === undefined) throw new CannotVary(t().noCommand(position));
    return entry;
  };
  for (const one of variations) {
    if (one.kind === 'number') entries.set(one.position, withNumber(entryAt(one.position), one));
  }
  const isShared = (at: number): boolean =>
    faults.filter(({ repairedBy }) => repairedBy.some(({ position }) => position === at)).length >
    1;
  const placed = new Map<Fault, readonly Scheduled[]>();
  for (const one of variations) {
    if (one.kind === 'settings' || one.kind === 'number') continue;
    if (one.kind === 'add') {
      const command = checkCommand(one.fault, 'fault');
      const { repair } = modelOf(track.modelId).faults.faultOf(command, track.config) ?? {};
      if (repair === undefined) throw new CannotVary(t().notAFault(command.type));
      const start = { command, atMs: originMs + checkedTime(one.atMs), order: Infinity };
      added.push(start, ...repairAfter(start, repair, one.forMs));
      continue;
    }
    const fault = faults.find(({ position }) => position === one.position);
    if (fault === undefined && one.kind === 'omit' && entries.delete(one.position)) continue;
    if (fault === undefined)
      throw new CannotVary(t().notAFault(entryAt(one.position).command.type));
    lifted.add(fault);
    const own = placed.get(fault) ?? [
      entryAt(fault.position),
      ...fault.repairedBy.map(({ position, next }) => {
        const entry = entryAt(position);
        return entry.command.type === next.type && !isFault(faults, position) && !isShared(position)
          ? entry
          : { ...entry, command: next };
      }),
    ];
    placed.set(fault, placedAnew(own, fault, one, originMs));
  }
  const staying = faults.filter((fault) => !lifted.has(fault));
  for (const { position, repairedBy } of lifted) {
    entries.delete(position);
    for (const repair of repairedBy)
      if (!isFault(staying, repair.position)) entries.delete(repair.position);
  }
  const moved = [...placed].flatMap(([{ repairedBy }, own]) =>
    own.length === 0 ? [] : repairedBy.map(({ position }) => position),
  );
  // A fault that stays keeps its repair, even if the repairing command was itself a changed fault, or also repaired one.
  for (const { position, next, isExact } of staying.flatMap(({ repairedBy }) => repairedBy)) {
    const entry = schedule[position];
    if (entry === undefined || entries.has(position)) continue;
    // Leaving out a fault that is exactly a part of this repair leaves the repair unfinished.
    if (isFault(faults, position) && isExact) continue;
    if (isFault(faults, position) || moved.includes(position))
      added.push({ ...entry, command: next });
    else entries.set(position, entry);
  }
  const kept = [...entries.values()].sort((one, other) => one.order - other.order);
  return { kept, added: [...added, ...[...placed.values()].flat()] };
}

function isFault(faults: readonly Fault[], at: number): boolean {
  return faults.some(({ position }) => position === at);
}

/** The commands of a fault after it is removed, moved or resized. `own` is the fault's command, followed by those of its repair. */
function placedAnew(
  own: readonly Scheduled[],
  { repair }: Fault,
  variation: Extract<Variation, { kind: 'remove' | 'omit' | 'move' | 'resize' }>,
  originMs: Ms,
): readonly Scheduled[] {
  const [start, ...repairs] = own;
  if (start === undefined || variation.kind === 'remove' || variation.kind === 'omit') return [];
  if (variation.kind === 'move')
    return shifted(own, originMs + checkedTime(variation.atMs) - start.atMs);
  const { forMs } = variation;
  if (repairs[0] === undefined || forMs === null)
    return [start, ...repairAfter(start, repair, forMs)];
  return [start, ...shifted(repairs, start.atMs + checkedTime(forMs) - repairs[0].atMs)];
}

function shifted(entries: readonly Scheduled[], ms: Ms): readonly Scheduled[] {
  return entries.map((entry) => ({ ...entry, atMs: entry.atMs + ms }));
}

function repairAfter(
  start: Scheduled,
  repair: readonly Command[],
  forMs: Ms | null,
): readonly Scheduled[] {
  if (forMs === null) return [];
  if (repair.length === 0) throw new CannotVary(t().noRepair(start.command.type));
  return spreadFrom(start.atMs + checkedTime(forMs), repair);
}

function checkedTime(ms: Ms): Ms {
  if (!Number.isSafeInteger(ms) || ms < 0) throw new CannotVary(t().notATime(String(ms)));
  return ms;
}

function withNumber(
  entry: Scheduled,
  { position, field, value }: Extract<Variation, { kind: 'number' }>,
): Scheduled {
  if (typeof Reflect.get(entry.command, field) !== 'number')
    throw new CannotVary(t().noNumber(entry.command.type, field));
  const command = checkCommand({ ...entry.command, [field]: value }, `commands[${position}]`);
  return { ...entry, command };
}
