import type { Command } from '#core/command';
import type { CommandNumber } from '#core/ids';
import type { AwaitedRecord } from '#lessons/awaited-record';
import { insertCommand, type Cut } from '#lessons/edit';
import { endAtLastStep, playsPastLastStep } from '#lessons/ending';
import type { Probe, ProbeValue, Scenario } from '#lessons/scenario';
import { TRY_LABEL, tryLabel } from '#input/try-position';
import { optionsOf, valuesOf } from '#lessons/try-it/try-it';
import type { EditedLesson, LessonReview } from '#worker/protocol/lessons';
import { isOwn, tryItOf } from '#worker/protocol/run-kind';
import type { RunContext } from '../../run/context';
import { RejectedRequest } from '../../run/simulator';
import { editing } from './editing.svelte';
import t from '#texts/editor';

const UNDO_MAX = 200;

/** A changed lesson, and the command to show once its run has been recomputed. */
export interface Edit {
  readonly lesson: Scenario;
  readonly commandNumber?: CommandNumber;
}

/** The editor that was open last. It keeps its undo history while the user presents the lesson or visits Learn. */
let latest: LessonEditor | null = null;

/** A lesson with its undo history. Every change is saved at once, and saves run one after the other. */
export class LessonEditor {
  lesson: Scenario;
  /** Counts undos and redos, after which an input shows the lesson again instead of what was typed. */
  restores = $state(0);
  /** A lesson that was written to play on after its last step does so until its author says otherwise. */
  private readonly playsOn: boolean;
  private saved: EditedLesson;
  private past = $state.raw<readonly Scenario[]>([]);
  private future = $state.raw<readonly Scenario[]>([]);
  private pending = $state(0);
  /** The version of `lesson` that the worker accepted last. */
  private accepted: Scenario;
  /** The input that was typed into last. Consecutive changes of one input are undone together. */
  private typedField: string | null = null;
  private queue: Promise<unknown> = Promise.resolve();
  /** The newest proposal. It replaces those of its input that still wait, and Undo waits for it. */
  private proposed: { readonly field: string; readonly done: Promise<unknown> } | null = null;
  private isRecomputing = false;

  readonly review: LessonReview = $derived.by(() => this.saved.review);
  readonly canUndo = $derived(this.past.length > 0);
  readonly canRedo = $derived(this.future.length > 0);
  readonly status = $derived.by(() =>
    this.pending > 0 ? 'saving' : this.saved.isStored ? 'saved' : 'notStored',
  );
  /** The command that ends at the playhead; -1 in the middle of a command. */
  readonly currentCommand: CommandNumber = $derived.by(() =>
    this.review.commands.findIndex(({ frame }) => frame === this.context.session.index),
  );

  private constructor(
    private readonly context: RunContext,
    saved: EditedLesson,
  ) {
    this.saved = $state.raw(saved);
    this.lesson = $state.raw(saved.lesson);
    this.accepted = saved.lesson;
    this.playsOn = playsPastLastStep(saved.lesson);
  }

  /** Null if the lesson cannot be loaded; the session then shows why. */
  static async open(context: RunContext, id: string): Promise<LessonEditor | null> {
    const { session } = context;
    await latest?.queue;
    const isLoaded = await session.attempt(async () => {
      const saved = await session.request({ type: 'loadLesson', id });
      if (latest?.context === context && latest.saved.checksum === saved.checksum)
        latest.saved = saved;
      else latest = new LessonEditor(context, saved);
    });
    if (!isLoaded) editing.close();
    return isLoaded ? latest : null;
  }

  /** A change of a text. `field` identifies its input. */
  type(field: string, lesson: Scenario): void {
    this.change(lesson, field);
    void this.save();
  }

  /**
   * Any other change. `make` runs once the earlier changes are saved, so that it sees their review. A change that is
   * requested while another is being computed is dropped, because its command number may mean another command by then.
   */
  async edit(make: (lesson: Scenario) => Edit | Promise<Edit>): Promise<void> {
    if (this.isRecomputing) return;
    this.isRecomputing = true;
    this.context.player.stop();
    await this.queue;
    await this.context.session.attempt(async () => {
      const { lesson, commandNumber } = await make(this.lesson);
      if (lesson !== this.lesson) this.change(lesson, null);
      await this.save(commandNumber);
    });
    this.isRecomputing = false;
  }

  /**
   * A change of an input whose value can be wrong. The worker checks it first, so a wrong one never enters the lesson
   * or its history. Resolves with the reason, or with null once it is saved.
   */
  propose(field: string, make: (lesson: Scenario) => Scenario): Promise<string | null> {
    const { session } = this.context;
    const done: Promise<string | null> = this.enqueue(async () => {
      if (this.proposed?.field === field && this.proposed.done !== done) return null;
      const lesson = make(this.lesson);
      if (JSON.stringify(lesson) === JSON.stringify(this.lesson)) return null;
      try {
        await session.request({ type: 'checkLesson', lesson });
      } catch (error) {
        if (error instanceof RejectedRequest) return error.failure.reason;
        throw error;
      }
      // It is made again, because a text may have been typed during the check.
      this.change(make(this.lesson), field);
      if (!(await this.store())) return session.failure?.reason ?? null;
      await this.showRun();
      return null;
    });
    this.proposed = { field, done };
    return done;
  }

  /** Opens the Try it, with its slider and its switch where they are if it still has those values. */
  readonly showTryIt = async (): Promise<void> => {
    const { session } = this.context;
    const { id: scenarioId, tryIt } = this.saved.lesson;
    if (tryIt === undefined) return;
    const shown = tryItOf(session.run);
    const stays =
      shown &&
      valuesOf(tryIt.slider).includes(shown.value) &&
      optionsOf(tryIt).includes(shown.option);
    await session.open({
      type: 'openScenario',
      scenarioId,
      at: stays ? tryLabel(shown) : TRY_LABEL,
    });
  };

