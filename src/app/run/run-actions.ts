import type { Source } from '../../files/read-file';
import type { UiContext } from '../ui/context';
import type { Player } from './player.svelte';
import { deleteRun, exportRun } from './run-files';
import type { Session } from './session.svelte';

/** What the user does with whole runs. Every action that replaces the open run stops playback first. */
export class RunActions {
  constructor(
    private readonly session: Session,
    private readonly player: Player,
    private readonly ui: UiContext,
    private readonly onopen?: () => void,
  ) {}

  /** Opens a scenario at its first frame, or with `at` null at its `opensAt` step. */
  readonly openScenario = (scenarioId: string, at: 0 | null = 0): void => {
    this.leave();
    void this.session.open({ type: 'openScenario', scenarioId, at });
  };

  readonly openRun = (runId: string, frame: number | null = null): void => {
    this.leave();
    this.ui.dialogs.close();
    this.ui.toast.dismiss();
    void this.session.open({ type: 'openRun', runId, frame });
  };

  readonly create = (...run: Parameters<Session['create']>): void => {
    this.leave();
    void this.session.create(...run);
  };

  /** Null exports the open run. */
  readonly exportRun = (runId: string | null): void => {
    void exportRun(this.session, runId);
  };

  /** Imports the text of a run file, and resolves with whether it opened. */
  readonly importRun = async ({ text, name }: Source): Promise<boolean> => {
    this.player.stop();
    const isOpen = await this.session.open({ type: 'importRun', text, name });
    if (isOpen) this.onopen?.();
    return isOpen;
  };

  readonly deleteRun = (runId: string): void => {
    this.player.stop();
    void deleteRun(this.session, runId);
  };

  private leave(): void {
    this.player.stop();
    this.onopen?.();
  }
}
