import { playlistMinutes } from './duration';
import { capitalized } from '#i18n/words';
import {
  decisionOf,
  slideLines,
  isSlide,
  isStep,
  type Playlist,
  type PlaylistItem,
  type PlaylistSlide,
} from '#lessons/playlist';
import { problemOf } from '#files/playlist-problem';
import t from '#texts/playlist';
import type { Catalogue } from '#worker/protocol/index';
import { knownScenarios, scenarioOf } from '#app/run/scenario-of';

/** What is wrong with a field of an input, as one text: the field and the reason. */
export function problemText({ field, reason }: { field: string; reason: string }): string {
  return field === 'link' ? capitalized(reason) : t().problem(field, reason);
}

export function slideKindName(kind: PlaylistSlide['slide']): string {
  return t()[`${kind}Slide`];
}

/** The kind of a slide, or the number and title of a step's scenario (its id if this version does not have it). */
export function itemOrigin(catalogue: Catalogue, item: PlaylistItem): string {
  if (isSlide(item)) return slideKindName(item.slide);
  const { scenarioId } = item;
  const scenario = scenarioOf(catalogue, scenarioId);
  return scenario === null ? scenarioId : `${scenario.number} ${scenario.title}`.trim();
}

/** The heading of a slide, or the name of a step (its label if this version does not have it). */
export function itemName(catalogue: Catalogue, item: PlaylistItem): string {
  if (isSlide(item)) return item.heading.trim() || slideKindName(item.slide);
  const { scenarioId, beat } = item;
  const steps = scenarioOf(catalogue, scenarioId)?.steps ?? [];
  return steps.find(({ label }) => label === beat)?.name ?? beat;
}

/** What this version does not have of an item, as a sentence that names the field; null: nothing. */
export function itemProblem(catalogue: Catalogue, item: PlaylistItem): string | null {
  const problem = problemOf(item, knownScenarios(catalogue));
  return problem === null ? null : t().problem(problem.field, problem.reason);
}

/** What a decision slide lacks, as a sentence; null if nothing, and for any other item. */
export function decisionProblem(items: readonly PlaylistItem[], at: number): string | null {
  const [item, decision] = [items[at], decisionOf(items, at)];
  if (item === undefined || !isSlide(item) || decision === null) return null;
  return decision.choices.length < Math.max(1, slideLines(item).length)
    ? t().decisionNeedsSteps
    : null;
}

/** Why a playlist cannot be presented, as a sentence; null if it can. */
export function playlistProblem(catalogue: Catalogue, { items }: Playlist): string | null {
  if (!items.some(isStep)) return t().addStepFirst;
  for (const [at, item] of items.entries()) {
    const problem = itemProblem(catalogue, item) ?? decisionProblem(items, at);
    if (problem === null) continue;
    return (isSlide(item) ? t().fixSlideFirst : t().fixStepFirst)(at + 1, problem);
  }
  return null;
}

/** The number of steps and the estimated time to present them. */
export function lengthText(catalogue: Catalogue, playlist: Playlist): string {
  const { length } = playlist.items;
  return length === 0 ? t().noSteps : t().length(length, playlistMinutes(catalogue, playlist));
}
