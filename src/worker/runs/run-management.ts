import type { RunRepository } from './run-repository';
import { runOf } from './load-run';
import {
  notFound,
  lockedByAnotherTab,
  Rejection,
  storageFailed,
  notDeleted,
} from '#analysis/validation/rejection';
import { fileNameOf } from '#base/i18n/file-name';
import { writeRunFile } from './run-file';
import type { RunSource } from '../storage/run';
import { StoreProblem } from '../storage/store-problem';
import type { TabCoordinator } from '../tabs/tabs';
import type { ActiveRuns } from './active-runs';

/** Exports and deletes the user's runs. */
export class RunManagement {
  constructor(
    private readonly repository: RunRepository,
    private readonly runs: ActiveRuns,
    private readonly tabs: TabCoordinator,
  ) {}

  /** A run as a file. A run that cannot be used is exported as its raw stored values. */
  async exportRun(runId: string): Promise<{ type: 'file'; name: string; text: string }> {
    const source = await this.sourceOf(runId);
    if (typeof source !== 'string') {
      const name = fileNameOf(source.run.title, 'isrscope.json');
      return { type: 'file', name, text: writeRunFile(source) };
    }
    const text = (await stored(this.repository.store?.raw(source))) ?? '';
    return { type: 'file', name: fileNameOf(source, 'stored.json'), text };
  }

  /** Deletes a run permanently. A run that any session has open is rejected. */
  async deleteRun(runId: string): Promise<void> {
    await this.repository.refresh();
    if (!this.repository.has(runId)) throw notFound('run', runId);
    if (this.runs.find(runId) !== null) throw notDeleted('openNow');
    const head = this.repository.head(runId);
    if (head?.kind === 'scenario') throw notDeleted('ofAScenario');
    await this.asWriter(runId, head?.title ?? runId, async () => {
      await stored(this.repository.store?.delete(runId));
    });
    this.repository.forget(runId);
  }

  /** Runs an action while holding the run's lock. Throws a Rejection if another tab holds it. */
  private async asWriter(runId: string, title: string, action: () => Promise<void>): Promise<void> {
    const lock = await this.tabs.lock(runId, () => undefined);
    try {
      if (lock.role === 'reader') throw lockedByAnotherTab(title);
      await action();
    } finally {
      lock.release();
    }
  }

  /** A run with its commands, or only the run's id if it is damaged and can be exported only as raw stored values. */
  private async sourceOf(runId: string): Promise<RunSource | string> {
    const inMemory = this.runs.find(runId)?.open ?? this.repository.memory.get(runId);
    if (inMemory !== undefined) return { run: inMemory.run, commands: inMemory.track.commands };
    try {
      const stored = (await this.repository.store?.read(runId)) ?? null;
      if (stored === null) throw notFound('run', runId);
      const { head, commands, undone } = stored;
      // Undone commands are left out of the file, as they are on the page.
      return {
        run: runOf(head),
        commands: commands.slice(0, Math.max(0, commands.length - undone)),
      };
    } catch (error) {
      if (error instanceof StoreProblem) return runId;
      throw error instanceof Rejection ? error : storageFailed(error);
    }
  }
}

/** Turns a failure of the store into a Rejection. */
async function stored<Value>(answer: Promise<Value> | undefined): Promise<Value | undefined> {
  try {
    return await answer;
  } catch (error) {
    throw storageFailed(error);
  }
}
