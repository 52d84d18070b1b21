import type { EditedLesson } from '#worker/protocol/lessons';
import type { Session } from '../../run/session.svelte';
import { setUnstored } from './unstored';

/** A pause in typing, and the longest that typing without one stays unsaved. */
const PAUSE_MS = 150;
const UNSAVED_MS = 1_000;

/** Stores a text as it is typed. There is one save at a time, which takes the newest text. */
export class Draft {
  saved: EditedLesson;
  /** Whether the text has changed since the last save began. */
  private isDirty = $state(false);
  private saving = $state.raw<Promise<void> | null>(null);
  /** True from the start of a save until the worker has accepted it. */
  hasFailed = $state(false);
  private timer = 0;
  private dirtySince = 0;

  readonly status = $derived.by(() => {
    if (!this.isCurrent) return 'saving';
    return this.saved.isStored && !this.hasFailed ? 'saved' : 'notStored';
  });

  /** `onsaved` is called once the newest text is stored, and is told whether another tab's version has become a copy. */
  constructor(
    private readonly session: Session,
    saved: EditedLesson,
    private readonly text: () => string,
    private readonly onsaved: (hasCopied: boolean) => Promise<void>,
  ) {
    this.saved = $state.raw(saved);
    setUnstored(saved.id, !saved.isStored);
  }

  /** Whether `saved` describes the text in the editor. */
  get isCurrent(): boolean {
    return !this.isDirty && this.saving === null;
  }

  changed(): void {
    const now = performance.now();
    if (!this.isDirty) this.dirtySince = now;
    this.isDirty = true;
    setUnstored(this.saved.id, true);
    clearTimeout(this.timer);
    const waitMs = Math.min(PAUSE_MS, this.dirtySince + UNSAVED_MS - now);
    this.timer = window.setTimeout(() => void this.save(), waitMs);
  }

  /** Resolves once the newest text is stored and shown, or has failed to be. */
  readonly save = async (): Promise<void> => {
    clearTimeout(this.timer);
    if (this.isDirty)
      this.saving ??= this.saveNewest().finally(() => {
        this.saving = null;
        setUnstored(this.saved.id, this.status !== 'saved');
      });
    await this.saving;
  };

  private async saveNewest(): Promise<void> {
    const { session } = this;
    await session.busyWith(async () => {
      let hasCopied = false;
      while (this.takeChange()) {
        const { id, checksum } = this.saved;
        this.hasFailed = true;
        const saved = await session.request({
          type: 'saveLesson',
          id,
          checksum,
          text: this.text(),
          ...(session.run?.scenarioId === id && { title: session.run.title }),
        });
        this.saved = saved;
        hasCopied ||= saved.hasCopied;
        this.hasFailed = false;
        if (this.isDirty) continue;
        await this.onsaved(hasCopied);
        hasCopied = false;
      }
    });
  }

  private takeChange(): boolean {
    const { isDirty } = this;
    this.isDirty = false;
    return isDirty;
  }
}
