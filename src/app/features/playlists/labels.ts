import { playlistMinutes } from './duration';
import type { Playlist, PlaylistItem } from '../../../lessons/playlist';
import { problemOf } from './playlist-file';
import { playlist as t } from './messages/playlist';
import type { Catalogue } from '../../../worker/protocol';
import { scenarioOf } from '../../run/scenario-of';

/** What is wrong with a field of an input, as one text: the field and the reason. */
export function problemText({ field, reason }: { field: string; reason: string }): string {
  return t().problem(field, reason);
}

/** Number and title of an item's scenario; its id where this version does not have it. */
export function scenarioName(catalogue: Catalogue, { scenarioId }: PlaylistItem): string {
  const scenario = scenarioOf(catalogue, scenarioId);
  return scenario === null ? scenarioId : `${scenario.number} ${scenario.title}`.trim();
}

/** What is read of an item's beat; its label where this version does not have it. */
export function stepName(catalogue: Catalogue, { scenarioId, beat }: PlaylistItem): string {
  const beats = scenarioOf(catalogue, scenarioId)?.beats ?? [];
  return beats.find(({ label }) => label === beat)?.name ?? beat;
}

/** What this version does not have of an item, as a sentence that names the field; null: nothing. */
export function itemProblem(catalogue: Catalogue, item: PlaylistItem): string | null {
  const known = catalogue.chapters.flatMap(({ scenarios }) => scenarios);
  const problem = problemOf(item, known);
  return problem === null ? null : problemText(problem);
}

/** Why a playlist cannot be presented, as a sentence; null if it can. */
export function playlistProblem(catalogue: Catalogue, { items }: Playlist): string | null {
  if (items.length === 0) return t().addStepFirst;
  for (const [at, item] of items.entries()) {
    const problem = itemProblem(catalogue, item);
    if (problem !== null) return t().fixStepFirst(at + 1, problem);
  }
  return null;
}

/** The number of steps and the estimated time to present them. */
export function lengthText(catalogue: Catalogue, playlist: Playlist): string {
  const { length } = playlist.items;
  return length === 0 ? t().noSteps : t().length(length, playlistMinutes(catalogue, playlist));
}
