import {
  choiceOf,
  decisionOf,
  isSlide,
  isStep,
  type Decision,
  type Playlist,
  type PlaylistItem,
  type PlaylistPosition,
  type PlaylistSlide,
  type PlaylistStep,
} from '#lessons/playlist';
import { TRY_LABEL, tryLabel } from '#input/try-position';
import type { FrameIndex } from '#core/ids';
import { reachedStep } from '#engine/reached-step';
import type { QuestionInfo } from '#worker/protocol/index';
import { isOwn, tryItOf } from '#worker/protocol/run-kind';
import { firstSentence } from '#i18n/words';
import { withUnitsJoined } from '#app/drawing/layout';
import { scenarioOf } from '#app/run/scenario-of';
import { agendaOfEnding, agendaOfPlaylist, agendaOfStops, type AgendaStep } from './agenda';
import { JUST_STARTED } from '#app/run/pacing';
import { clamp } from '#app/ui/layout/geometry';
import type { Lookahead, StepReference } from './lookahead';
import type { Movement } from './movement.svelte';
import {
  itemFrom,
  itemOf,
  shows,
  startOf,
  stopsOfItem,
  stretchOf,
  type Stretch,
} from './talk-order';
import { tryStopFrom, type TryStop } from '#cues/try-stops';
import type { PresentationState } from './window-messages';
import { stopFrom, stopsOf, type Stop, type PresentationPosition } from '#cues/stops';
import t from '#texts/present';
import type { RunContext } from '#app/run/context';
import type { Toast } from '#app/ui/toast.svelte.ts';

/** What comes after the current step: a slide, a frame of the open run, or a step of another. */
export type UpcomingStep = { readonly name: string } & (
  | { readonly slide: PlaylistSlide }
  | { readonly frame: FrameIndex }
  | StepReference
);

/** How an item is reached: by playing to its first stop, or by a jump to its question or its step. */
type Arrival = 'play' | 'question' | 'step';

/** The position in a presentation, which moves through the steps of one run or the items of a playlist. */
export class PresentationNavigator {
  asking = $state(false);
  /** The run whose takeaway is asked for; a URL can open another one meanwhile. */
  private concluded = $state<string | null>(null);
  private guessing = $state<string | null>(null);
  private position = $state.raw<PlaylistPosition | null>(null);
  /** A what-if is presented like a run by itself, while the playlist waits. */
  private readonly following: PlaylistPosition | null = $derived.by(() =>
    this.context.session.run?.kind === 'whatIf' ? null : this.position,
  );
  private asked = $state.raw<readonly string[]>([]);
  /** Runs that are being opened: what is pressed meanwhile comes after them. */
  private opening = 0;
  private readonly waiting: (() => void)[] = [];

