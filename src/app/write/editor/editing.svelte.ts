import type { RunInfo } from '#worker/protocol/index';
import type { LoadedLesson } from '#worker/protocol/lessons';
import { isOwn } from '#worker/protocol/run-kind';
import { readSaved, removeSaved, writeSaved } from '../../ui/local-storage';

const STORAGE_KEY = 'isrscope.editor';

/** What the rest of the page needs of the editor, whose code it does not load. */
interface OpenEditor {
  /** Stores the newest text. Resolves with the error that only the page knows of, if there is one. */
  settle(): Promise<{ reason: string; mistake: { lessonId: string; line: number } } | null>;
  showLine(line: number): void;
}

/** Which lesson this tab is editing. The editor stays open across reloads, and shows whenever that lesson is on screen. */
class Editing {
  /** The editor's share of the window's width, in percent. */
  width = $state(30);
  /** The served file as it was last saved. The editor shows its text, and cannot change it. */
  served = $state.raw<(LoadedLesson & { readonly name: string }) | null>(null);
  /** Whether only the served file's mistakes have opened the editor. */
  isOpenForMistakes = false;
  /** The editor on the screen. */
  editor: OpenEditor | null = null;
  private lessonId = $state(readSaved(STORAGE_KEY, 'tab'));

  /** The id of the edited lesson if this is its run; otherwise null. */
  lessonOf(run: RunInfo | null): string | null {
    return run !== null && !isOwn(run) && run.scenarioId === this.lessonId ? this.lessonId : null;
  }

  open(lessonId: string, { forMistakes = false } = {}): void {
    this.lessonId = lessonId;
    this.isOpenForMistakes = forMistakes;
    if (!forMistakes) writeSaved(STORAGE_KEY, lessonId, 'tab');
  }

  close(): void {
    this.lessonId = null;
    removeSaved(STORAGE_KEY, 'tab');
  }
}

export const editing = new Editing();
