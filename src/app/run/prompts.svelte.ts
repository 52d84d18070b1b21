import type { ProbeValue } from '#lessons/scenario';
import type { QuestionInfo } from '#worker/protocol/index';
import type { Opening } from './opening.svelte';
import type { Player } from './player.svelte';
import type { Predictions } from './predictions.svelte';
import type { Session } from './session.svelte';

type Prompt = 'problem' | 'question' | 'guess' | 'verdict';

/**
 * Chooses the prompt that takes the place of a step's caption. One frame can have several texts, and Next goes through them before
 * it plays on:
 *
 *     frame 0          a later frame      on the way   the answer's frame
 *     problem, step    step, question     guess        verdict, step, question
 */
export class Prompts {
  private hasProblems = $state(false);
  private hasQuestions = $state(false);
  /**
   * The command number of the question that is shown in place of its step. `unread` is that of the verdict that is still to be
   * read.
   */
  private posed = $state<number | null>(null);
  private unread = $state<number | null>(null);

  readonly current: Prompt | null = $derived.by(() => {
    const { question, played } = this.predictions;
    if (this.hasProblems && this.opening.isShown) return 'problem';
    if (!this.hasQuestions) return null;
    if (played?.question.commandNumber === this.unread)
      return this.session.restsAt === played.question.answeredAt ? 'verdict' : 'guess';
    return question !== null && (this.posed === question.commandNumber || !this.isNarrated)
      ? 'question'
      : null;
  });

  /** The questions whose answers the timeline hides. While a guess is played, the frames ahead of the playhead stay hidden too. */
  readonly unrevealed: Predictions['open'] = $derived.by(() => {
    const { open, played } = this.predictions;
    return this.current === 'guess' && played !== null
      ? [{ ...played.question, askedAt: this.session.index - 1 }, ...open]
      : open;
  });

  private readonly isNarrated: boolean = $derived.by(() => {
    const { run, restsAt } = this.session;
    return run?.steps.some(({ frame, text }) => frame === restsAt && text !== null) === true;
  });

  constructor(
    private readonly session: Session,
    private readonly player: () => Player,
    private readonly predictions: Predictions,
    private readonly opening: Opening,
  ) {}

  /** Whether the lesson's problem is shown as a prompt of its own, before the first step. */
  get separatesProblem(): boolean {
    return this.hasProblems && (this.session.run?.symptomAt ?? null) !== null;
  }

  /** Enables the prompt for a lesson's problem. Attach it, like `showQuestions`, to a component that shows such prompts. */
  readonly showProblems = (): (() => void) => {
    this.hasProblems = true;
    return () => (this.hasProblems = false);
  };

  readonly showQuestions = (): (() => void) => {
    this.hasQuestions = true;
    return () => (this.hasQuestions = false);
  };

  /** Answers the question at the playhead, and plays what happens. */
  readonly guess = (answer: ProbeValue): void => {
    const { question } = this.predictions;
    if (question === null) return;
    this.predictions.guess(answer);
    this.unread = question.commandNumber;
    this.player().playToFrame(question.answeredAt);
  };

  /** Shows the question at the playhead. Returns whether that changed anything. */
  readonly pose = (): boolean => {
    const { question } = this.predictions;
    if (!this.hasQuestions || question === null || this.current === 'question') return false;
    this.unread = null;
    this.posed = question.commandNumber;
    return true;
  };

  /** Shows the next or previous text of the current frame. Returns false if there is none, so that the playhead has to move. */
  turn(direction: -1 | 1): boolean {
    // A key can be pressed again before the frame of the last press has arrived.
    if (this.session.wanted !== this.session.restsAt) return false;
    return direction === 1 ? this.forward() : this.back();
  }

  /** Resets the prompts, so that a frame begins with its step's caption again. Call this when the playhead has moved. */
  onFrameChanged(): void {
    const { question, played } = this.predictions;
    if (question?.commandNumber !== this.posed) this.posed = null;
    if (played?.question.commandNumber !== this.unread) this.unread = null;
  }

  private forward(): boolean {
    if (this.current === 'problem') {
      void this.opening.rewind();
      return true;
    }
    const staysHere = this.isNarrated || this.session.restsAt === this.session.lastFrame;
    if (this.current !== 'verdict' || !staysHere) return this.pose();
    this.unread = null;
    return true;
  }

  private back(): boolean {
    const { played } = this.predictions;
    if (this.current === 'question' && this.isNarrated) this.posed = null;
    else if (this.current === 'verdict' && played !== null) this.askAgain(played.question);
    else if (this.hasProblems && this.opening.isAtStart) this.opening.reopen();
    else return false;
    return true;
  }

  private askAgain({ commandNumber, askedAt }: QuestionInfo): void {
    this.posed = commandNumber;
    this.player().seek(askedAt);
  }
}
