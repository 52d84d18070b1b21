import { untrack } from 'svelte';
import { chosen } from '#i18n/texts';
import { readTryPosition, TRY_LABEL } from '#input/try-position';
import type { RunInfo } from '#worker/protocol/index';
import { tryItOf } from '#worker/protocol/run-kind';
import type { Session } from '#app/run/session.svelte.ts';
import { tryStopsOf, type TryStop } from '#cues/try-stops';

/** A step of a scenario, or a position of its Try it. */
export interface StepReference {
  readonly scenarioId: string;
  readonly beat: string;
}

/** Enough for the lessons before, at and after a step, with their Try its. */
const RUNS_MAX = 10;

/** Keeps the runs of later steps open in the worker, so that going there replays nothing and the presenter can preview them. */
export class Lookahead {
  /** The most recently wanted last. */
  private readonly runs = new Map<string, Promise<RunInfo>>();
  private readonly stops = new Map<string, Promise<readonly TryStop[]>>();
  private hasEnded = false;

  constructor(private readonly session: Session) {}

  /** Rejects with RejectedRequest if the scenario cannot be opened. The next call tries again. */
  runOf({ scenarioId, beat }: StepReference): Promise<RunInfo> {
    const at = readTryPosition(beat) === null ? null : beat;
    const key = JSON.stringify([scenarioId, at, chosen().language]);
    const run = remembered(
      this.runs,
      key,
      async () =>
        (await this.session.request({ type: 'openScenario', scenarioId, at, keepsPlace: true }))
          .run,
    );
    this.trim();
    return run;
  }

  /** Computes the whole chart of a lesson's Try it. */
  tryStopsOf(scenarioId: string): Promise<readonly TryStop[]> {
    return remembered(this.stops, scenarioId, async () => {
      const tryIt = tryItOf(await this.runOf({ scenarioId, beat: TRY_LABEL }));
      while (tryIt !== null && !this.hasEnded) {
        const { chart } = await this.session.request({
          type: 'tryChart',
          scenarioId,
          option: tryIt.option,
        });
        if (chart.isComplete) return tryStopsOf(tryIt, tryIt.slider.values, chart);
      }
      return [];
    });
  }

  /** One at a time, so that a press waits for one at most. A step that fails says so when it is reached. */
  async prepare(steps: readonly StepReference[]): Promise<void> {
    for (const step of steps) {
      if (this.hasEnded) return;
      const work = step.beat === TRY_LABEL ? this.tryStopsOf(step.scenarioId) : this.runOf(step);
      await work.catch(() => undefined);
    }
  }

  end(): void {
    this.hasEnded = true;
    this.trim();
  }

  private trim(): void {
    for (const [key, run] of this.runs) {
      if (!this.hasEnded && this.runs.size <= RUNS_MAX) return;
      this.runs.delete(key);
      run
        .then(({ runId }) => this.session.request({ type: 'closeRun', runId }))
        .catch(() => undefined);
    }
  }
}

/** Moves the entry to the end, and forgets it if it fails. */
function remembered<Value>(
  known: Map<string, Promise<Value>>,
  key: string,
  compute: () => Promise<Value>,
): Promise<Value> {
  const value = known.get(key) ?? untrack(compute);
  known.delete(key);
  known.set(key, value);
  value.catch(() => known.delete(key));
  return value;
}
