import type { CallContext } from '#rpc/serve';
import type { Progress } from '../protocol';
import { Rejection } from '../validation/rejection';

/**
 * Progress and Cancel for the task that the worker's queue is running. A worker receives no message while it computes,
 * and plain HTTP has no shared memory, so long work pauses now and then: it reports its progress, lets messages
 * in, and throws if the caller has cancelled. Other requests stay in the queue and never see unfinished work.
 */

/** Who gets a task's progress, and can cancel it. */
export type Caller = Pick<CallContext<Progress>, 'signal' | 'progress'>;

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
  readonly caller: Caller;
  /** How long it computes between two pauses. */
  readonly intervalMs: number;
  pauseAtMs: number;
}

/** A worker runs one task at a time, so any code that it calls can pause it without being handed it. */
let running: Task | null = null;

/** Runs work that may pause. Outside of this, no pause is ever due. */
export async function runAsTask<Result>(
  { caller, intervalMs }: Omit<Task, 'pauseAtMs'>,
  work: () => Result | Promise<Result>,
): Promise<Result> {
  running = { caller, intervalMs, pauseAtMs: performance.now() + intervalMs };
  try {
    return await work();
  } finally {
    running = null;
  }
}

/** Runs a part of a task that must not report a progress of its own. */
export async function withoutPauses<Result>(work: () => Promise<Result>): Promise<Result> {
  const task = running;
  running = null;
  try {
    return await work();
  } finally {
    running = task;
  }
}

/** Cheap enough to ask after every command. */
export function isPauseDue(): boolean {
  return running !== null && performance.now() >= running.pauseAtMs;
}

/** Reports progress and lets messages in. Rejects with Cancelled, so call it only where stopping loses nothing. */
export async function pause(progress: Progress): Promise<void> {
  const task = running;
  if (task === null) return;
  // Not awaited, so that a busy page does not slow the work down.
  void task.caller.progress(progress);
  await new Promise((resolve) => setTimeout(resolve));
  if (task.caller.signal.aborted) throw new Cancelled();
  task.pauseAtMs = performance.now() + task.intervalMs;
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
