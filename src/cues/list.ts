/** The one place that says what comes next in a document. */
import { withUnitsJoined } from '#app/drawing/layout';
import type { FrameIndex } from '#core/ids';
import { firstSentence } from '#i18n/words';
import { readTryPosition, TRY_LABEL } from '#input/try-position';
import { choicesOf, leavesStage, textSlide, type Slide } from '#lessons/slide';
import t from '#texts/present';
import type { RunInfo, StepInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { comparisonCues, replayCues, type Compared } from './comparison-cues';
import {
  isOfRun,
  type Cue,
  type CueContent,
  type CuePlace,
  type RunCue,
  type StepCue,
} from './cue';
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
    if (typeof cues === 'string') return cues;
    if (!isConsequence) seen.set(scenarioId, cues.at(-1)?.frame ?? 0);
    return cues.map((cue) => (cue.kind === 'step' ? withOrigin(cue, step, run) : cue));
  }

  function casesOf(scenarioId: string, position: string): readonly CueContent[] | string {
    const cases = parts.tries.get(tryKey(scenarioId, position));
    return typeof cases === 'object' ? tryCues(cases) : (cases ?? []);
  }

  for (const { step, owner, cue } of ownSteps(run)) {
    if (step?.slide !== undefined) {
      list.addSlide(step, { kind: step.slide, heading: step.name, blocks: step.blocks ?? [] });
    } else if (step?.include !== undefined) {
      list.addExcursion(step, included(step, step.include.scenario));
    } else if (step?.replay !== undefined) {
      const compared = parts.replays.get(step.label);
      list.addExcursion(
        step,
        typeof compared === 'object' ? replayCues(compared, step) : (compared ?? []),
      );
    } else list.add(owner, [cue]);
  }
  if (run.kind === 'scenario' && run.hasTryIt)
    list.add({ label: TRY_LABEL, frame: Infinity }, casesOf(run.scenarioId ?? '', TRY_LABEL));
  const closing = closingSlideOf(run);
  if (closing !== null)
    list.addSlide(
      { label: CLOSING_LABEL, frame: Infinity },
      closing,
      run.kind === 'whatIf' ? t().causes : undefined,
    );
  return { cues: list.cues, problems: [...new Set(list.problems)] };
}

/** The cues of a run alone from a frame on, in which a slide, a replay or an include is one step. */
export function cuesOfRun(run: RunInfo, first: FrameIndex): readonly RunCue[] {
  const list = new ListBuilder();
  const steps = ownSteps(run).filter(({ cue }) => cue.frame >= first);
  const opening = steps[0]?.cue;
  if (opening?.frame !== first || opening.kind === 'question') {
    const stop = { frame: first, step: null, asks: null, answers: null };
    list.add({ label: '', frame: first }, [{ ...cueOfStop(run, stop, first), name: '' }]);
  }
  for (const { owner, cue } of steps) list.add(owner, [cue]);
  return list.cues.filter(isOfRun);
}

function ownSteps(run: RunInfo) {
  return stopsOf(run).map((stop, at, stops) => {
    const { step, frame } = stop;
    // A question belongs to the step that answers it.
    const { label = '', notes = '' } = step ?? run.steps.find((each) => each.frame > frame) ?? {};
    const cue = cueOfStop(run, stop, stops[at - 1]?.frame ?? 0);
    return { step, owner: { label, notes, frame }, cue };
  });
}

export function cuesOfComparison(compared: Compared): CueList {
  const list = new ListBuilder();
  for (const cue of comparisonCues(compared))
    list.add({ label: String(cue.frame), frame: cue.frame }, [cue]);
  return { cues: list.cues, problems: [] };
}

/** An audience that has seen the document's own cluster would take included steps for its sequel. */
function withOrigin(cue: StepCue, step: StepInfo, own: RunInfo): StepCue {
  const isNamed = ![step.label, cue.name].includes(step.name);
  const heading = isNamed ? step.name : '';
  const hasOwnCluster = own.steps.slice(1).some((each) => !leavesStage(each));
  const origin = hasOwnCluster ? t().inAnotherRun(heading || cue.run.title) : heading;
  return origin === '' ? cue : { ...cue, origin };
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

type Owner = Pick<StepInfo, 'label' | 'notes' | 'frame'>;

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
    { label, notes = '', frame: anchor }: Owner,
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
      this.cues.push({ ...content, key: `${label}/${count}`, label, anchor, step, notes, choice });
    }
  }
}
