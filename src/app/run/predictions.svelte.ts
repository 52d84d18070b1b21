import { SvelteMap } from 'svelte/reactivity';
import type { QuestionInfo, RunInfo } from '../../worker/protocol';
import { FirstAnswers } from './first-answers';
import { shownFrame } from './motion';
import type { Session } from './session.svelte';

/** The prediction question at the playhead, and the choices made during this visit. */
export class Predictions {
  readonly firstAnswers = new FirstAnswers();
  private readonly choices = new SvelteMap<string, number>();

  /** A question waits for its picture to be complete. */
  readonly question: QuestionInfo | null = $derived.by(
    () =>
      this.session.run?.questions.find(({ askedAt }) => askedAt === this.session.restsAt) ?? null,
  );
  private readonly key: string | null = $derived.by(() => {
    const { run } = this.session;
    return run === null || this.question === null ? null : keyOf(run, this.question);
  });
  /** The index of the chosen answer to {@link question}. */
  readonly choice: number | null = $derived.by(() =>
    this.key === null ? null : (this.choices.get(this.key) ?? null),
  );
  /** While the question is unanswered, the frame after which everything is hidden. */
  readonly blankAfter: number | null = $derived.by(() =>
    this.question !== null && this.asksQuestions() && this.choice === null
      ? this.question.askedAt
      : null,
  );
  /** The frame of the first unanswered question whose answer the picture has not reached. */
  readonly nextUnansweredAt: number | null = $derived.by(() => {
    const { moment } = this.session;
    const shown = moment === null ? 0 : shownFrame(moment).index;
    return this.unanswered.find(({ answeredAt }) => answeredAt > shown)?.askedAt ?? null;
  });
  /** That question and the unanswered ones after it. The timeline hides what would answer them. */
  readonly open: readonly QuestionInfo[] = $derived.by(() =>
    this.unanswered.filter(({ askedAt }) => askedAt >= (this.nextUnansweredAt ?? Infinity)),
  );
  private readonly unanswered: readonly QuestionInfo[] = $derived.by(() => {
    const { run } = this.session;
    if (run === null || !this.asksQuestions()) return [];
    return run.questions.filter((question) => !this.choices.has(keyOf(run, question)));
  });

  constructor(
    private readonly session: Session,
    private readonly asksQuestions: () => boolean,
  ) {}

  readonly choose = (choice: number): void => {
    if (this.key === null || this.question === null) return;
    this.choices.set(this.key, choice);
    const scenarioId = this.session.run?.scenarioId ?? null;
    if (scenarioId !== null) this.firstAnswers.remember(scenarioId, this.question, choice);
  };

  /** Withdraws the choice, so that the question can be answered again. */
  readonly reset = (): void => {
    if (this.key !== null) this.choices.delete(this.key);
  };
}

function keyOf(run: RunInfo, question: QuestionInfo): string {
  return `${run.runId} ${question.step}`;
}
