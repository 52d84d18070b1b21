import type { RunInfo } from '../../../worker/protocol';
import { writeSaved, readSaved } from '../../ui/local-storage';

/** How far a scenario was taken: never opened, begun, seen to its end. */
export type Progress = 'new' | 'begun' | 'finished';

const KEY = 'isrscope.progress/1';
const SOLVED_KEY = 'isrscope.challenges/1';

/** How far the user has got in each scenario. It is saved in localStorage if the browser allows that. */
export class LessonProgress {
  private progress = $state.raw<Readonly<Record<string, Progress>>>(readProgress());
  /** The ids of the lessons whose challenge was solved. */
  private solved = $state.raw<readonly string[]>(readSolved());

  progressOf(scenarioId: string): Progress {
    return this.progress[scenarioId] ?? 'new';
  }

  hasSolvedChallenge(scenarioId: string): boolean {
    return this.solved.includes(scenarioId);
  }

  /** Takes in what other tabs have saved. */
  readonly refresh = (): void => {
    this.progress = furthest(readProgress(), this.progress);
    this.solved = [...new Set([...readSolved(), ...this.solved])];
  };

  /** Notes that frame `index` of a scenario's run was seen. */
  readonly saw = (run: RunInfo | null, index: number): void => {
    const scenarioId = run?.scenarioId ?? null;
    if (run === null || scenarioId === null) return;
    if (index >= (run.conclusion?.solvedAt ?? Infinity) && !this.hasSolvedChallenge(scenarioId)) {
      this.solved = [...new Set([...readSolved(), ...this.solved, scenarioId])];
      writeSaved(SOLVED_KEY, this.solved.join(' '));
    }
    if (run.isOwn || run.tryIt) return;
    const known = this.progressOf(scenarioId);
    const next = known === 'finished' || index >= run.frames - 1 ? 'finished' : 'begun';
    if (next === known) return;
    this.progress = furthest(readProgress(), { ...this.progress, [scenarioId]: next });
    writeSaved(KEY, JSON.stringify(this.progress));
  };
}

function furthest(
  one: Readonly<Record<string, Progress>>,
  other: Readonly<Record<string, Progress>>,
): Readonly<Record<string, Progress>> {
  const finished = Object.entries(one).filter(([, progress]) => progress === 'finished');
  return { ...one, ...other, ...Object.fromEntries(finished) };
}

function readSolved(): readonly string[] {
  return readSaved(SOLVED_KEY)?.split(' ') ?? [];
}

function readProgress(): Readonly<Record<string, Progress>> {
  try {
    const stored: unknown = JSON.parse(readSaved(KEY) ?? '{}');
    if (typeof stored !== 'object' || stored === null) return {};
    const known = Object.entries(stored).filter(
      ([, value]) => value === 'begun' || value === 'finished',
    );
    return Object.fromEntries(known);
  } catch {
    return {};
  }
}