  /** The last frame whose transition is complete, so that no question or answer appears ahead of the picture. */
  private readonly reached = $derived.by(() => Math.floor(this.context.session.position));
  /** On the way to a step, the step's number and the presenter's window go with its caption. */
  private readonly captioned = $derived.by(() =>
    Math.max(this.reached, this.context.caption.step?.frame ?? 0),
  );
  /** The question currently on screen. */
  readonly question: QuestionInfo | null = $derived.by(() => {
    const { run } = this.context.session;
    if (!this.asking || this.context.player.playing) return null;
    return run?.questions.find(({ askedAt }) => askedAt === this.reached) ?? null;
  });
  /** Whether a Try it waits at its first frame, without its result. Moving its slider opens another run, which ends that. */
  readonly isGuessing: boolean = $derived.by(
    () => this.guessing === this.context.session.run?.runId && this.context.session.position === 0,
  );
  /** The decision whose slide or consequence is on screen. */
  readonly decision: Decision | null = $derived.by(
    () => this.following && decisionOf(this.following.playlist.items, this.following.item),
  );
  /** The choice whose consequence is on screen. */
  readonly choice: string | null = $derived.by(
    () => this.following && choiceOf(this.following.playlist.items, this.following.item),
  );
  readonly place: PresentationPosition = $derived.by(() => ({
    frame: this.reached,
    asking: this.question !== null,
  }));
  private readonly item: PlaylistItem | null = $derived.by(() => itemOf(this.following));
  /** The slide that follows the last step of a lesson or a what-if. A playlist has its own summary instead. */
  private readonly takeaway: PlaylistSlide | null = $derived.by(() => {
    const { run } = this.context.session;
    if (run?.kind === 'whatIf') {
      const { outcome, causes } = run.whatIf;
      const heading = withUnitsJoined(firstSentence(outcome));
      return { slide: 'summary', heading, text: withUnitsJoined(causes.join('\n')), note: '' };
    }
    if (this.following !== null || run === null || isOwn(run) || run.conclusion === null)
      return null;
    return { slide: 'summary', heading: t().takeaway, text: run.conclusion.takeaway, note: '' };
  });
  /** A lesson's Try it comes last, so that it is on screen for the audience's questions. */
  private readonly endsWithTryIt: boolean = $derived.by(() => {
    const { run } = this.context.session;
    return run?.kind === 'scenario' && run.hasTryIt;
  });
  /** The slide that takes the place of the stage. */
  readonly slide: PlaylistSlide | null = $derived.by(() => {
    const { run, lastFrame } = this.context.session;
    const { item, decision } = this;
    if (item !== null) {
      // A decision stays until its consequence is open, so that no choice appears with another's outcome.
      const shown =
        decision && isStep(item) && !shows(run, item) ? this.playlist?.items[decision.at] : item;
      return shown !== undefined && isSlide(shown) ? shown : null;
    }
    if (this.concluded === null) return null;
    return this.concluded === run?.runId && this.reached === lastFrame ? this.takeaway : null;
  });
  /** Where the presentation stands still: in the open run, or on the way to this item of the playlist. */
  readonly stops: readonly Stop[] = $derived.by(() => {
    const { run, catalogue } = this.context.session;
    return this.following === null ? stopsOf(run) : stopsOfItem(this.following, run, catalogue);
  });
  private readonly ownStops: readonly Stop[] = $derived.by(() =>
    this.stops.filter(({ asks }) => asks === null),
  );
  /** The part of the open run that the timeline shows. */
  readonly stretch: Stretch = $derived.by(() => {
    const { run, catalogue } = this.context.session;
    return stretchOf(this.following, run, catalogue);
  });
  /** The last frame that gives no answer away: that of the next question which the audience has yet to answer. */
  readonly told: number = $derived.by(() => {
    const { target } = this.movement;
    if (this.asking || this.isGuessing) return target;
    const { questions = [] } = this.context.session.run ?? {};
    const open = questions.find((one) => one.askedAt >= target && !this.hasSeen(one));
    return open?.askedAt ?? Infinity;
  });
  /** The stop that one press leads to; null: none in this run. */
  readonly next: Stop | null = $derived.by(() =>
    stopFrom(this.stops, { ...this.place, frame: this.captioned }, 1),
  );
  /** The whole presentation, in its order. */
  readonly steps: readonly AgendaStep[] = $derived.by(() => {
    const { run, catalogue } = this.context.session;
    if (this.following !== null) return agendaOfPlaylist(this.following.playlist, catalogue);
    const ending = { isWhatIf: run?.kind === 'whatIf', hasTryIt: this.endsWithTryIt };
    return [...agendaOfStops(this.stops), ...agendaOfEnding(this.takeaway, ending)];
  });
  /** The index of the current step. */
  readonly at: number = $derived.by(() => {
    if (this.following !== null) return this.following.item;
    if (this.slide !== null) return this.ownStops.length;
    return reachedStep(this.ownStops, this.captioned) ?? 0;
  });
  /** The step whose question is on screen or is being played to, or null. */
  readonly askedFor: number | null = $derived.by(() => {
    if (this.following !== null) return this.asking ? this.at : null;
    return this.question === null ? null : this.at + 1;
  });
  /** The next step; null after the last one. */
  readonly nextStep: UpcomingStep | null = $derived.by(() => {
    const { run } = this.context.session;
    if (this.isGuessing) return { name: t().tryResult, frame: tryItOf(run)?.frame ?? 0 };
    if (this.choice !== null && this.next?.step)
      return { name: this.next.step.name, frame: this.next.frame };
    const at =
      this.askedFor ?? (this.following === null ? this.at + 1 : itemFrom(this.following, 1));
    const { name, key } = this.steps[at] ?? {};
    if (name === undefined) return null;
    if (key === TRY_LABEL && this.endsWithTryIt)
      return { name, scenarioId: run?.scenarioId ?? '', beat: key };
    const stop = this.following === null ? this.ownStops[at] : undefined;
    if (stop !== undefined) return { name, frame: stop.frame };
    const item = this.following?.playlist.items[at] ?? this.takeaway;
    if (item === null) return null;
    return isSlide(item) ? { name, slide: item } : { name, ...item };
  });
  /** The steps whose runs should be ready: those of this scenario and of the next. */
  readonly stepsAhead: readonly StepReference[] = $derived.by(() => {
    const { run } = this.context.session;
    if (this.position === null)
      return run !== null && !isOwn(run) && run.hasTryIt
        ? [{ scenarioId: run.scenarioId ?? '', beat: TRY_LABEL }]
        : [];
    const steps = this.position.playlist.items.slice(this.position.item).filter(isStep);
    const here = steps[0]?.scenarioId;
    const next = steps.find(({ scenarioId }) => scenarioId !== here);
    return [...steps.filter(({ scenarioId }) => scenarioId === here), ...(next ? [next] : [])];
  });
  /** The note of the playlist at this item; empty where it has none. */
  readonly note: string = $derived.by(() => this.item?.note ?? '');
  /** The question that this step answers, if the audience has seen it. Like the caption, it shows on the way there. */
  readonly answered: QuestionInfo | null = $derived.by(() => {
    const { run, position } = this.context.session;
    const found =
      run?.questions.find(
        ({ askedAt, answeredAt }) => askedAt < position && position <= answeredAt,
      ) ?? null;
    return found !== null && this.hasSeen(found) && !this.asking ? found : null;
  });

