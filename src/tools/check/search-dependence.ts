import { isKnownVersion } from '#sim/models/kafka/versions';
import { versionDefaultsOf } from './cluster';
import type { Dependence, RowId, RowResult, SearchProgress } from './result';
import { searchRow } from './search-row';
import {
  behaviourOf,
  effective,
  rejectsEveryWrite,
  type Alternatives,
  type CheckSettings,
} from './settings';
import { lacksDisks, uncertainNames } from './uncertainty';

type Change = Partial<CheckSettings>;

/**
 * Combinations of uncertain settings, each of which is a whole search of the row. With more, a row without a loss is
 * not known.
 */
const COMBINATIONS_MAX = 24;

export interface DependenceJob {
  readonly id: RowId;
  /** With the assumed values, under which the row has this `verdict`. */
  readonly settings: CheckSettings;
  readonly verdict: RowResult['verdict'];
  readonly alternatives: Alternatives;
}

/** Tries the other values of the uncertain settings, the fewest at a time first, until the verdict turns. */
export function* searchDependence(job: DependenceJob): Generator<SearchProgress, Dependence> {
  const { id, settings, verdict } = job;
  if (verdict === 'unfinished') return { kind: 'none' };
  if (verdict !== 'not-applicable' && lacksDisks(id, job.alternatives))
    return { kind: verdict === 'loss' ? 'none' : 'ephemeral' };
  const all = combinationsOf(job);
  const changes = all.slice(0, COMBINATIONS_MAX);
  let isComplete = changes.length === all.length;
  for (const [index, change] of changes.entries()) {
    const search = searchRow({ ...settings, ...change }, id, { stopsAtLoss: true });
    let next = search.next();
    for (; next.done !== true; next = search.next()) {
      yield { ...next.value, fraction: (index + next.value.fraction) / changes.length };
    }
    if (next.value.verdict === (verdict === 'loss' ? 'no-loss' : 'loss'))
      return { kind: 'depends', change };
    if (next.value.verdict === 'unfinished') isComplete = false;
  }
  if (verdict === 'no-loss' && !isKnownVersion(settings.kafka)) return { kind: 'unknownVersion' };
  return { kind: isComplete ? 'none' : 'unfinished' };
}

/** One change for each other cluster that the settings may describe. The least safe alone would not do: no order of safety holds in every row. */
export function combinationsOf({
  id,
  settings,
  alternatives,
}: Omit<DependenceJob, 'verdict'>): readonly Change[] {
  let changes: Change[] = [{}];
  for (const name of uncertainNames(alternatives)) {
    const values = alternatives[name] ?? [];
    changes = [
      ...changes,
      ...values.flatMap((value) => changes.map((one) => ({ ...one, [name]: value }))),
    ];
  }
  const seen = new Set([clusterKey(settings, id)]);
  return changes
    .sort((one, other) => Object.keys(one).length - Object.keys(other).length)
    .filter((change) => {
      const changed = { ...settings, ...change };
      const key = clusterKey(changed, id);
      const isNew = !seen.has(key);
      seen.add(key);
      // A cluster that accepts nothing loses nothing, which is no reason to doubt a loss.
      return isNew && !rejectsEveryWrite(changed);
    });
}

/** Equal for settings under which a row has the same runs. */
function clusterKey(settings: CheckSettings, id: RowId): string {
  const zones = id === 'one-zone' ? settings.zones : null;
  // Only the loss of one of several zones treats dedicated voters differently by their number.
  const voters =
    settings.controllers === 'dedicated' && (zones ?? 1) === 1 ? null : settings.voters;
  const kafka = [behaviourOf(settings), versionDefaultsOf(settings)];
  return JSON.stringify({ ...effective(settings), kafka, mode: null, zones, voters });
}
