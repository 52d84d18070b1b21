import type { Exercise } from '../../lessons/exercise';
import type { FrameIndex, StepNumber } from '../../core/ids';
import { solvedFrames } from '../exercises';
import type { RunRepository } from './run-repository';
import type { OpenRun, ActiveRun } from '../open-run';
import type { StorageTrouble } from '../protocol';
import { anyTrouble } from './store-problem';
import { exerciseKey, SESSION_KEY, undoneKey } from './stored-format';

/** What is stored beside a run, in the same transaction. */
export type Puts = readonly (readonly [key: string, text: string])[];

/** Stores the run with `puts`. Without a writer only the puts are stored, and a failure of that is not shown. */
export async function saveRun(
  repository: RunRepository,
  { open, role }: ActiveRun,
  puts: Puts,
): Promise<void> {
  const { writer, run, whole, playhead } = open;
  const { store } = repository;
  if (writer === null) {
    if (role === 'writer') repository.memory.set(run.runId, open);
    if (puts.length > 0) {
      await store?.keyValue.write({ puts, deletes: [] }).catch(() => undefined);
    }
    return;
  }
  try {
    await writer.commit(run, whole, { playhead, puts });
  } catch (error) {
    toMemory(repository, open, anyTrouble(error, run.runId));
    return;
  }
  open.trouble = null;
  repository.memory.delete(run.runId);
  repository.note(run, open);
}

/** From now on the run is kept in memory; opening it again may store it after all. */
export function toMemory(repository: RunRepository, open: OpenRun, trouble: StorageTrouble): void {
  open.retry = open.writer ?? open.retry;
  open.writer = null;
  open.trouble = trouble;
  repository.memory.set(open.run.runId, open);
}

/** Says which run was open last. */
export function sessionPut(runId: string): Puts {
  return [[SESSION_KEY, JSON.stringify({ runId })]];
}

/** Looks for exercises that the frames from `from` on solve; answers what to store. Lessons solve none. */
export function solve(
  repository: RunRepository,
  exercises: readonly Exercise[],
  open: OpenRun,
  from: FrameIndex,
): Puts {
  if (open.run.kind !== 'own') return [];
  const { runId } = open.run;
  const left = exercises.filter(({ id }) => !open.solved.has(id));
  const found = solvedFrames(left, open.track, from);
  open.solved = new Map([...open.solved, ...found]);
  const first = [...found].filter(([id]) => !repository.solutions.has(id));
  for (const [id, frame] of first) repository.solutions.set(id, { runId, frame });
  return first.map(([id, frame]) => [exerciseKey(id), JSON.stringify({ runId, frame })]);
}

/** Says how many of a run's newest commands are taken back. */
export function undonePut({ run }: OpenRun, undone: StepNumber): Puts {
  return [[undoneKey(run.runId), String(undone)]];
}