  /** Ends a lesson at its last step, unless it was written to play on. */
  readonly ended = (lesson: Scenario): Scenario =>
    this.playsOn && lesson.afterEnd === undefined ? lesson : endAtLastStep(lesson);

  /** The lesson with one more command at the playhead. */
  async withCommandAtPlayhead(command: Command): Promise<Edit> {
    const { cut } = await this.cutAtPlayhead();
    return {
      lesson: insertCommand(this.lesson, cut, command),
      commandNumber: cut.commandNumber + 1,
    };
  }

  readonly undo = async (): Promise<void> => {
    await this.proposed?.done;
    const previous = this.past.at(-1);
    if (previous === undefined) return;
    this.past = this.past.slice(0, -1);
    this.future = [...this.future, this.lesson];
    this.restore(previous);
  };

  readonly redo = async (): Promise<void> => {
    await this.proposed?.done;
    const next = this.future.at(-1);
    if (next === undefined) return;
    this.future = this.future.slice(0, -1);
    this.past = [...this.past, this.lesson];
    this.restore(next);
  };

  /** Moves the playhead to the end of a command. */
  async show(commandNumber: CommandNumber): Promise<void> {
    this.context.player.stop();
    await this.save(commandNumber);
  }

  /** Where a step that is marked at the playhead would end, and what has happened since the step before. */
  async cutAtPlayhead(): Promise<{
    readonly cut: Cut;
    readonly sentence: string;
    readonly name: string;
  }> {
    const { session } = this.context;
    const { index: frame, run } = session;
    const from = (run?.steps.findLast((step) => step.frame < frame)?.frame ?? -1) + 1;
    return await session.request({ type: 'lessonCut', frame, from });
  }

  /** The right answer to a question before a command, then plausible wrong ones. */
  async answers(commandNumber: CommandNumber, about: Probe): Promise<readonly ProbeValue[]> {
    const { id } = this.saved.lesson;
    return (await this.context.session.request({ type: 'lessonAnswers', id, commandNumber, about }))
      .answers;
  }

  /** The write whose response a question before a command can ask about; null if there is none. */
  async awaited(commandNumber: CommandNumber): Promise<AwaitedRecord | null> {
    const { session } = this.context;
    const id = await this.savedId();
    let found: AwaitedRecord | null = null;
    await session.attempt(async () => {
      found = (await session.request({ type: 'lessonAwaited', id, commandNumber })).record;
    });
    return found;
  }

  /** Resolves with the lesson's id once every change is saved. */
  async savedId(): Promise<string> {
    await this.queue;
    return this.saved.lesson.id;
  }

  private change(lesson: Scenario, field: string | null): void {
    if (field === null || field !== this.typedField) {
      this.past = [...this.past.slice(1 - UNDO_MAX), this.lesson];
    }
    this.future = [];
    this.typedField = field;
    this.lesson = lesson;
  }

  /** Shows the first command that the undo or redo changes, so that the user sees its effect. */
  private restore(lesson: Scenario): void {
    const old = this.lesson;
    this.restores += 1;
    const changed = lesson.steps.findIndex((entry, index) => entry !== old.steps[index]) + 1;
    this.typedField = null;
    this.lesson = lesson;
    this.context.player.stop();
    void this.save(changed > 0 || lesson.start !== old.start ? changed : undefined);
  }

  private async save(commandNumber?: CommandNumber): Promise<void> {
    await this.enqueue(async () => {
      if (await this.store()) await this.showRun(commandNumber);
    });
  }

  private enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
    this.pending += 1;
    const done = this.queue.then(work).finally(() => (this.pending -= 1));
    this.queue = done.catch(() => undefined);
    return done;
  }

  private async store(): Promise<boolean> {
    const { lesson, context } = this;
    if (lesson === this.accepted) return true;
    const { checksum, lesson: stored } = this.saved;
    const isAccepted = await context.session.attempt(async () => {
      const request = { lesson: { ...lesson, id: stored.id }, checksum };
      this.saved = await context.session.request({ type: 'saveLesson', ...request });
      this.accepted = lesson;
    });
    if (!isAccepted) {
      // The session shows why. The rejected change must not block later ones, and Redo still has it.
      if (this.past.at(-1) === this.accepted) this.past = this.past.slice(0, -1);
      this.future = [...this.future, this.lesson];
      this.typedField = null;
      this.lesson = this.accepted;
    } else if (this.saved.lesson.id !== stored.id) {
      await this.showRun(undefined, stored.id);
      editing.open(this.saved.lesson.id);
      context.notify(t().changedInAnotherTab);
    }
    return isAccepted;
  }

  /** Opens the lesson's run if its commands have changed, unless the user has left the lesson `shownId`. */
  private async showRun(
    commandNumber?: CommandNumber,
    shownId = this.saved.lesson.id,
  ): Promise<void> {
    const { session } = this.context;
    const { lesson, runId, review } = this.saved;
    if (session.run === null || isOwn(session.run) || session.run.scenarioId !== shownId) return;
    if (session.run.kind === 'tryIt' && lesson.tryIt && commandNumber === undefined)
      return this.showTryIt();
    const last = review.commands.at(-1)?.frame ?? 0;
    const frame =
      commandNumber === undefined ? undefined : (review.commands[commandNumber]?.frame ?? last);
    if (session.run.runId !== runId) {
      const at = frame ?? Math.min(session.index, last);
      await session.open({ type: 'openScenario', scenarioId: lesson.id, at });
    } else if (frame !== undefined) await session.seek(frame);
  }
}
