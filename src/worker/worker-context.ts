import type { Exercise } from '../lessons/exercise';
import type { ActiveRuns } from './runs/active-runs';
import type { ComparisonRunner } from './compare/comparison-runner';
import type { ActiveRun } from './runs/open-run';
import type { RunSnapshot } from './protocol';
import type { RequestQueue } from './tasks/request-queue';
import type { RunLoader } from './runs/run-loader';
import type { RunManagement } from './runs/run-management';
import type { Scenarios } from './library/scenarios';
import type { RunRepository } from './storage/run-repository';

/** The parts of the worker that request handlers use. */
export interface WorkerContext {
  readonly queue: RequestQueue;
  readonly scenarios: Scenarios;
  readonly exercises: readonly Exercise[];
  readonly repository: RunRepository;
  readonly runs: ActiveRuns;
  readonly loader: RunLoader;
  readonly management: RunManagement;
  loadComparisons(): Promise<ComparisonRunner>;
  snapshot(active: ActiveRun): Promise<RunSnapshot>;
  /** Tells the sessions that show a run that its lesson has changed. */
  announce(active: ActiveRun): Promise<void>;
  /** Random hexadecimal digits. */
  newId(): string;
}
