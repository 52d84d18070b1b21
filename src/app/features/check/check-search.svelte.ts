import {
  ROW_IDS,
  type FixResult,
  type RowId,
  type RowResult,
  type SearchProgress,
} from '../../../check/result';
import type { CheckSettings } from '../../../check/settings';
import type {
  CheckJob,
  CheckRequest,
  CheckResponse,
  LostCopies,
} from '../../../worker/protocol/check';

/** The part of a Worker that a search needs; tests bring their own. */
export interface SearchWorker {
  postMessage(request: CheckRequest): void;
  terminate(): void;
  onmessage: ((event: MessageEvent<CheckResponse>) => unknown) | null;
  onerror: ((event: ErrorEvent) => unknown) | null;
}

export interface Row {
  readonly id: RowId;
  /** Of the row's search, or of the search for its fix, while a worker has it. */
  readonly progress: SearchProgress | null;
  readonly result: RowResult | null;
  readonly copies: LostCopies | null;
  readonly fix: FixResult | null;
  /** A worker broke while it had this row. */
  readonly hasFailed: boolean;
}

interface Slot {
  readonly worker: SearchWorker;
  readonly id: RowId;
  /** Whether the worker is waiting for the request to continue. */
  isWaiting: boolean;
}

const NO_PROGRESS: SearchProgress = { runsTried: 0, states: 0, fraction: 0 };

function jobKindOf({ result, fix }: Row): CheckJob['kind'] | null {
  if (result === null) return 'row';
  return result.verdict === 'loss' && fix === null ? 'fix' : null;
}

/** The table of one configuration, which a pool of workers fills in. Fixes are searched after all rows have started. */
export class CheckSearch {
  rows = $state.raw<readonly Row[]>(
    ROW_IDS.map((id) => ({
      id,
      progress: null,
      result: null,
      copies: null,
      fix: null,
      hasFailed: false,
    })),
  );
  private isCancelled = $state(false);
  readonly status: 'searching' | 'cancelled' | 'failed' | 'finished' = $derived.by(() => {
    const open = this.rows.filter((row) => jobKindOf(row) !== null);
    if (open.length === 0) return 'finished';
    if (this.isCancelled) return 'cancelled';
    return open.every(({ hasFailed }) => hasFailed) ? 'failed' : 'searching';
  });
  private isPaused = true;
  private readonly slots = new Set<Slot>();

  constructor(
    readonly settings: CheckSettings,
    private readonly pool: { readonly size: number; readonly start: () => SearchWorker },
  ) {}

  /** Starts the search, or continues it after {@link pause} or {@link release}. A cancelled search stays cancelled. */
  run(): void {
    this.isPaused = false;
    for (const slot of this.slots) {
      if (slot.isWaiting) slot.worker.postMessage('continue');
      slot.isWaiting = false;
    }
    this.fill();
  }

  /** Stops using the processor, and keeps the unfinished rows' work. */
  pause(): void {
    this.isPaused = true;
  }

  /** Ends the workers, which frees their memory. Finished rows are kept, and the others will start again. */
  release(): void {
    for (const slot of this.slots) this.vacate(slot, {}).terminate();
  }

  cancel(): void {
    this.isCancelled = true;
    this.release();
  }

  /** Searches what was cancelled or has failed. */
  resume(): void {
    this.isCancelled = false;
    this.rows = this.rows.map((row) => ({ ...row, hasFailed: false }));
    this.run();
  }

  /** Hands out jobs. `idle` is a worker that has just finished one, and whose code is already optimized. */
  private fill(idle?: SearchWorker): void {
    let spare = idle;
    while (!this.isPaused && !this.isCancelled && this.slots.size < this.pool.size) {
      const job = this.nextJob('row') ?? this.nextJob('fix');
      if (job === null) break;
      this.assign(spare ?? this.pool.start(), job);
      spare = undefined;
    }
    spare?.terminate();
  }

  private nextJob(kind: CheckJob['kind']): CheckJob | null {
    const row = this.rows.find(
      (each) => each.progress === null && !each.hasFailed && jobKindOf(each) === kind,
    );
    return row === undefined ? null : { kind, id: row.id, settings: this.settings };
  }

  private assign(worker: SearchWorker, job: CheckJob): void {
    const slot: Slot = { worker, id: job.id, isWaiting: false };
    this.slots.add(slot);
    this.update(job.id, { progress: NO_PROGRESS });
    worker.onmessage = ({ data }) => {
      this.receive(slot, data);
    };
    worker.onerror = () => {
      this.vacate(slot, { hasFailed: true }).terminate();
      this.fill();
    };
    worker.postMessage(job);
  }

  private receive(slot: Slot, response: CheckResponse): void {
    switch (response.type) {
      case 'progress':
        this.update(slot.id, { progress: response.progress });
        if (this.isPaused) slot.isWaiting = true;
        else slot.worker.postMessage('continue');
        return;
      case 'row':
        this.fill(this.vacate(slot, { result: response.result, copies: response.copies }));
        return;
      case 'fix':
        this.fill(this.vacate(slot, { fix: response.fix }));
    }
  }

  private vacate(slot: Slot, outcome: Partial<Row>): SearchWorker {
    this.slots.delete(slot);
    this.update(slot.id, { ...outcome, progress: null });
    slot.worker.onmessage = null;
    slot.worker.onerror = null;
    return slot.worker;
  }

  private update(id: RowId, change: Partial<Row>): void {
    this.rows = this.rows.map((row) => (row.id === id ? { ...row, ...change } : row));
  }
}
