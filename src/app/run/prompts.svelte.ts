import type { ProbeValue } from '#documents/lessons/scenario';
import { leavesStage } from '#documents/lessons/slide';
import type { QuestionInfo, StepInfo } from '#analysis/reports/index';
import type { Player } from './player.svelte';
import type { Guess, Predictions } from './predictions.svelte';
import type { Session } from './session.svelte';

/** The cues of the step that covers the stage, which `app/show/cues/excursion.svelte.ts` plays. */
export interface Excursion {
  readonly cue: { readonly key: string } | undefined;
  readonly caption: string;
  /** What stands above the caption, such as the answer to a question. */
  readonly lead: string | undefined;
  /** Sentences that follow the caption; null while the cue plays, and on a slide. */
  readonly remarks: readonly string[] | null;
  /** Whether a press stays within the step. */
  hasMore(direction: -1 | 1): boolean;
  /** Returns false if the press is the player's, because it leads to the neighbouring step. */
  turn(direction: -1 | 1): boolean;
}

type Prompt = 'question' | 'guess';

/**
 * Chooses the prompt that takes the place of a step's caption. One frame can have several texts, and Next goes through them before
 * it plays on:
 *
 *     a frame with a question     on the way     the answer's frame
 *     step, question              guess          step, question
 *
 * The verdict on a guess is no prompt: it stands above the step, and takes no press of its own.
 */
export class Prompts {
  /** Set for a document with slides, replays or includes. Their cues come before a question at the same frame. */
  excursion = $state.raw<Excursion | null>(null);
  private hasQuestions = $state(false);
  /** The command number of the question that is shown in place of its step. */
  private posed = $state<number | null>(null);
  /** The command number of the question that was just answered, until the playhead leaves its answer. */
  private answered = $state<number | null>(null);

  /** The guess whose verdict is shown, which it is whenever the playhead rests at its answer. */
  readonly judged: Guess | null = $derived.by(() => {
    const { played } = this.predictions;
    const isAtAnswer = this.session.restsAt === played?.question.answeredAt;
    return this.hasQuestions && isAtAnswer && this.current === null ? played : null;
  });

  readonly current: Prompt | null = $derived.by(() => {
    const { question, played } = this.predictions;
    if (!this.hasQuestions) return null;
    if (played?.question.commandNumber === this.answered)
      return this.session.restsAt === played.question.answeredAt ? null : 'guess';
    return question !== null && (this.posed === question.commandNumber || !this.isNarrated)
      ? 'question'
      : null;
  });

  /** The question that is on the screen. */
  readonly question: QuestionInfo | null = $derived.by(() =>
    this.current === 'question' ? this.predictions.question : null,
  );

  /** The questions whose answers the timeline hides. While a guess is played, the frames ahead of the playhead stay hidden too. */
  readonly unrevealed: Predictions['open'] = $derived.by(() => {
    const { open, played } = this.predictions;
    return this.current === 'guess' && played !== null
      ? [{ ...played.question, askedAt: this.session.index - 1 }, ...open]
      : open;
  });

  /** The step at the playhead, if it is a slide, a replay or an include. */
  readonly covering: StepInfo | undefined = $derived.by(() => {
    const { run, index } = this.session;
    return run?.steps.find((step) => step.frame === index && leavesStage(step));
  });
  /** Whether that step covers the stage. A question is about the document's own run. */
  readonly isCovered: boolean = $derived(this.covering !== undefined && this.current === null);

  private readonly isNarrated: boolean = $derived.by(() => {
    const { run, restsAt } = this.session;
    return (
      run?.steps.some(
        (step) => step.frame === restsAt && (step.text !== null || leavesStage(step)),
      ) === true
    );
  });

  constructor(
    private readonly session: Session,
    private readonly player: () => Player,
    private readonly predictions: Predictions,
  ) {}

  /** Enables the prompts. A component that shows them runs this in an effect. */
  readonly showQuestions = (): (() => void) => {
    this.hasQuestions = true;
    return () => (this.hasQuestions = false);
  };

  /** Answers the question at the playhead, and plays what happens. */
  readonly guess = (answer: ProbeValue): void => {
    const { question } = this.predictions;
    if (question === null) return;
    this.predictions.guess(answer);
    this.answered = question.commandNumber;
    this.player().playToFrame(question.answeredAt);
  };

  /** Answers the question on the screen with the brokers that are marked on the stage. Returns false if there are none. */
  readonly submitMarks = (): boolean => {
    const { marked } = this.predictions;
    if (this.question === null || marked.length === 0) return false;
    this.guess(marked);
    return true;
  };

  /** Shows the question at the playhead. Returns whether that changed anything. */
  readonly pose = (): boolean => {
    const { question } = this.predictions;
    if (!this.hasQuestions || question === null || this.current === 'question') return false;
    this.answered = null;
    this.posed = question.commandNumber;
    return true;
  };

  /** Goes to a question, and shows it. */
  askAgain({ commandNumber, askedAt }: QuestionInfo): void {
    this.answered = null;
    this.posed = commandNumber;
    this.player().seek(askedAt);
  }

  /** Shows the next or previous text of the current frame. Returns false if there is none, so that the playhead has to move. */
  turn(direction: -1 | 1): boolean {
    // A key can be pressed again before the frame of the last press has arrived.
    if (this.session.wanted !== this.session.restsAt) return false;
    const turnsExcursion = (): boolean =>
      this.current === null && this.excursion?.turn(direction) === true;
    return direction === 1
      ? this.submitMarks() || turnsExcursion() || this.pose()
      : this.back() || turnsExcursion();
  }

  /** Resets the prompts, so that a frame begins with its step's caption again. Call this when the playhead has moved. */
  onFrameChanged(): void {
    const { question, played } = this.predictions;
    if (question?.commandNumber !== this.posed) this.posed = null;
    if (played?.question.commandNumber !== this.answered) this.answered = null;
  }

  private back(): boolean {
    if (this.current === 'question' && this.isNarrated) this.posed = null;
    else if (this.judged !== null) this.askAgain(this.judged.question);
    else return false;
    return true;
  }
}
