import { present as t } from './messages/present';
import type { Playlist } from '../playlists/playlist';
import type { Catalogue } from '../../../worker/protocol';
import { charactersOf } from '../../../i18n/characters';
import { scenarioOf } from '../../run/scenario-of';
import { positionOf, type Stop } from './stops';

/** One beat of a presentation, as the rail and the plan of times need it. */
export interface AgendaStep {
  /** Different for every beat of the presentation. */
  readonly key: string;
  readonly name: string;
  /** Whether a question is asked before it. */
  readonly isAsked: boolean;
  /** Letters of what is said or asked here. */
  readonly letters: number;
  /** Title of the scenario that begins here, in a playlist; null: it goes on, or there is only one. */
  readonly begins: string | null;
}

/** A beat is looked at as long as it takes to say so many letters, whatever is said of it. */
const LOOK_LETTERS = 120;

/** The beats of a presentation about one run. */
export function agendaOfStops(stops: readonly Stop[]): readonly AgendaStep[] {
  return stops
    .filter(({ asks }) => asks === null)
    .map((stop) => ({
      key: String(positionOf(stop).frame),
      name: stop.beat?.name ?? t().answer,
      isAsked: stop.answers !== null,
      letters: charactersOf(`${stop.beat?.text ?? ''}${stop.answers?.ask ?? ''}`),
      begins: null,
    }));
}

/** The beats of a presentation that follows a playlist. What the page does not know of a scenario counts as nothing said. */
export function agendaOfPlaylist(
  { items }: Playlist,
  catalogue: Catalogue | null,
): readonly AgendaStep[] {
  return items.map(({ scenarioId, beat, note }, at) => {
    const scenario = scenarioOf(catalogue, scenarioId);
    const known = scenario?.beats.find(({ label }) => label === beat);
    return {
      key: String(at),
      name: known?.name ?? beat,
      isAsked: known?.isAsked ?? false,
      letters: note === '' ? (known?.letters ?? 0) : charactersOf(note),
      begins: items[at - 1]?.scenarioId === scenarioId ? null : (scenario?.title ?? scenarioId),
    };
  });
}

/** When each beat begins, in ms of the presentation: time is given by what there is to say, and to look at. */
export function plannedTimes(
  beats: readonly { readonly letters: number }[],
  targetMinutes: number,
): readonly number[] {
  const weights = beats.map(({ letters }) => LOOK_LETTERS + letters);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let passed = 0;
  return weights.map((weight) => {
    const begins = (passed / total) * targetMinutes * 60_000;
    passed += weight;
    return begins;
  });
}
