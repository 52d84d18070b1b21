/** How one item of a talk leads to the next. */
import type { FrameRange } from '#app/drawing/timeline/axis';
import type { FrameIndex } from '#core/ids';
import { scenarioOf } from '#app/run/scenario-of';
import { TRY_LABEL } from '#input/try-position';
import {
  choiceOf,
  decisionOf,
  isStep,
  type PlaylistItem,
  type PlaylistPosition,
  type PlaylistStep,
} from '#lessons/playlist';
import type { Catalogue, RunInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { stopsOf, stopsTo, type Stop } from '#cues/stops';

export function itemOf(position: PlaylistPosition | null): PlaylistItem | null {
  return position?.playlist.items[position.item] ?? null;
}

/** Whether a run is the one that an item shows: the scenario's own, or one of its Try it. */
export function shows(run: RunInfo | null, item: PlaylistStep): boolean {
  if (run === null || isOwn(run) || run.scenarioId !== item.scenarioId) return false;
  return (run.kind === 'tryIt') === (run.hasTryIt && item.beat === TRY_LABEL);
}

/** The index that a press leads to. Without a choice, all consequences play in turn. Going back returns to their decision. */
export function itemFrom(
  { playlist: { items }, item, isChosen }: PlaylistPosition,
  direction: -1 | 1,
): number {
  if (direction === -1) return decisionOf(items, item - 1)?.at ?? item - 1;
  const decision = isChosen === true ? decisionOf(items, item) : null;
  return (decision === null ? item : decision.at + decision.choices.length) + 1;
}

/** The step from which an item is played: the last of its lesson that the audience has seen for certain, or else the first. */
export function startOf(
  { playlist: { items }, item }: PlaylistPosition,
  { scenarioId, beat }: PlaylistStep,
  catalogue: Catalogue | null,
): string {
  if (beat === TRY_LABEL) return beat;
  const seen = items
    .filter((_, at) => at < item && choiceOf(items, at) === null)
    .filter(isStep)
    .findLast((step) => step.scenarioId === scenarioId && step.beat !== TRY_LABEL);
  return seen?.beat ?? scenarioOf(catalogue, scenarioId)?.steps[0]?.label ?? beat;
}

/** Where an item stops: at its question and its step. A consequence also stops at every step on the way. */
export function stopsOfItem(
  position: PlaylistPosition,
  run: RunInfo | null,
  catalogue: Catalogue | null,
): readonly Stop[] {
  const item = itemOf(position);
  if (item === null || !isStep(item) || !shows(run, item)) return [];
  const stops = stopsOf(run);
  const [first = 0, last = 0] = [startOf(position, item, catalogue), item.beat].map((label) =>
    stops.findIndex(({ step }) => step?.label === label),
  );
  const isConsequence = choiceOf(position.playlist.items, position.item) !== null;
  return isConsequence && first < last
    ? stops.slice(first + 1, last + 1)
    : stopsTo(stops, item.beat);
}

/** The items that follow each other in one run, with their frames, and the frames through which they play. */
export interface Stretch {
  readonly items: readonly { readonly item: number; readonly frame: FrameIndex }[];
  readonly range: FrameRange;
}

/** The stretch around an item. A consequence is one by itself. Without a playlist, and in a Try it, it is the whole run. */
export function stretchOf(
  position: PlaylistPosition | null,
  run: RunInfo | null,
  catalogue: Catalogue | null,
): Stretch {
  const whole = { items: [], range: { first: 0, last: (run?.frames ?? 1) - 1 } };
  if (position === null || run === null) return whole;
  const { items } = position.playlist;
  const frameOf = (label: string) => run.steps.find((step) => step.label === label)?.frame;
  const placeOf = (item: number) => {
    const step = items[item];
    if (step === undefined || !isStep(step) || !shows(run, step)) return null;
    const frame = frameOf(step.beat);
    return frame === undefined ? null : { item, step, frame };
  };
  const current = placeOf(position.item);
  if (current === null) return whole;
  const beyond = (from: typeof current, direction: -1 | 1): (typeof current)[] => {
    const next = placeOf(from.item + direction);
    const goesOn =
      next !== null &&
      Math.sign(next.frame - from.frame) === direction &&
      [from, next].every(({ item }) => choiceOf(items, item) === null);
    return goesOn ? [next, ...beyond(next, direction)] : [];
  };
  const stretch = [...beyond(current, -1).reverse(), current, ...beyond(current, 1)];
  const [first = current] = stretch;
  const start = frameOf(startOf({ ...position, item: first.item }, first.step, catalogue)) ?? 0;
  const before = run.steps.findLast(({ frame }) => frame < first.frame)?.frame ?? 0;
  return {
    items: stretch,
    range: { first: Math.min(start, before), last: (stretch.at(-1) ?? current).frame },
  };
}
