import { runAsTask, type Caller } from './long-task';

/**
 * Runs the worker's tasks one at a time, in order of arrival. Tasks wait for storage, so without the queue:
 *
 * 1. `perform` extends a run and starts to store it.
 * 2. `frames` arrives and returns the new frames.
 * 3. The page shows a command that a reload would lose.
 */
export class RequestQueue {
  private last: Promise<unknown>;

  /** No task runs before `ready` has resolved. Without `pauseEveryMs`, tasks cannot be cancelled. */
  constructor(
    ready: Promise<void>,
    private readonly pauseEveryMs?: number,
  ) {
    this.last = ready;
  }

  /** Runs a task after all earlier ones. A task that rejects does not hold up later ones. */
  run<Result>(task: () => Result | Promise<Result>, caller?: Caller): Promise<Result> {
    const intervalMs = this.pauseEveryMs;
    const result = this.last.then(() =>
      caller === undefined || intervalMs === undefined
        ? task()
        : runAsTask({ caller, intervalMs }, task),
    );
    this.last = result.catch(() => undefined);
    return result;
  }

  /** Resolves once no task is running or waiting. */
  async idle(): Promise<void> {
    let seen: Promise<unknown>;
    do {
      seen = this.last;
      await seen;
      // Messages that were posted in the meantime arrive in a later task of the event loop.
      await new Promise((resolve) => setTimeout(resolve));
    } while (seen !== this.last);
  }
}
