// Changes are tried by the number of settings that differ, and then in this order: acks, unclean election,
// min.insync.replicas, version or ELR, zones, and up to two more replicas.

import { GENERATIONS, isAtLeast, rulesChangedFrom, rulesOf } from '#sim/models/kafka/versions';
import type { FixResult, RowId, SearchProgress } from './result';
import { searchRow } from './search-row';
import {
  DEFAULT_SETTINGS,
  hasElr,
  rejectsEveryWrite,
  SETTING_MAX,
  type CheckSettings,
} from './settings';

type Change = Partial<CheckSettings>;

/** A change and how hard it is: a setting is easier than an upgrade, and an upgrade easier than more machines. */
interface Candidate {
  readonly change: Change;
  readonly effort: number;
}

const MORE_REPLICAS_MAX = 2;
/** With three zones, the loss of one leaves a majority of three or more voters. */
const ZONES_TRIED = 3;
const NEWEST = DEFAULT_SETTINGS.kafka;

/** Tries changes of settings, the smallest first, until the row's search finishes without a loss. */
export function* searchFix(
  settings: CheckSettings,
  id: RowId,
): Generator<SearchProgress, FixResult> {
  const changes = changesOf(settings, id);
  let runsTried = 0;
  let states = 0;
  let isComplete = true;
  for (const [index, change] of changes.entries()) {
    const search = searchRow({ ...settings, elr: hasElr(settings), ...change }, id, {
      stopsAtLoss: true,
    });
    let next = search.next();
    for (; next.done !== true; next = search.next()) {
      yield {
        runsTried: runsTried + next.value.runsTried,
        states: states + next.value.states,
        fraction: (index + next.value.fraction) / changes.length,
      };
    }
    const row = next.value;
    if (row.verdict === 'not-applicable') continue;
    if (row.verdict === 'no-loss') return { kind: 'found', change, writes: row.writes };
    if (row.verdict === 'unfinished') isComplete = false;
    runsTried += row.runsTried;
    states += row.states;
    yield { runsTried, states, fraction: (index + 1) / changes.length };
  }
  return { kind: isComplete ? 'none' : 'unfinished', changesTried: changes.length };
}

/** The changes to try, by the number of settings that differ and then by effort. */
export function changesOf(settings: CheckSettings, id: RowId): readonly Change[] {
  const combine = (all: readonly Candidate[], options: readonly Candidate[]): Candidate[] => [
    ...all,
    ...all.flatMap((one) =>
      options.map(({ change, effort }) => ({
        change: { ...one.change, ...change },
        effort: one.effort + effort,
      })),
    ),
  ];
  const size = ({ change }: Candidate): number => sizeOf(change);
  return optionsOf(settings, id)
    .reduce(combine, [{ change: {}, effort: 0 }])
    .filter((candidate) => size(candidate) > 0 && isWorthTrying(settings, candidate.change))
    .sort((one, other) => size(one) - size(other) || one.effort - other.effort)
    .map(({ change }) => change);
}

/** For each setting, the values that are safer than the current one. */
function optionsOf(settings: CheckSettings, id: RowId): readonly (readonly Candidate[])[] {
  const { acks, unclean, minIsr, replicas, zones } = settings;
  const stronger = (['1', 'all'] as const).slice({ '0': 0, '1': 1, all: 2 }[acks]);
  return [
    stronger.map((value, index) => ({ change: { acks: value }, effort: 1 + index })),
    unclean ? [{ change: { unclean: false }, effort: 1 }] : [],
    above(minIsr, SETTING_MAX.minIsr).map((value) => ({
      change: { minIsr: value },
      effort: 2 + value - minIsr,
    })),
    upgradesOf(settings).map((change, index) => ({ change, effort: 10 + index })),
    above(zones, id === 'one-zone' ? ZONES_TRIED : 0).map((value) => ({
      change: { zones: value },
      effort: 20 + value - zones,
    })),
    above(replicas, Math.min(SETTING_MAX.replicas, replicas + MORE_REPLICAS_MAX)).map((value) => ({
      change: { replicas: value },
      effort: 30 + value - replicas,
    })),
  ];
}

/** The whole numbers above `value`, up to and including `max`. */
function above(value: number, max: number): readonly number[] {
  return Array.from({ length: Math.max(0, max - value) }, (_, index) => value + 1 + index);
}

function isWorthTrying(settings: CheckSettings, change: Change): boolean {
  const changed = { ...settings, ...change };
  // Such settings lose nothing only because they accept nothing.
  if (rejectsEveryWrite(changed)) return false;
  if (change.minIsr !== undefined && changed.minIsr > changed.replicas) return false;
  // Together with other changes, only the newest version and acks=all are tried.
  return (
    sizeOf(change) === 1 || (change.acks !== '1' && [undefined, NEWEST].includes(change.kafka))
  );
}

/** An upgrade for the sake of ELR counts as one change. */
function sizeOf(change: Change): number {
  return Object.keys(change).length - Number('kafka' in change && 'elr' in change);
}

/** An upgrade does not turn ELR on, so that is named too. The newest generation has nothing else to offer. */
function upgradesOf(settings: CheckSettings): readonly Change[] {
  const rules = rulesOf(settings.kafka);
  const newer = GENERATIONS.filter(
    (kafka) => !isAtLeast(settings.kafka, kafka) && rulesChangedFrom(kafka, rules).length > 0,
  );
  const elr = hasElr(settings) ? {} : { elr: true };
  if (newer.length === 0) return hasElr(settings) ? [] : [elr];
  return newer.map((kafka) => ({ kafka, ...(kafka === NEWEST && elr) }));
}
