import { groups, least } from 'd3';
import type { FrameIndex } from '#core/ids';
import { STEP_KINDS, type StepKind } from '#engine/story/step';
import type { Overview, RunInfo } from '#worker/protocol/index';
import { isKey } from './key-marks';
import { labelWidth } from './layout';
import type { FrameScale } from './scale';
import type { Glyph } from './glyphs';

/** A frame that the row of steps offers to jump to. */
export interface Marker {
  readonly frame: FrameIndex;
  readonly x: number;
  /** A lesson's step, a step of the run's story, or one of the user's commands. */
  readonly kind: 'step' | 'event' | 'command';
  /** Empty for a question that is asked between two steps. */
  readonly name: string;
  readonly tone: Glyph['tone'];
  readonly hasQuestion: boolean;
  /** Markers with a lower rank get their label first. */
  readonly rank: number;
}

/** A marker with its dot and its whole name, which together reach from `left` to `right`. */
export interface MarkerLabel extends Marker {
  readonly left: number;
  readonly right: number;
  /** Whether the name is to the left of the dot, as it is near the right edge. */
  readonly flipped: boolean;
}

/** More labels than this make the row hard to scan. The other markers keep their tick and tooltip. */
const MOST_LABELS = 6;
/** The same for words, since a step's name has several. */
const MOST_WORDS = 10;
/** A step with the run's first ISR shrink, election or the like gets its label before the other steps. */
const KEY_STEP_RANK = 1;
const DOT_RADIUS = 8;
const LABEL_GAP = 12;
/** How far from a tick a click still hits it, in px. */
const TICK_REACH = 8;

const TONES: Partial<Record<StepKind, Glyph['tone']>> = {
  loss: 'bad',
  duplicate: 'bad',
  leaderless: 'bad',
  truncation: 'bad',
  fenced: 'bad',
  rejection: 'bad',
  failure: 'bad',
  twoLeaders: 'warning',
  wait: 'warning',
  shrink: 'warning',
  stall: 'warning',
  fault: 'warning',
};

/** The markers before frame `until`, at most one per frame, in order. `hasFaultBars` if those name the faults already. */
export function markersOf(
  run: Pick<RunInfo, 'steps' | 'commands' | 'questions'> & { readonly hasFaultBars?: boolean },
  overview: Pick<Overview, 'marks'>,
  scale: FrameScale,
  until: number,
): readonly Marker[] {
  const byFrame = new Map<FrameIndex, Marker>();
  const add = (
    frame: FrameIndex,
    marker: Pick<Marker, 'kind' | 'rank'> & Partial<Marker>,
  ): void => {
    if (frame >= until || !scale.shows(frame)) return;
    const x = scale.center(frame);
    byFrame.set(frame, { frame, x, name: '', tone: 'accent', hasQuestion: false, ...marker });
  };
  // A later marker replaces an earlier one at the same frame.
  for (const { frame, name } of [...run.commands, ...run.steps.filter(({ text }) => text === null)])
    add(frame, { kind: 'command', name: asLabel(name), rank: Infinity });
  const firstOfEachKind = groups(overview.marks.filter(isKey), ({ mark }) => mark).flatMap(
    ([, [first]]) => first ?? [],
  );
  let previous = -1;
  for (const { frame, name, text, automatic } of run.steps) {
    if (automatic !== undefined) {
      const { kind, shownAt, isCommanded } = automatic;
      const isNamedBelow = isCommanded && run.hasFaultBars === true;
      const rank = STEP_KINDS.indexOf(kind) + (isNamedBelow ? STEP_KINDS.length : 0);
      add(shownAt, {
        kind: 'event',
        name,
        tone: TONES[kind] ?? 'accent',
        rank: 2 + KEY_STEP_RANK + rank,
      });
    } else if (text !== null) {
      const isKeyStep = firstOfEachKind.some(
        (mark) => mark.frame > previous && mark.frame <= frame,
      );
      add(frame, { kind: 'step', name: asLabel(name), rank: KEY_STEP_RANK + (isKeyStep ? 0 : 1) });
      previous = frame;
    }
  }
  for (const { askedAt } of run.questions) {
    add(askedAt, { kind: 'step', ...byFrame.get(askedAt), hasQuestion: true, rank: 0 });
  }
  return [...byFrame.values()].sort((one, other) => one.frame - other.frame);
}

