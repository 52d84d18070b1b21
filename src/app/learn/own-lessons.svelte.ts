import { untrack } from 'svelte';
import type { OwnLessons } from '#worker/protocol/lessons';
import { isOwn } from '#worker/protocol/run-kind';
import type { RunContext } from '../run/context';
import { setUnstored } from '../write/editor/unstored';
import t from '#texts/my-lessons';

/** The user's lessons, and what can be done to them in their list. */
export class OwnLessonList {
  entries = $state.raw<OwnLessons['entries']>([]);
  damaged = $state.raw<OwnLessons['damaged']>([]);

  /** Create the list while a component initializes. */
  constructor(private readonly context: RunContext) {
    $effect(() => {
      // The catalogue changes when a file brings lessons.
      context.session.catalogue;
      untrack(() => void this.refresh());
    });
  }

  private async refresh(): Promise<void> {
    const { session } = this.context;
    await session.attempt(async () => {
      const { entries, damaged } = await session.request({ type: 'ownLessons' });
      this.entries = entries;
      this.damaged = damaged;
    });
  }

  async rename(id: string, title: string): Promise<void> {
    await this.change(() => this.context.session.request({ type: 'renameLesson', id, title }));
  }

  async duplicate(id: string): Promise<void> {
    await this.change(() => this.context.session.request({ type: 'copyLesson', id }));
  }

  /** Deletes a lesson at once, and offers to undo that. */
  async delete(id: string, title: string): Promise<void> {
    const { session, notify } = this.context;
    await this.change(async () => {
      // Otherwise the page would still offer to go back to the deleted lesson.
      if (session.run !== null && !isOwn(session.run) && session.run.scenarioId === id) {
        const scenarioId = session.catalogue?.chapters[0]?.scenarios[0]?.id ?? '';
        await session.open({ type: 'openScenario', scenarioId, at: 0 });
      }
      const { text } = await session.request({ type: 'deleteLesson', id });
      setUnstored(id, false);
      const restore = async (): Promise<void> => {
        await session.request({ type: 'restoreLesson', id, text });
        notify(t().restored(title));
      };
      notify(t().deleted(title), { label: t().undo, run: () => void this.change(restore) });
    });
  }

  private async change(request: () => Promise<unknown>): Promise<void> {
    const { session } = this.context;
    await session.attempt(async () => {
      await request();
      await session.refreshCatalogue();
    });
  }
}
