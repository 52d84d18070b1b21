import { CHAPTER_LESSONS } from '#content/chapter';
import { COURSE_PARTS, partOf, type CoursePart } from '#content/course/order';
import { TRY_LABEL } from '#input/try-position';
import { isOwnLessonId, isUserLessonId } from '#lessons/user-lesson';
import type { ConclusionInfo, ExerciseSummary } from '#worker/protocol/index';
import type { RunContext } from '../../run/context';
import type { CaptionButton } from '../../drawing';
import type { ActiveExercise } from '../../run/active-exercise.svelte';
import t from '#texts/lesson-ending';

/** What follows the last step of a lesson: its Try it, the takeaway, the challenge, and then the next lesson. */
export class LessonEnding {
  private wantsTakeaway = $state(false);

  readonly conclusion: ConclusionInfo | null = $derived.by(
    () => this.context.session.run?.conclusion ?? null,
  );
  private readonly atLastStep: boolean = $derived.by(() => {
    const { run, restsAt, lastFrame } = this.context.session;
    return (
      run?.isOwn === false &&
      run.tryIt === null &&
      restsAt === lastFrame &&
      this.context.prompts.current === null
    );
  });
  /** What the caption shows instead of the narration. */
  readonly part: 'takeaway' | 'challenge' | null = $derived.by(() => {
    const { run, index } = this.context.session;
    if (run === null || this.conclusion === null) return null;
    const { startsAt, hasChallenge } = this.conclusion;
    const isOpen = run.isOwn
      ? run.attemptId !== null && index >= startsAt
      : this.exercise.id === run.scenarioId && index === startsAt;
    if (hasChallenge && isOpen) return 'challenge';
    return this.atLastStep && this.wantsTakeaway ? 'takeaway' : null;
  });
  readonly isSolved: boolean = $derived.by(
    () => this.context.session.index >= (this.conclusion?.solvedAt ?? Infinity),
  );
  /** Whether moves have been made since the clock last ran. */
  readonly hasMoves: boolean = $derived.by(() => {
    const { session } = this.context;
    const last = session.run?.isOwn === true ? session.run.commands.at(-1) : undefined;
    return last?.frame === session.lastFrame && !['advanceClock', 'runUntil'].includes(last.label);
  });

  /** Those of MiniKafka's chapter that start from this lesson. */
  readonly exercises: readonly ExerciseSummary[] = $derived.by(() => {
    const { run, catalogue } = this.context.session;
    return catalogue?.exercises.filter(({ scenarioId }) => scenarioId === run?.scenarioId) ?? [];
  });

  private readonly isUserLesson: boolean = $derived.by(() =>
    isUserLessonId(this.context.session.run?.scenarioId ?? ''),
  );
  private readonly coursePart: CoursePart = $derived.by(
    () => partOf(this.context.session.run?.scenarioId) ?? COURSE_PARTS[0],
  );
  /** The id of the following lesson; null after the last one of a part, and outside the course. */
  readonly nextLessonId: string | null = $derived.by(() => {
    if (this.isUserLesson) return null;
    const scenarioId = this.context.session.run?.scenarioId;
    const chapter = CHAPTER_LESSONS.map(({ id }) => id);
    const lessons = chapter.some((id) => id === scenarioId) ? chapter : this.coursePart.lessons;
    return lessons[lessons.findIndex((id) => id === scenarioId) + 1] ?? null;
  });

  constructor(
    private readonly context: RunContext,
    private readonly exercise: ActiveExercise,
    readonly openExercise: (exerciseId: string) => void,
  ) {}

  /** Replaces the caption's Back button. */
  get back(): CaptionButton | undefined {
    const { run } = this.context.session;
    if (run?.tryIt) return { label: t().backButton, perform: () => void this.openLastStep(false) };
    if (this.part === null) return undefined;
    if (this.part === 'takeaway' && run?.hasTryIt === true)
      return { label: t().backButton, perform: this.openTryIt };
    if (this.part === 'challenge' && this.context.session.run?.isOwn === true) {
      return { label: t().tryAgainButton, perform: this.startChallenge };
    }
    return { label: t().backButton, perform: this.goBack };
  }

