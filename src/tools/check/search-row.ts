import type { KafkaConfig } from '#sim/models/kafka/config-schema';
import { brokersOf, configsOf, openedState } from './cluster';
import { explore, type Options } from './explore';
import { ROWS } from './failures';
import { limitsOf } from './limits';
import type { RowId, RowResult, SearchProgress } from './result';
import type { CheckSettings } from './settings';
import { QUIET_MS } from './timeline';
import { witnessOf } from './witness';

type Searched = Exclude<RowResult, { verdict: 'not-applicable' }>;

/** The worst comes last. */
const VERDICTS = ['no-loss', 'unfinished', 'loss'];
const WRITES = ['continue', 'paused', 'blocked'];

/** Searches one kind of failure for a loss and for the worst case for writes. `overrides` replace the row's limits. */
export function* searchRow(
  settings: CheckSettings,
  id: RowId,
  overrides: Partial<Options> = {},
): Generator<SearchProgress, RowResult> {
  const { replicasNeeded } = ROWS[id];
  if (settings.replicas < replicasNeeded) return { id, verdict: 'not-applicable', replicasNeeded };
  const configs = configsOf(settings, id);
  const results: Searched[] = [];
  for (const [index, config] of configs.entries()) {
    const search = searchCluster(settings, config, id, overrides);
    let next = search.next();
    for (; next.done !== true; next = search.next()) {
      yield {
        runsTried: (results[0]?.runsTried ?? 0) + next.value.runsTried,
        states: (results[0]?.states ?? 0) + next.value.states,
        fraction: (index + next.value.fraction) / configs.length,
      };
    }
    results.push(next.value);
    if (next.value.verdict === 'loss' && overrides.stopsAtLoss === true) break;
  }
  return results.reduce(worseOf);
}

/** The worse verdict and the worse case for writes. The run is that of a loss, or else that of the writes. */
function worseOf(one: Searched, other: Searched): Searched {
  const ofRecords = VERDICTS.indexOf(other.verdict) > VERDICTS.indexOf(one.verdict) ? other : one;
  const longer =
    WRITES.indexOf(other.writes) - WRITES.indexOf(one.writes) ||
    other.longestWaitMs - one.longestWaitMs;
  const ofWrites = longer > 0 ? other : one;
  return {
    ...ofRecords,
    writes: ofWrites.writes,
    longestWaitMs: ofWrites.longestWaitMs,
    runsTried: one.runsTried + other.runsTried,
    states: one.states + other.states,
    witness: (ofRecords.verdict === 'loss' ? ofRecords : ofWrites).witness,
  };
}

function* searchCluster(
  settings: CheckSettings,
  config: KafkaConfig,
  id: RowId,
  overrides: Partial<Options>,
): Generator<SearchProgress, Searched> {
  const start = openedState(config);
  const failure = ROWS[id].failure(brokersOf(settings), start);
  const options = { ...limitsOf(id, settings.replicas), ...overrides };
  const found = yield* explore(start, failure, options);
  const witness = witnessOf(start, failure, found.loss ?? found.worstForWrites);
  const isLost = witness.moments.some(
    (moment) => moment.kind === 'settled' && moment.lost.length > 0,
  );
  // The rest of a rolling restart can bring a record back, if a follower's log differs from the leader's.
  if (found.loss !== null && !isLost && options.isPlain !== true) {
    return yield* searchCluster(settings, config, id, { ...overrides, isPlain: true });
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