  constructor(
    private readonly context: Pick<RunContext, 'session' | 'player' | 'caption'>,
    private readonly toast: Toast,
    private readonly lookahead: Lookahead,
    private readonly movement: Movement,
    playlist: PlaylistPosition | null,
  ) {
    this.position = playlist;
  }

  get playlist(): Playlist | null {
    return this.following?.playlist ?? null;
  }

  /** Whether a run is being opened; what is shown is not yet what was asked for. */
  get isOpening(): boolean {
    return this.opening > 0;
  }

  /** Identifies the decision, question or Try it that waits for the audience; null if none does. */
  get openVote(): string | null {
    if (this.asking) return `${this.at} ${this.movement.target}`;
    if (this.isGuessing) return `${this.at} ${this.guessing ?? ''}`;
    return this.decision?.at === this.at ? String(this.at) : null;
  }

  /** Whether the audience has seen a question. */
  hasSeen(question: QuestionInfo): boolean {
    return this.asked.includes(this.keyOf(question));
  }

  /** Opens the item of a playlist with which the presentation begins. */
  begin(position: PlaylistPosition): void {
    this.position = position;
    this.toItem(position.item, 'play', { isChosen: position.isChosen === true });
  }

  /** One stop on or back, at once: the frames may still be on their way when the next press comes. */
  go(direction: -1 | 1): void {
    const { session } = this.context;
    if (direction === 1 && this.slide === null && this.movement.isPaused) {
      this.movement.resume();
      return;
    }
    // A question appears only at rest, and an early press must not skip it.
    if (direction === 1 && this.asking && this.context.player.playing) {
      this.movement.hurry();
      return;
    }
    if (direction === 1 && this.slide === null && this.isGuessing) {
      this.guessing = null;
      this.movement.playTo(tryItOf(session.run)?.frame ?? 0);
      return;
    }
    if (this.slide !== null || session.run?.kind !== 'tryIt') {
      this.goByStep(direction);
      return;
    }
    const scenarioId = session.run.scenarioId ?? '';
    void this.hold(async () => {
      const stop = await this.tryStopFrom(direction);
      if (stop === null) this.goByStep(direction);
      else if (direction === 1) await this.openForGuess(scenarioId, tryLabel(stop));
      else await session.open({ type: 'openScenario', scenarioId, at: tryLabel(stop) });
    });
  }

  /** Where a press moves the Try it on screen; null if it leaves it, or there is none. */
  async tryStopFrom(direction: -1 | 1): Promise<TryStop | null> {
    const { run } = this.context.session;
    const [tryIt, scenarioId] = [tryItOf(run), run?.scenarioId];
    if (!tryIt || !scenarioId || this.slide !== null) return null;
    if (direction === 1 && this.isGuessing) return null;
    return tryStopFrom(
      await this.lookahead.tryStopsOf(scenarioId).catch(() => []),
      tryIt,
      direction,
    );
  }

