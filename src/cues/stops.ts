import type { FrameIndex } from '#core/ids';
import t from '#texts/present';
import type { StepInfo, QuestionInfo, RunInfo } from '#worker/protocol/index';

/** A place at which a presentation stands still: one press leads from one to the next. */
export interface Stop {
  readonly frame: FrameIndex;
  /** Null at a question, and where a question is answered by a step without a label. */
  readonly step: StepInfo | null;
  /** The question that takes the caption's place here. */
  readonly asks: QuestionInfo | null;
  /** The question that this step answers. */
  readonly answers: QuestionInfo | null;
}

/** Where a presentation is: a frame, and whether its question is shown. */
export interface PresentationPosition {
  readonly frame: FrameIndex;
  readonly asking: boolean;
}

/** The stops of a run in order: its steps, with each question one key press before the step that answers it. */
export function stopsOf(run: Pick<RunInfo, 'steps' | 'questions'> | null): readonly Stop[] {
  if (run === null) return [];
  const { steps, questions } = run;
  const answered = (frame: FrameIndex): QuestionInfo | null =>
    questions.find(({ answeredAt }) => answeredAt === frame) ?? null;
  const narrated = steps.map((step) => ({
    frame: step.frame,
    step,
    asks: null,
    answers: answered(step.frame),
  }));
  const asked = questions.map((asks) => ({
    frame: asks.askedAt,
    step: null,
    asks,
    answers: null,
  }));
  const bare = questions
    .filter(({ answeredAt }) => !steps.some(({ frame }) => frame === answeredAt))
    .map((answers) => ({ frame: answers.answeredAt, step: null, asks: null, answers }));
  return [...narrated, ...asked, ...bare].sort(
    (a, b) => orderOf(positionOf(a)) - orderOf(positionOf(b)),
  );
}

/** The stops that lead to the step with this label: any questions since the previous step, then the step itself. */
export function stopsTo(stops: readonly Stop[], label: string): readonly Stop[] {
  const end = stops.findIndex(({ step }) => step?.label === label);
  const before = stops.slice(0, Math.max(0, end)).findLastIndex(({ step }) => step !== null);
  return stops.slice(before + 1, end + 1);
}

/** The place of a stop. */
export function positionOf(stop: Stop): PresentationPosition {
  return { frame: stop.frame, asking: stop.asks !== null };
}

/** A question comes after the frame before which it is asked. */
function orderOf({ frame, asking }: PresentationPosition): number {
  return frame * 2 + (asking ? 1 : 0);
}

/** The stop after (1) or before (-1) a place, which need not be a stop itself; null: there is none. */
export function stopFrom(
  stops: readonly Stop[],
  place: PresentationPosition,
  direction: -1 | 1,
): Stop | null {
  const here = orderOf(place);
  const found =
    direction === 1
      ? stops.find((stop) => orderOf(positionOf(stop)) > here)
      : stops.findLast((stop) => orderOf(positionOf(stop)) < here);
  return found ?? null;
}

/** The letter that the audience sees for a choice. */
export function letterOf(choice: number): string {
  return String.fromCharCode(65 + choice);
}

/** The right choice of a question in words: the choices are gone when it is answered. */
export function answerLine({ choices, right }: QuestionInfo): string {
  return t().rightChoice(choices[right]?.label ?? '');
}
