import t from '#texts/present';
import { choiceOf, isSlide, isStep, type Playlist, type PlaylistSlide } from '#lessons/playlist';
import type { Catalogue } from '#worker/protocol/index';
import { charactersOf } from '#i18n/characters';
import { scenarioOf } from '#app/run/scenario-of';
import { shortenText } from '#app/ui/layout/text';
import lessonEnding from '#texts/lesson-ending';
import { TRY_LABEL } from '#input/try-position';
import { positionOf, type Stop } from '#cues/stops';

/** One step of a presentation, as the presenter's list and the schedule need it. */
export interface AgendaStep {
  /** Unique within the presentation. */
  readonly key: string;
  readonly name: string;
  /** Whether a question is asked before it. */
  readonly isAsked: boolean;
  /** Letters of what is said or asked here. */
  readonly letters: number;
  /** Title of the scenario that begins here, in a playlist; null: it goes on, or there is only one. */
  readonly begins: string | null;
}

/** Each step is on screen for as long as it takes to say this many letters, in addition to its narration. */
const LOOK_LETTERS = 120;
/** The room for a slide's heading in the presenter's list. */
const LABEL = { room: 340, font: { size: 20, bold: true, snug: true } };

/** The steps of a presentation of one run. */
export function agendaOfStops(stops: readonly Stop[]): readonly AgendaStep[] {
  return stops
    .filter(({ asks }) => asks === null)
    .map((stop) => ({
      key: String(positionOf(stop).frame),
      name: stop.step?.name ?? t().answer,
      isAsked: stop.answers !== null,
      letters: charactersOf(`${stop.step?.text ?? ''}${stop.answers?.ask ?? ''}`),
      begins: null,
    }));
}

/** What follows those steps: a closing slide, and a Try it. */
export function agendaOfEnding(
  slide: PlaylistSlide | null,
  { isWhatIf, hasTryIt }: { isWhatIf: boolean; hasTryIt: boolean },
): readonly AgendaStep[] {
  const closing = slide && {
    ...agendaStepOfSlide(slide, 'takeaway'),
    ...(isWhatIf && { name: t().causes }),
  };
  const tryIt = hasTryIt && {
    key: TRY_LABEL,
    name: lessonEnding().tryIt,
    isAsked: false,
    letters: 0,
    begins: null,
  };
  return [...(closing ? [closing] : []), ...(tryIt ? [tryIt] : [])];
}

/** The steps of a playlist. A step of an unknown scenario counts as having no narration. */
export function agendaOfPlaylist(
  { items }: Playlist,
  catalogue: Catalogue | null,
): readonly AgendaStep[] {
  return items.map((item, at) => {
    if (isSlide(item)) return agendaStepOfSlide(item, String(at));
    const { scenarioId, beat, note } = item;
    const previous = items.slice(0, at).findLast((one) => isStep(one) || one.slide === 'section');
    // A section slide has already said that something new begins.
    const goesOn =
      previous !== undefined && (isSlide(previous) || previous.scenarioId === scenarioId);
    const scenario = scenarioOf(catalogue, scenarioId);
    const known = scenario?.steps.find(({ label }) => label === beat);
    const choice = choiceOf(items, at);
    return {
      key: String(at),
      name: choice === null ? (known?.name ?? beat) : shortenText(choice, LABEL),
      isAsked: known?.isAsked ?? false,
      letters: note === '' ? (known?.letters ?? 0) : charactersOf(note),
      begins: goesOn || choice !== null ? null : (scenario?.title ?? scenarioId),
    };
  });
}

function agendaStepOfSlide({ heading, text, note }: PlaylistSlide, key: string): AgendaStep {
  const name = shortenText(heading, LABEL);
  return { key, name, isAsked: false, letters: charactersOf(text + note), begins: null };
}

/** How long a step takes, in letters. */
function lengthOf({ letters }: Pick<AgendaStep, 'letters'>): number {
  return LOOK_LETTERS + letters;
}

/** The start time of each step in ms. Time is allotted by narration length, plus a fixed share for viewing. */
export function plannedTimes(
  steps: readonly { readonly letters: number }[],
  targetMinutes: number,
): readonly number[] {
  const weights = steps.map(lengthOf);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let passed = 0;
  return weights.map((weight) => {
    const begins = (passed / total) * targetMinutes * 60_000;
    passed += weight;
    return begins;
  });
}

/** A time of the presentation: minutes and seconds of so many ms, `-` before it when negative. */
export function clockText(ms: number): string {
  const seconds = Math.floor(Math.abs(ms) / 1_000);
  const two = (value: number): string => String(value).padStart(2, '0');
  return `${ms < 0 ? '-' : ''}${two(Math.floor(seconds / 60))}:${two(seconds % 60)}`;
}

export function positionText(at: number, total: number): string {
  return total === 0 ? t().loadingSteps : t().stepPosition(at + 1, total);
}