  /** Whether a press leads out of the open run and its closing slide. */
  leavesRun(direction: -1 | 1): boolean {
    return direction === 1 ? this.isConcluded : !this.isConcluded && this.stopFrom(-1) === null;
  }

  /** Whether the closing slide is asked for, although its frame may not have arrived yet. */
  private get isConcluded(): boolean {
    const { run, wanted, lastFrame } = this.context.session;
    return this.concluded === run?.runId && wanted === lastFrame;
  }

  private goByStep(direction: -1 | 1): void {
    if (this.following === null && this.isConcluded) {
      if (direction === -1) this.concluded = null;
      else this.openTryIt();
      return;
    }
    const stop = this.stopFrom(direction);
    const arrival = direction === 1 ? 'play' : 'step';
    if (stop !== null) this.goTo(stop, arrival);
    else if (this.following !== null)
      this.toItem(itemFrom(this.following, direction), arrival, { isNext: true });
    else if (direction === 1) this.conclude();
    else this.leaveTryIt();
  }

  /** The stop that lies so, seen from the place that was asked for last; null: none in this run. */
  private stopFrom(direction: -1 | 1): Stop | null {
    const from = { frame: this.movement.target, asking: this.asking };
    return stopFrom(this.stops, from, direction);
  }

  private goTo(stop: Stop, arrival: Arrival): void {
    this.asking = stop.asks !== null;
    this.concluded = null;
    if (stop.asks !== null && !this.hasSeen(stop.asks)) {
      this.asked = [...this.asked, this.keyOf(stop.asks)];
    }
    if (arrival === 'play') this.movement.playTo(stop.frame, { asks: this.asking });
    else this.movement.jumpTo(stop.frame);
  }

  /** Plays the consequence of a choice, which counts from 0. */
  choose(choice: number): void {
    const { decision } = this;
    if (decision?.choices[choice] !== undefined)
      this.toItem(decision.at + 1 + choice, 'play', { isChosen: true });
  }

  /** Goes to a step, or to the question before it. */
  jump(at: number, to: 'step' | 'question' = 'step'): void {
    if (this.following !== null) this.toItem(at, to);
    else this.jumpInRun(at, to);
  }

  /** Goes to a position of the stretch, but never past a question. One that is being asked keeps the playhead in the movement to it. */
  seek(wanted: number): void {
    const { following, stretch, movement } = this;
    const min = this.asking ? movement.span.from + JUST_STARTED : stretch.range.first;
    const position = Math.min(this.told, clamp(wanted, { min, max: stretch.range.last }));
    const item = stretch.items.find(({ frame }) => frame >= position)?.item;
    if (following !== null && item !== undefined && !this.asking)
      this.position = { ...following, item };
    movement.scrubTo(position);
  }

  /** Does something at once, or after the run that is being opened and what waits for it already. */
  inTurn(move: () => void): void {
    if (this.isOpening) this.waiting.push(move);
    else move();
  }

  private jumpInRun(at: number, to: 'step' | 'question'): void {
    const stop = this.ownStops[at];
    if (at > this.ownStops.length) this.openTryIt();
    else if (stop === undefined) this.conclude();
    const asks = this.stops.find((one) => one.asks !== null && one.asks === stop?.answers);
    const wanted = to === 'question' ? asks : stop;
    if (wanted !== undefined) this.goTo(wanted, to);
  }

  private conclude(): void {
    if (this.takeaway === null) {
      // Nothing follows the last step, so a further press only completes its movement.
      if (this.context.player.playing) this.movement.jumpTo(this.movement.target);
      this.openTryIt();
      return;
    }
    this.asking = false;
    this.concluded = this.context.session.run?.runId ?? null;
    this.context.player.end('end');
  }

  private openTryIt(): void {
    if (!this.endsWithTryIt) return;
    void this.hold(() => this.openForGuess(this.context.session.run?.scenarioId ?? '', TRY_LABEL));
  }

  private async openForGuess(scenarioId: string, label: string): Promise<boolean> {
    const { session } = this.context;
    const run = await this.lookahead.runOf({ scenarioId, beat: label }).catch(() => null);
    // A lesson without a Try it can have an ordinary step with that label.
    if (run?.kind !== 'tryIt') return session.open({ type: 'openScenario', scenarioId, at: label });
    this.guessing = run.runId;
    return session.open({ type: 'openRun', runId: run.runId, frame: 0 });
  }

