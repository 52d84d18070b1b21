import { InputError } from '../../core/model';
import { openTrack } from '../../models/load';
import type { TrackHandle } from '../../engine/track-handle';
import { replayCommand } from '../growth-limits';
import type { RunRepository } from './run-repository';
import { showUpTo, type OpenRun } from '../open-run';
import type { StorageTrouble } from '../protocol';
import { notFound } from '../rejection';
import type { Run, RunSource } from '../run';
import { compareStored } from './compare-logs';
import type { StoredRun } from './stored-run';
import { RunWriter } from './run-writer';
import { anyTrouble, damageOf, UnusableRun } from './store-problem';
import { headKey, type Head } from './stored-format';

/** Replays a run. Rejects with an InputError if the model rejects the configuration. */
export async function replay({ run, commands }: RunSource): Promise<TrackHandle> {
  const track = await openTrack(run.modelId, run.config);
  for (const [index, command] of commands.entries()) {
    replayCommand(track, command, `commands[${index}]`);
  }
  return track;
}

/** A run that was just made or is not stored yet; it gets a writer where there is a store. */
export function newRun(repository: RunRepository, run: Run, track: TrackHandle): OpenRun {
  const { store, trouble } = repository;
  const writer = store === null ? null : new RunWriter(store.keyValue, run.runId, null);
  const solved = solvedBy(repository, run);
  return {
    run,
    track,
    fullTrack: track,
    playhead: 0,
    solved,
    writer,
    retry: null,
    trouble,
    isEphemeral: false,
  };
}

/**
 * Loads a run from memory if it fell back there, and otherwise from the store, checked against its replay.
 * Stored data that cannot be used is left untouched, and the run continues in memory: from its commands if
 * they can be read, otherwise from `fresh`, a scenario's own run. Throws UnusableRun if there is neither, and
 * a Rejection for an unknown run.
 */
export async function loadRun(
  repository: RunRepository,
  runId: string,
  fresh: RunSource | null,
): Promise<OpenRun> {
  const kept = repository.memory.get(runId);
  if (kept !== undefined) return kept;
  if (repository.store === null) {
    if (fresh === null) throw notFound('run', runId);
    return newRun(repository, fresh.run, await replay(fresh));
  }
  let stored: StoredRun | null;
  try {
    stored = await repository.store.read(runId);
  } catch (error) {
    const trouble = anyTrouble(error, runId);
    if (fresh !== null)
      return inMemory(repository, fresh.run, { track: await replay(fresh), trouble });
    throw new UnusableRun(trouble, scenarioIdOf(repository, runId));
  }
  if (stored === null) {
    if (fresh === null) throw notFound('run', runId);
    return newRun(repository, fresh.run, await replay(fresh));
  }
  try {
    return await compared(repository, stored);
  } catch (error) {
    if (fresh === null || !(error instanceof UnusableRun)) throw error;
    return inMemory(repository, fresh.run, { track: await replay(fresh), trouble: error.trouble });
  }
}

async function compared(repository: RunRepository, stored: StoredRun): Promise<OpenRun> {
  const run = runOf(stored.head);
  const track = await replayStored({ run, commands: stored.commands });
  const playhead = Math.min(stored.playhead ?? Infinity, track.frameCount - 1);
  const { store } = repository;
  try {
    if (store !== null) await compareStored(store.keyValue, run.runId, track);
    if (stored.problem !== null) throw stored.problem;
  } catch (error) {
    const trouble = anyTrouble(error, run.runId);
    return { ...inMemory(repository, run, { track, trouble }), playhead };
  }
  const writer = store === null ? null : new RunWriter(store.keyValue, run.runId, track);
  const open = { ...newRun(repository, run, track), writer, playhead };
  showUpTo(open, Math.max(0, track.commands.length - stored.undone));
  return open;
}

/** Replays a stored run. Input that the model rejects counts as damage to the head. */
async function replayStored(source: RunSource): Promise<TrackHandle> {
  try {
    return await replay(source);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const { runId, scenarioId } = source.run;
    const named = new InputError(`${headKey(runId)}.${error.field}`, error.reason);
    throw new UnusableRun(anyTrouble(damageOf(runId, named), runId), scenarioId);
  }
}

function inMemory(
  repository: RunRepository,
  run: Run,
  of: { track: TrackHandle; trouble: StorageTrouble },
): OpenRun {
  return { ...newRun(repository, run, of.track), writer: null, trouble: of.trouble };
}

function scenarioIdOf(repository: RunRepository, runId: string): string | null {
  const listed = repository.listed(runId);
  if (listed === null) return null;
  return listed.problem === null ? listed.head.scenarioId : listed.scenarioId;
}

/** Exercises that are known to have been solved by this run. */
function solvedBy(repository: RunRepository, run: Run): OpenRun['solved'] {
  const own = [...repository.solutions].filter(([, solution]) => solution.runId === run.runId);
  return new Map(own.map(([exerciseId, { frame }]) => [exerciseId, frame]));
}

/** The run that a head describes. */
export function runOf(head: Head): Run {
  const { runId, kind, title, scenarioId, modelId, config, forkedFrom, createdSeq } = head;
  return { runId, kind, title, scenarioId, modelId, config, forkedFrom, createdSeq };
}
