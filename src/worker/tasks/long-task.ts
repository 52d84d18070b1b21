import type { Progress } from '../protocol';
import { Rejection } from '../validation/rejection';

/**
 * Progress and Cancel for the task that the worker's queue is running. A worker receives no message while it computes,
 * and plain HTTP has no shared memory, so long work pauses now and then: it reports its progress, lets the `cancel`
 * request in, and throws if there was one. Other requests stay in the queue and never see unfinished work.
 */

export interface ProgressOptions {
  /** Null: the task that was reported last has ended. */
  report(progress: Progress | null): void;
  /** How long a task computes between two pauses. */
  readonly intervalMs: number;
}

/** The user cancelled the task. */
export class Cancelled extends Rejection {
  constructor() {
    super({ kind: 'cancelled', field: null }, (t) => ({
      reason: t.cancelled,
      sentence: t.cancelled,
      advice: '',
    }));
  }
}

interface Task {
  readonly id: number;
  readonly options: ProgressOptions;
  pauseAtMs: number;
  isReported: boolean;
  isCancelled: boolean;
}

/** A worker runs one task at a time, so any code that it calls can pause it without being handed it. */
let running: Task | null = null;
let lastId = 0;

/** Runs work that may pause. Outside of this, as on the command line, no pause is ever due. */
export async function runAsTask<Result>(
  options: ProgressOptions,
  work: () => Result | Promise<Result>,
): Promise<Result> {
  lastId += 1;
  const pauseAtMs = performance.now() + options.intervalMs;
  const task: Task = { id: lastId, options, pauseAtMs, isReported: false, isCancelled: false };
  running = task;
  try {
    return await work();
  } finally {
    running = null;
    if (task.isReported) options.report(null);
  }
}

/** Cancels a task at its next pause, unless it has ended. */
export function cancelTask(id: number): void {
  if (running?.id === id) running.isCancelled = true;
}

/** Cheap enough to ask after every command. */
export function isPauseDue(): boolean {
  return running !== null && performance.now() >= running.pauseAtMs;
}

/** Reports progress and lets messages in. Rejects with Cancelled, so call it only where stopping loses nothing. */
export async function pause(progress: Omit<Progress, 'task'>): Promise<void> {
  const task = running;
  if (task === null) return;
  task.isReported = true;
  task.options.report({ ...progress, task: task.id });
  await new Promise((resolve) => setTimeout(resolve));
  if (task.isCancelled) throw new Cancelled();
  task.pauseAtMs = performance.now() + task.options.intervalMs;
}

/** Does work that yields its share done, and pauses it when that is due. */
export async function withProgress<Result>(
  work: Iterator<number, Result>,
  activity: string,
): Promise<Result> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    if (isPauseDue()) await pause({ activity, share: next.value });
  }
}
