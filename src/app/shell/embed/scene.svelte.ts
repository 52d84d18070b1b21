import type { RunCue } from '#app/show/cues/cue';
import { Cursor } from '#app/show/cues/cursor.svelte.ts';
import { Movement } from '#app/show/cues/movement.svelte.ts';
import { cuesOfRun } from '#app/show/cues/run-cues';
import type { QuestionInfo } from '#analysis/reports/index';
import type { RunContext } from '../../run/context';
import { WHOLE_RUN, type FrameRange } from './step-range';

/** The part of a run that an embed shows, through which a clicker moves as it does in a presentation. */
export class EmbeddedScene {
  /** The range that the URL gave for the lesson. */
  lessonRange = $state.raw(WHOLE_RUN);
  /** The question that a press has led to. It is shown once the playhead rests there. */
  private asked = $state.raw<QuestionInfo | null>(null);
  private wasPlaying = false;
  private readonly movement: Movement;

  /** A Try it has frames of its own, which are all shown. */
  readonly range: FrameRange = $derived.by(() =>
    this.context.session.run?.kind === 'tryIt' ? WHOLE_RUN : this.lessonRange,
  );
  readonly cues: readonly RunCue[] = $derived.by(() => {
    const { run } = this.context.session;
    if (run === null || run.kind === 'tryIt') return [];
    const { first, last } = this.range;
    const questions = this.asksQuestions() ? run.questions : [];
    return cuesOfRun({ ...run, questions }, first).filter(
      // A question at the last step is about a step that is not shown.
      (cue) => (cue.kind === 'question' ? cue.question.answeredAt : cue.frame) <= last,
    );
  });
  private readonly cursor = new Cursor(() => this.cues);
  /** The question that a press has put on screen. */
  readonly question: QuestionInfo | null = $derived.by(() => {
    const { session, player } = this.context;
    return !player.playing && this.asked?.askedAt === session.restsAt ? this.asked : null;
  });

  constructor(
    private readonly context: RunContext,
    private readonly asksQuestions: () => boolean,
  ) {
    this.movement = new Movement(context, () => this.cues);
  }

  /** The cue that a press leads to. It counts from where the playhead is going, which the host can change too. */
  private towards(direction: -1 | 1): RunCue | undefined {
    const { session, player, prompts } = this.context;
    const frame = player.target;
    const isPosed = prompts.current === 'question' && session.restsAt === frame;
    const asks = isPosed || this.asked?.askedAt === frame;
    const reached = this.cues.findLast(
      (cue) => cue.frame < frame || (cue.frame === frame && (asks || cue.kind === 'step')),
    );
    const isAtIt = reached?.frame === frame;
    return direction === -1 && !isAtIt ? reached : this.cursor.towards(direction, reached);
  }

  /** Whether a press in this direction stays within the scene. */
  canGo(direction: -1 | 1): boolean {
    const hasMore = this.context.prompts.excursion?.hasMore(direction) === true;
    return hasMore || this.towards(direction) !== undefined;
  }

  /** One press. Returns false if there is no cue left. */
  go(direction: -1 | 1): boolean {
    const { prompts, player } = this.context;
    if (direction === 1 && prompts.submitMarks()) return true;
    if (prompts.isCovered && this.asked === null && prompts.excursion?.turn(direction)) return true;
    const cue = this.towards(direction);
    if (cue === undefined) return false;
    const isOnTheWay = this.asked?.askedAt === player.target && this.question === null;
    if (direction === -1) this.jumpTo(cue);
    // A question appears only at rest, and an early press must not skip it.
    else if (isOnTheWay) this.movement.hurry();
    else {
      this.asked = cue.kind === 'question' ? cue.question : null;
      this.movement.playTo(cue.frame);
    }
    return true;
  }

  readonly jumpTo = (cue: RunCue | undefined): void => {
    if (cue === undefined) return;
    const { prompts } = this.context;
    if (prompts.current === 'question' && cue.kind === 'step') prompts.turn(-1);
    this.asked = cue.kind === 'question' ? cue.question : null;
    this.movement.jumpTo(cue.frame);
  };

  /** Keeps the playhead in the range, whatever has moved it. Call this when it has moved, started or stopped. */
  confine(): void {
    const { session, player } = this.context;
    const { first, last } = this.range;
    const { wanted } = session;
    const startsOver = player.playing && (wanted < first || (!this.wasPlaying && wanted >= last));
    this.wasPlaying = player.playing;
    if (this.asked?.askedAt !== player.target) this.asked = null;
    if (startsOver || wanted < first) player.seek(first);
    else if (wanted > last) player.seek(last);
    if (startsOver && first < last) player.playOn();
  }
}