  /** Replaces the caption's Next button. */
  get next(): CaptionButton | undefined {
    const label = this.nextLessonId === null ? t().finishButton : t().nextLessonButton;
    if (this.part === 'challenge') {
      const { session, commands } = this.context;
      if (session.run?.isOwn === true && session.run.capabilities.network && !this.isSolved)
        return {
          label: t().runClockButton,
          isPrimary: this.hasMoves,
          perform: commands.runUntilSettled,
        };
      return { label, isPrimary: this.isSolved, perform: this.openNextLesson };
    }
    if (this.part === 'takeaway') {
      const exercise = this.exercises.find(({ solvedBy }) => solvedBy === null);
      if (exercise !== undefined)
        return {
          label: t().exerciseButton(exercise.number),
          isPrimary: true,
          perform: () => {
            this.openExercise(exercise.id);
          },
        };
      if (this.conclusion?.hasChallenge === false)
        return { label, isPrimary: true, perform: this.openNextLesson };
      return { label: t().challengeButton, isPrimary: true, perform: this.startChallenge };
    }
    const { run } = this.context.session;
    if (run?.tryIt?.hasConclusion === true)
      return {
        label: t().nextButton,
        isPrimary: true,
        perform: () => void this.openLastStep(true),
      };
    if (!this.atLastStep) return undefined;
    if (run?.hasTryIt === true)
      return { label: t().tryIt, isPrimary: true, perform: this.openTryIt };
    if (this.conclusion === null) return undefined;
    return { label: t().nextButton, isPrimary: true, perform: this.showTakeaway };
  }

  /** The layout runs this in an effect, so that replaying a lesson shows its narration again. */
  readonly resetWhenLeft = (): void => {
    if (!this.atLastStep) this.wantsTakeaway = false;
    const { run } = this.context.session;
    const isReplaying = run?.isOwn === false && this.part !== 'challenge';
    if (isReplaying && this.exercise.id === run.scenarioId) this.exercise.stop();
  };

  readonly reportHint = (): void => this.exercise.onhint?.();

  readonly openNextLesson = (): void => {
    this.exercise.stop();
    if (isOwnLessonId(this.context.session.run?.scenarioId ?? '')) location.hash = '#/teach';
    else if (this.isUserLesson) location.hash = '#/library';
    else if (this.exercises.length > 0) location.hash = '#/chapter';
    else if (this.nextLessonId === null) location.hash = this.coursePart.recap;
    else this.context.runs.openScenario(this.nextLessonId);
  };

  private readonly openTryIt = (): void => {
    const { session, runs } = this.context;
    runs.openScenario(session.run?.scenarioId ?? '', TRY_LABEL);
  };

  private async openLastStep(wantsTakeaway: boolean): Promise<void> {
    const { session, player } = this.context;
    const { scenarioId, tryIt } = session.run ?? {};
    if (!scenarioId || !tryIt) return;
    player.stop();
    const onshown = (): void => {
      // Commands without a caption can follow the last step.
      void session.seek(session.lastFrame).then(() => (this.wantsTakeaway = wantsTakeaway));
    };
    await session.open({ type: 'openScenario', scenarioId, at: tryIt.lastStep }, { onshown });
  }

  private readonly showTakeaway = (): void => {
    this.wantsTakeaway = true;
  };

  private readonly goBack = (): void => {
    const { session } = this.context;
    this.wantsTakeaway = this.part === 'challenge';
    this.exercise.stop();
    // A challenge can start at an earlier step.
    if (!this.atLastStep) void session.seek(session.lastFrame).then(this.showTakeaway);
  };

  private readonly startChallenge = (): void => {
    const { session, player } = this.context;
    const scenarioId = session.run?.scenarioId ?? null;
    if (scenarioId === null || this.conclusion === null) return;
    player.stop();
    const at = this.conclusion.startsAt;
    // Opening ends only once the catalogue has loaded, and a move made meanwhile must count.
    const onshown = (): void => {
      this.exercise.start(scenarioId);
    };
    void session.open({ type: 'openScenario', scenarioId, at }, { onshown });
  };
}