/** Capitalizes a plain first word, and leaves names such as `acks=1` as they are. */
function asLabel(name: string): string {
  return name.replace(/^[a-z](?=[a-z]*( |$))/, (letter) => letter.toUpperCase());
}

/** The markers that get a label, in order. The choice does not depend on the playhead, so labels do not jump. */
export function chooseLabels(
  markers: readonly Marker[],
  scale: FrameScale,
): readonly MarkerLabel[] {
  const candidates = markers.filter(({ kind }) => kind !== 'command');
  // If some must go, spread lesson steps and repeated events over the width instead of labelling only the first ones.
  const spacing =
    candidates.length > MOST_LABELS ? (scale.right - scale.left) / (MOST_LABELS + 2) : 0;
  const crowds = (label: MarkerLabel, other: MarkerLabel): boolean => {
    const isSpread =
      label.kind === 'step'
        ? !label.hasQuestion && label.rank !== KEY_STEP_RANK
        : label.name === other.name;
    return overlap(label, other) || (isSpread && Math.abs(other.x - label.x) < spacing);
  };
  const chosen: MarkerLabel[] = [];
  for (const marker of candidates.toSorted((one, other) => one.rank - other.rank)) {
    const label = labelOf(marker, scale);
    if (label === null || chosen.some((other) => crowds(label, other))) continue;
    if (label.kind === 'step' && wordsIn([...chosen, label]) > MOST_WORDS) continue;
    chosen.push(label);
    if (chosen.length === MOST_LABELS) break;
  }
  return chosen.sort((one, other) => one.frame - other.frame);
}

function wordsIn(labels: readonly MarkerLabel[]): number {
  return labels.flatMap(({ name }) => name.split(' ')).length;
}

/** Adds the label of the marker that was reached last, in place of those that it would overlap. */
export function withCurrent(
  labels: readonly MarkerLabel[],
  current: Marker | undefined,
  scale: FrameScale,
): readonly MarkerLabel[] {
  if (current === undefined || labels.some(({ frame }) => frame === current.frame)) return labels;
  const label = labelOf(current, scale);
  if (label === null) return labels;
  return [...labels.filter((other) => !overlap(label, other)), label].sort(
    (one, other) => one.frame - other.frame,
  );
}

/** Null if the name fits on neither side of the dot. */
function labelOf(marker: Marker, scale: FrameScale): MarkerLabel | null {
  const { x, name } = marker;
  const reach = DOT_RADIUS + (name === '' ? 0 : 4 + labelWidth(name));
  if (x + reach <= scale.right + DOT_RADIUS) {
    return { ...marker, left: x - DOT_RADIUS, right: x + reach, flipped: false };
  }
  return x < reach ? null : { ...marker, left: x - reach, right: x + DOT_RADIUS, flipped: true };
}

function overlap(one: MarkerLabel, other: MarkerLabel): boolean {
  return one.left < other.right + LABEL_GAP && other.left < one.right + LABEL_GAP;
}

/** The marker whose label is at x, or else the one with the nearest tick within reach. */
export function markerAt(
  x: number,
  markers: readonly Marker[],
  labels: readonly MarkerLabel[],
): Marker | null {
  const label = labels.find(({ left, right }) => left <= x && x <= right);
  if (label !== undefined) return label;
  const distance = (marker: Marker): number => Math.abs(marker.x - x);
  const near = markers.filter((marker) => distance(marker) <= TICK_REACH);
  return least(near, distance) ?? null;
}
