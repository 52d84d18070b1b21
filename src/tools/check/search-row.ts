import { brokersOf, configOf, openedState } from './cluster';
import { explore, type Options } from './explore';
import { ROWS } from './failures';
import { limitsOf } from './limits';
import type { RowId, RowResult, SearchProgress } from './result';
import type { CheckSettings } from './settings';
import { QUIET_MS } from './timeline';
import { witnessOf } from './witness';

/** Searches one kind of failure for a loss and for the worst case for writes. `overrides` replace the row's limits. */
export function* searchRow(
  settings: CheckSettings,
  id: RowId,
  overrides: Partial<Options> = {},
): Generator<SearchProgress, RowResult> {
  const { replicasNeeded } = ROWS[id];
  if (settings.replicas < replicasNeeded) return { id, verdict: 'not-applicable', replicasNeeded };
  const start = openedState(configOf(settings));
  const failure = ROWS[id].failure(brokersOf(settings), start);
  const options = { ...limitsOf(id, settings.replicas), ...overrides };
  const found = yield* explore(start, failure, options);
  const witness = witnessOf(start, failure, found.loss ?? found.worstForWrites);
  const isLost = witness.moments.some(
    (moment) => moment.kind === 'settled' && moment.lost.length > 0,
  );
  // The rest of a rolling restart can bring a record back, if a follower's log differs from the leader's.
  if (found.loss !== null && !isLost && options.isPlain !== true) {
    return yield* searchRow(settings, id, { ...overrides, isPlain: true });
  }
  return {
    id,
    verdict: isLost || found.loss !== null ? 'loss' : found.isFinished ? 'no-loss' : 'unfinished',
    writes: found.writes,
    longestWaitMs: found.longestWaitMs,
    runsTried: found.runsTried,
    states: found.states,
    bounds: {
      records: options.records,
      faults: failure.faults,
      choices: failure.choices,
      interruptions: Number.isFinite(options.interruptions) ? options.interruptions : null,
      repairsAnywhere: options.repairsAnywhere,
      waitMs: QUIET_MS,
      statesMax: found.isFinished ? options.statesMax : Math.min(options.statesMax, found.states),
    },
    witness,
  };
}

/** Runs a search to its end without reporting progress. */
export function resultOf<Result>(search: Generator<SearchProgress, Result>): Result {
  for (;;) {
    const next = search.next();
    if (next.done === true) return next.value;
  }
}
