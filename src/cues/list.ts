/** The one place that says what comes next in a document. */
import { withUnitsJoined } from '#app/drawing/layout';
import type { FrameIndex } from '#core/ids';
import { firstSentence } from '#i18n/words';
import { readTryPosition, TRY_LABEL } from '#input/try-position';
import { choicesOf, textSlide, type Slide } from '#lessons/slide';
import t from '#texts/present';
import type { RunInfo, StepInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { comparisonCues, replayCues, type Compared } from './comparison-cues';
import type { Cue, CueContent, CuePlace } from './cue';
import { includedCues } from './included-cues';
import { cueOfStop } from './run-cues';
import { stopsOf } from './stops';
import { tryCues, type TryCases } from './try-cues';

/** The label of the slide that ends a lesson or a what-if. */
export const CLOSING_LABEL = 'takeaway';

/** What a document needs besides its own run, or else a sentence on why that could not be loaded. */
export interface Parts {
  /** By scenario id. */
  readonly runs: ReadonlyMap<string, RunInfo | string>;
  /** By {@link tryKey}. */
  readonly tries: ReadonlyMap<string, TryCases | string>;
  /** By the step's label. */
  readonly replays: ReadonlyMap<string, Compared | string>;
}

export const NO_PARTS: Parts = { runs: new Map(), tries: new Map(), replays: new Map() };

export interface CueList {
  readonly cues: readonly Cue[];
  /** A sentence for each step that is left out, because it names something that does not exist. */
  readonly problems: readonly string[];
}

export function tryKey(scenarioId: string, position: string): string {
  return `${scenarioId}/${position}`;
}

/** The position of the Try it that a step includes; null if it includes steps. A lesson without a Try it can have a step with that label. */
export function includedTry({ include }: StepInfo, run: RunInfo): string | null {
  const label = include?.to;
  return label !== undefined && run.hasTryIt && readTryPosition(label) !== null ? label : null;
}

/** A document's steps, then its Try it, and then its takeaway. A part that is not in `parts` has no cues yet. */
export function cuesOf(run: RunInfo, parts: Parts): CueList {
  const list = new ListBuilder();
  const seen = new Map<string, FrameIndex>();

  function included(step: StepInfo, scenarioId: string): readonly CueContent[] | string {
    const other = parts.runs.get(scenarioId) ?? null;
    if (other === null || typeof other === 'string') return other ?? [];
    const position = includedTry(step, other);
    if (position !== null) return casesOf(scenarioId, position);
    const isConsequence = list.awaitsConsequence;
    const cues = includedCues(step, other, { seen: seen.get(scenarioId), isConsequence });
    if (typeof cues !== 'string' && !isConsequence) seen.set(scenarioId, cues.at(-1)?.frame ?? 0);
    return cues;
  }

  function casesOf(scenarioId: string, position: string): readonly CueContent[] | string {
    const cases = parts.tries.get(tryKey(scenarioId, position));
    return typeof cases === 'object' ? tryCues(cases) : (cases ?? []);
  }

  const stops = stopsOf(run);
  for (const [at, stop] of stops.entries()) {
    const { step } = stop;
    // A question belongs to the step that answers it.
    const owner = step ?? run.steps.find(({ frame }) => frame > stop.frame);
    if (step?.slide !== undefined) {
      list.addSlide(step, { kind: step.slide, heading: step.name, blocks: step.blocks ?? [] });
    } else if (step?.include !== undefined) {
      list.addExcursion(step, included(step, step.include.scenario));
    } else if (step?.isReplay) {
      const compared = parts.replays.get(step.label);
      list.addExcursion(
        step,
        typeof compared === 'object' ? replayCues(compared, step) : (compared ?? []),
      );
    } else list.add(owner ?? { label: '' }, [cueOfStop(run, stop, stops[at - 1]?.frame ?? 0)]);
  }
  if (run.kind === 'scenario' && run.hasTryIt)
    list.add({ label: TRY_LABEL }, casesOf(run.scenarioId ?? '', TRY_LABEL));
  const closing = closingSlideOf(run);
  if (closing !== null)
    list.addSlide(
      { label: CLOSING_LABEL },
      closing,
      run.kind === 'whatIf' ? t().causes : undefined,
    );
  return { cues: list.cues, problems: [...new Set(list.problems)] };
}

export function cuesOfComparison(compared: Compared): CueList {
  const list = new ListBuilder();
  for (const cue of comparisonCues(compared)) list.add({ label: String(cue.frame) }, [cue]);
  return { cues: list.cues, problems: [] };
}

function closingSlideOf(run: RunInfo): Slide | null {
  if (run.kind === 'whatIf') {
    const { outcome, causes } = run.whatIf;
    const heading = withUnitsJoined(firstSentence(outcome));
    return textSlide('summary', heading, causes.map(withUnitsJoined));
  }
  const takeaway = isOwn(run) ? '' : (run.conclusion?.takeaway ?? '');
  return takeaway === '' ? null : textSlide('summary', t().takeaway, [takeaway]);
}

type Owner = Pick<StepInfo, 'label' | 'notes'>;

/** Gives each cue its place. */
class ListBuilder {
  readonly cues: Cue[] = [];
  readonly problems: string[] = [];
  /** The choices of the last decision that have no consequence yet. */
  private choices: NonNullable<CuePlace['choice']>[] = [];
  private readonly counts = new Map<string, number>();

  get awaitsConsequence(): boolean {
    return this.choices.length > 0;
  }

  addSlide(owner: Owner, slide: Slide, name = slide.heading): void {
    this.add(owner, [{ kind: 'slide', name, slide }]);
    const decision = this.cues.at(-1)?.key ?? '';
    this.choices = choicesOf(slide).map((text, index) => ({ decision, index, text }));
  }

  /** Only a step that leaves the document's own run as it is can be a consequence. */
  addExcursion(owner: Owner, contents: readonly CueContent[] | string): void {
    const [choice = null, ...later] = this.choices;
    this.add(owner, contents, choice);
    this.choices = later;
  }

  add(
    { label, notes = '' }: Owner,
    contents: readonly CueContent[] | string,
    choice: CuePlace['choice'] = null,
  ): void {
    this.choices = [];
    if (typeof contents === 'string') {
      this.problems.push(contents);
      return;
    }
    for (const [at, content] of contents.entries()) {
      const previous = this.cues.at(-1);
      // A Try it, a replay and a consequence are one step each, however many cues they have.
      const goesOn =
        previous?.kind === 'question' || (at > 0 && (choice !== null || previous?.kind !== 'step'));
      const count = this.counts.get(label) ?? 0;
      this.counts.set(label, count + 1);
      const step = (previous?.step ?? -1) + (goesOn ? 0 : 1);
      this.cues.push({ ...content, key: `${label}/${count}`, label, step, notes, choice });
    }
  }
}