  private leaveTryIt(): void {
    const { session } = this.context;
    const [tryIt, scenarioId] = [tryItOf(session.run), session.run?.scenarioId];
    if (!scenarioId || !tryIt) return;
    void this.hold(async () => {
      await session.open({ type: 'openScenario', scenarioId, at: tryIt.lastStep });
      if (tryIt.hasConclusion) this.conclude();
    });
  }

  /** What the other window has to know of this. */
  state(): Pick<PresentationState, 'asking' | 'asked' | 'following' | 'concluded' | 'guessing'> {
    const { asking, asked, position: following, concluded, guessing } = this;
    return { asking, asked, following, concluded, guessing };
  }

  /** Takes over what the other window shows; the run comes from elsewhere. */
  follow({
    asking,
    asked,
    following,
    concluded,
    guessing,
  }: ReturnType<PresentationNavigator['state']>): void {
    this.asking = asking;
    this.asked = asked;
    this.concluded = concluded;
    this.guessing = guessing;
    this.position = following;
  }

  /** `isNext`: a press leads there from the current item. */
  private toItem(at: number, arrival: Arrival, { isNext = false, isChosen = false } = {}): void {
    if (this.following === null) return;
    const { playlist } = this.following;
    const next = { playlist, item: at, ...(isChosen && { isChosen }) };
    const item = itemOf(next);
    if (item === null) return;
    const { run, catalogue } = this.context.session;
    const goesOn = isNext && this.slide === null && this.choice === null;
    this.position = next;
    this.asking = false;
    this.guessing = null;
    if (isSlide(item)) {
      this.prepare(next);
      return;
    }
    const arrive = (): void => {
      const stop = arrival === 'step' ? this.stops.at(-1) : this.stops[0];
      if (stop !== undefined && this.item === item) this.goTo(stop, arrival);
    };
    if (item.beat === TRY_LABEL && (arrival === 'play' || !isNext))
      void this.open(() => this.openForGuess(item.scenarioId, item.beat));
    else if (goesOn && shows(run, item)) arrive();
    else {
      const label = arrival === 'step' ? item.beat : startOf(next, item, catalogue);
      this.show({ ...item, beat: label }, arrive);
    }
  }

  /**
   * Behind a slide, goes to where the next step starts.
   * After the last step it goes to that lesson's first.
   */
  private prepare(position: PlaylistPosition): void {
    const { catalogue } = this.context.session;
    const { items } = position.playlist;
    const next = items.slice(position.item).find(isStep);
    const step = next ?? items.findLast(isStep);
    if (step === undefined) return;
    const first = scenarioOf(catalogue, step.scenarioId)?.steps[0]?.label ?? step.beat;
    // A Try it would open at its result.
    const label = next && next.beat !== TRY_LABEL ? startOf(position, next, catalogue) : first;
    this.show({ ...step, beat: label });
  }

  /** Jumps to a step. `onshown` is called before that step is painted. */
  private show(step: PlaylistStep, onshown = (): void => undefined): void {
    const { session } = this.context;
    const { scenarioId, beat: at } = step;
    if (shows(session.run, step)) {
      this.movement.jumpTo(session.run?.steps.find(({ label }) => label === at)?.frame ?? 0);
      onshown();
      return;
    }
    void this.open(() => session.open({ type: 'openScenario', scenarioId, at }, { onshown }));
  }

  /** Runs something that opens a run; what is pressed meanwhile comes after it. */
  async hold(action: () => Promise<unknown>): Promise<void> {
    this.opening += 1;
    try {
      await action();
    } finally {
      this.opening -= 1;
      while (!this.isOpening && this.waiting.length > 0) this.waiting.shift()?.();
    }
  }

  private open(opening: () => Promise<boolean>): Promise<void> {
    return this.hold(async () => {
      if (!(await opening()) && this.item !== null && isStep(this.item))
        this.toast.show(this.context.session.failure?.reason ?? t().openFailed);
    });
  }

  private keyOf({ commandNumber }: QuestionInfo): string {
    return `${this.context.session.run?.runId ?? ''} ${commandNumber}`;
  }
}
