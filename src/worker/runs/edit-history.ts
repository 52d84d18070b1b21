import type { CommandNumber } from '#core/ids';
import { undoTarget, type OpenRun } from './open-run';

/** Leads to another run from a run that has this many commands. */
interface Link {
  readonly runId: string;
  readonly commandCount: CommandNumber;
}

/** Editing a fault makes a branch, so its undo and redo go from one run to another. They last as long as the tab. */
export class EditHistory {
  private readonly originals = new Map<string, Link>();
  private readonly undone = new Map<string, Link>();

  constructor(private readonly exists: (runId: string) => boolean) {}

  noteEdit(original: OpenRun, edited: OpenRun): void {
    this.originals.set(edited.run.runId, linkFrom(edited, original));
  }

  noteUndo(original: OpenRun, edited: OpenRun): void {
    this.undone.set(original.run.runId, linkFrom(original, edited));
  }

  endRedo(runId: string): void {
    this.undone.delete(runId);
  }

  /** The run that undo opens; null if it would undo a command, or nothing. */
  undoOf(open: OpenRun): string | null {
    const link = this.originals.get(open.run.runId);
    return link && undoTarget(open) < link.commandCount && this.exists(link.runId)
      ? link.runId
      : null;
  }

  /** The same for redo. */
  redoOf({ run, track }: OpenRun): string | null {
    const link = this.undone.get(run.runId);
    return link?.commandCount === track.commands.length && this.exists(link.runId)
      ? link.runId
      : null;
  }
}

function linkFrom(from: OpenRun, to: OpenRun): Link {
  return { runId: to.run.runId, commandCount: from.track.commands.length };
}
