import { SANDBOX_GOALS, type SandboxGoal } from '#core/sandbox-goal';
import { isServedLessonId } from '#input/served-lesson';
import type { RunInfo } from '#worker/protocol/index';
import { GOALS_KEY, PROGRESS_KEY, SOLVED_KEY } from '../../ui/saved-work/keys';
import { fieldsOf, joinWords } from '../../ui/saved-work/parse';
import { savedWork } from '../../ui/saved-work/store.svelte';

/** How far a scenario was taken: never opened, begun, seen to its end. */
export type Progress = 'new' | 'begun' | 'finished';

/** How far the user has got in each scenario, and with the sandbox's goals. Progress shows once it is stored. */
export class LessonProgress {
  private readonly progress = $derived.by(() => fieldsOf(this.work.readSettled(PROGRESS_KEY)));

  /** The sandbox's goals that any run has met, in the order of their meeting. */
  readonly metGoals: readonly SandboxGoal[] = $derived.by(() =>
    (this.work.read(GOALS_KEY)?.split(' ') ?? []).flatMap((id) =>
      SANDBOX_GOALS.filter((goal) => goal === id),
    ),
  );

  constructor(private readonly work = savedWork) {}

  progressOf(scenarioId: string): Progress {
    const progress = this.progress[scenarioId];
    return progress === 'begun' || progress === 'finished' ? progress : 'new';
  }

  hasSolvedChallenge(scenarioId: string): boolean {
    return this.work.readSettled(SOLVED_KEY)?.split(' ').includes(scenarioId) ?? false;
  }

  /** Notes the goals that a run has met up to a position. Live play computes further ahead. */
  sawGoals(run: RunInfo | null, position: number): void {
    const goals = SANDBOX_GOALS.filter(
      (goal) => position >= (run?.goals[goal] ?? Infinity) && !this.metGoals.includes(goal),
    );
    if (goals.length > 0) this.work.update(GOALS_KEY, (met) => joinWords(met, ...goals));
  }

  /** Notes that frame `index` of a scenario's run was seen. */
  readonly saw = (run: RunInfo | null, index: number): void => {
    const scenarioId = run?.scenarioId ?? null;
    if (run === null || scenarioId === null) return;
    if (index >= (run.conclusion?.solvedAt ?? Infinity))
      this.work.update(SOLVED_KEY, (solved) => joinWords(solved, scenarioId));
    // Every save of a served file would add an entry.
    if (isServedLessonId(scenarioId)) return;
    const next = index >= run.frames - 1 ? 'finished' : 'begun';
    if (run.isOwn || run.tryIt || [next, 'finished'].includes(this.progressOf(scenarioId))) return;
    this.work.update(PROGRESS_KEY, (text) => {
      const all = fieldsOf(text);
      return all[scenarioId] === 'finished' ? text : JSON.stringify({ ...all, [scenarioId]: next });
    });
  };
}
