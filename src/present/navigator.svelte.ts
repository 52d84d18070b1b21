import {
  isSlide,
  isStep,
  type Playlist,
  type PlaylistItem,
  type PlaylistPosition,
  type PlaylistSlide,
  type PlaylistStep,
} from '../lessons/playlist';
import { TRY_LABEL, tryLabel } from '../input/try-position';
import type { FrameIndex } from '../core/ids';
import { reachedStep } from '../engine/reached-step';
import type { QuestionInfo, RunInfo } from '../worker/protocol';
import { firstSentence } from '../i18n/words';
import { withUnitsJoined } from '../app/drawing/layout';
import { scenarioOf } from '../app/run/scenario-of';
import { agendaOfPlaylist, agendaOfStops, agendaStepOfSlide, type AgendaStep } from './agenda';
import type { Lookahead, StepReference } from './lookahead';
import { tryStopFrom, type TryStop } from './try-stops';
import type { PresentationState } from './window-messages';
import { stopFrom, stopsOf, stopsTo, type Stop, type PresentationPosition } from './stops';
import { present as t } from './messages/present';
import type { RunContext } from '../app/run/context';
import { lessonEnding } from '../app/ui/messages/lesson-ending';
import type { Toast } from '../app/ui/toast.svelte';

/** What comes after the current step: a slide, a frame of the open run, or a step of another. */
export type UpcomingStep = { readonly name: string } & (
  | { readonly slide: PlaylistSlide }
  | { readonly frame: FrameIndex }
  | StepReference
);

/** The position in a presentation, which moves through the steps of one run or the items of a playlist. */
export class PresentationNavigator {
  asking = $state(false);
  /** The run whose takeaway is asked for; a URL can open another one meanwhile. */
  private concluded = $state<string | null>(null);
  private position = $state.raw<PlaylistPosition | null>(null);
  /** A what-if is presented like a run by itself, while the playlist waits. */
  private readonly following: PlaylistPosition | null = $derived.by(() =>
    this.context.session.run?.whatIf ? null : this.position,
  );
  private asked = $state.raw<readonly string[]>([]);
  /** Runs that are being opened: what is pressed meanwhile comes after them. */
  private opening = 0;
  private readonly waiting: (() => void)[] = [];

  /** The last frame whose transition is complete, so that no question or answer appears ahead of the picture. */
  private readonly reached = $derived.by(() => Math.floor(this.context.session.position));
  /** On the way to a step, the progress bar and the presenter's window go with its caption. */
  private readonly captioned = $derived.by(() =>
    Math.max(this.reached, this.context.caption.step?.frame ?? 0),
  );
  /** The question currently on screen. */
  readonly question: QuestionInfo | null = $derived.by(() => {
    const { run } = this.context.session;
    if (!this.asking) return null;
    return run?.questions.find(({ askedAt }) => askedAt === this.reached) ?? null;
  });
  readonly place: PresentationPosition = $derived.by(() => ({
    frame: this.reached,
    asking: this.question !== null,
  }));
  private readonly item: PlaylistItem | null = $derived.by(() => itemOf(this.following));
  /** The slide that follows the last step of a lesson or a what-if. A playlist has its own summary instead. */
  private readonly takeaway: PlaylistSlide | null = $derived.by(() => {
    const { run } = this.context.session;
    if (run?.whatIf) {
      const { outcome, causes } = run.whatIf;
      const heading = withUnitsJoined(firstSentence(outcome));
      return { slide: 'summary', heading, text: withUnitsJoined(causes.join('\n')), note: '' };
    }
    if (this.following !== null || run?.isOwn !== false || run.conclusion === null) return null;
    return { slide: 'summary', heading: t().takeaway, text: run.conclusion.takeaway, note: '' };
  });
  /** A lesson's Try it comes last, so that it is on screen for the audience's questions. */
  private readonly endsWithTryIt: boolean = $derived.by(() => {
    const { run } = this.context.session;
    return run?.isOwn === false && run.hasTryIt && run.tryIt === null;
  });
  /** The slide that takes the place of the stage. */
  readonly slide: PlaylistSlide | null = $derived.by(() => {
    if (this.item !== null) return isSlide(this.item) ? this.item : null;
    const { run, lastFrame } = this.context.session;
    if (this.concluded === null) return null;
    return this.concluded === run?.runId && this.reached === lastFrame ? this.takeaway : null;
  });
  /** Where the presentation stands still: in the open run, or on the way to this item of the playlist. */
  readonly stops: readonly Stop[] = $derived.by(() => {
    const { run } = this.context.session;
    if (this.following === null) return stopsOf(run);
    const { item } = this;
    return item !== null && isStep(item) && shows(run, item)
      ? stopsTo(stopsOf(run), item.beat)
      : [];
  });
  private readonly ownStops: readonly Stop[] = $derived.by(() =>
    this.stops.filter(({ asks }) => asks === null),
  );
  /** The stop that one press leads to; null: none in this run. */
  readonly next: Stop | null = $derived.by(() =>
    stopFrom(this.stops, { ...this.place, frame: this.captioned }, 1),
  );
  /** The whole presentation, in its order. */
  readonly beats: readonly AgendaStep[] = $derived.by(() =>
    this.following === null
      ? [
          ...agendaOfStops(this.stops),
          ...(this.takeaway === null
            ? []
            : [
                {
                  ...agendaStepOfSlide(this.takeaway, 'takeaway'),
                  ...(this.context.session.run?.whatIf && { name: t().causes }),
                },
              ]),
          ...(this.endsWithTryIt
            ? [
                {
                  key: TRY_LABEL,
                  name: lessonEnding().tryIt,
                  isAsked: false,
                  letters: 0,
                  begins: null,
                },
              ]
            : []),
        ]
      : agendaOfPlaylist(this.following.playlist, this.context.session.catalogue),
  );
  /** The index of the current step. */
  readonly at: number = $derived.by(() => {
    if (this.following !== null) return this.following.item;
    if (this.slide !== null) return this.ownStops.length;
    return reachedStep(this.ownStops, this.captioned) ?? 0;
  });
  /** The step whose question is on screen, or null. */
  readonly askedFor: number | null = $derived.by(() => {
    if (this.question === null) return null;
    return this.following === null ? this.at + 1 : this.at;
  });
  /** The next step; null after the last one. */
  readonly nextStep: UpcomingStep | null = $derived.by(() => {
    const { run } = this.context.session;
    const at = this.askedFor ?? this.at + 1;
    const { name, key } = this.beats[at] ?? {};
    if (name === undefined) return null;
    if (key === TRY_LABEL) return { name, scenarioId: run?.scenarioId ?? '', beat: TRY_LABEL };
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
      return run?.hasTryIt && !run.isOwn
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

  /** Whether the audience has seen a question. */
  hasSeen(question: QuestionInfo): boolean {
    return this.asked.includes(this.keyOf(question));
  }

  /** Opens the item with which the presentation begins; nothing to do where it follows no playlist. */
  begin(): void {
    if (this.following !== null) this.toItem(this.following.item, 1);
  }

  /** One stop on or back, at once: the frames may still be on their way when the next press comes. */
  go(direction: -1 | 1): void {
    const { session } = this.context;
    if (this.slide !== null || !session.run?.tryIt) {
      this.goByStep(direction);
      return;
    }
    const scenarioId = session.run.scenarioId ?? '';
    void this.hold(async () => {
      const stop = await this.tryStopFrom(direction);
      if (stop === null) this.goByStep(direction);
      else await session.open({ type: 'openScenario', scenarioId, at: tryLabel(stop) });
    });
  }

  /** Where a press moves the Try it on screen; null if it leaves it, or there is none. */
  async tryStopFrom(direction: -1 | 1): Promise<TryStop | null> {
    const { tryIt, scenarioId } = this.context.session.run ?? {};
    if (!tryIt || !scenarioId || this.slide !== null) return null;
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
    if (stop !== null) this.goTo(stop);
    else if (this.following !== null) this.toItem(this.following.item + direction, direction);
    else if (direction === 1) this.conclude();
    else this.leaveTryIt();
  }

  /** The stop that lies so, seen from the place that was asked for last; null: none in this run. */
  private stopFrom(direction: -1 | 1): Stop | null {
    const from = { frame: this.context.player.target, asking: this.asking };
    return stopFrom(this.stops, from, direction);
  }

  goTo(stop: Stop): void {
    this.asking = stop.asks !== null;
    this.concluded = null;
    if (stop.asks !== null && !this.hasSeen(stop.asks)) {
      this.asked = [...this.asked, this.keyOf(stop.asks)];
    }
    void this.moveTo(stop.frame);
  }

  /** Plays to the run's next stop, and jumps to any other frame. Both windows decide this alike. */
  async moveTo(frame: number): Promise<void> {
    const { session, player } = this.context;
    if (player.playing && frame === player.target) return;
    const next = stopsOf(session.run).find((stop) => stop.frame > player.target);
    if (frame === next?.frame) player.playToFrame(frame);
    else player.seek(frame);
    await session.seek(session.wanted);
  }

  /** Goes to a step, or to the question before it. */
  jump(at: number, to: 'beat' | 'question' = 'beat'): void {
    if (this.following !== null) this.toItem(at, to === 'beat' ? -1 : 1);
    else this.jumpInRun(at, to);
  }

  /** Does something at once, or after the run that is being opened and what waits for it already. */
  inTurn(move: () => void): void {
    if (this.isOpening) this.waiting.push(move);
    else move();
  }

  private jumpInRun(at: number, to: 'beat' | 'question'): void {
    const stop = this.ownStops[at];
    if (at > this.ownStops.length) this.openTryIt();
    else if (stop === undefined) this.conclude();
    const asks = this.stops.find((one) => one.asks !== null && one.asks === stop?.answers);
    const wanted = to === 'question' ? asks : stop;
    if (wanted !== undefined) this.goTo(wanted);
  }

  private conclude(): void {
    if (this.takeaway === null) {
      this.openTryIt();
      return;
    }
    this.asking = false;
    this.concluded = this.context.session.run?.runId ?? null;
    this.context.player.end('end');
  }

  private openTryIt(): void {
    if (!this.endsWithTryIt) return;
    const { session } = this.context;
    const scenarioId = session.run?.scenarioId ?? '';
    void this.hold(() => session.open({ type: 'openScenario', scenarioId, at: TRY_LABEL }));
  }

  private leaveTryIt(): void {
    const { session } = this.context;
    const { scenarioId, tryIt } = session.run ?? {};
    if (!scenarioId || !tryIt) return;
    void this.hold(async () => {
      await session.open({ type: 'openScenario', scenarioId, at: tryIt.lastStep });
      if (tryIt.hasConclusion) this.conclude();
    });
  }

  /** What the other window has to know of this. */
  state(): Pick<PresentationState, 'asking' | 'asked' | 'following' | 'concluded'> {
    const { asking, asked, position: following, concluded } = this;
    return { asking, asked, following, concluded };
  }

  /** Takes over what the other window shows; the run comes from elsewhere. */
  follow({
    asking,
    asked,
    following,
    concluded,
  }: ReturnType<PresentationNavigator['state']>): void {
    this.asking = asking;
    this.asked = asked;
    this.concluded = concluded;
    this.position = following;
  }

  /** Goes to a playlist item: forward to the question before it, if any, and backward to the step itself. */
  private toItem(at: number, direction: -1 | 1): void {
    if (this.following === null) return;
    const next = { playlist: this.following.playlist, item: at };
    const item = itemOf(next);
    if (item === null) return;
    this.position = next;
    this.asking = false;
    if (isSlide(item)) this.prepare(next);
    else if (shows(this.context.session.run, item)) this.arrive(direction);
    else void this.hold(() => this.open(item, direction));
  }

  /**
   * Behind a slide, goes to the step before the next one, so that it can play.
   * After the last step it goes to that lesson's first, so that a closing what-if inherits no hidden fault.
   */
  private prepare({ playlist: { items }, item }: PlaylistPosition): void {
    const { session, player } = this.context;
    const next = items.slice(item).find(isStep);
    const step = next ?? items.findLast(isStep);
    if (step === undefined) return;
    const beats = scenarioOf(session.catalogue, step.scenarioId)?.beats ?? [];
    const index = next ? beats.findIndex(({ label }) => label === next.beat) - 1 : 0;
    const at = beats[index]?.label ?? step.beat;
    if (shows(session.run, { ...step, beat: at })) {
      player.seek(session.run?.beats.find(({ label }) => label === at)?.frame ?? 0);
    } else {
      void this.hold(() => session.open({ type: 'openScenario', scenarioId: step.scenarioId, at }));
    }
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

  private arrive(direction: -1 | 1): void {
    const stop = direction === 1 ? this.stops[0] : this.stops.at(-1);
    if (stop !== undefined) this.goTo(stop);
  }

  private async open(item: PlaylistStep, direction: -1 | 1): Promise<void> {
    const { session } = this.context;
    const { scenarioId, beat } = item;
    const beats = scenarioOf(session.catalogue, scenarioId)?.beats ?? [];
    const index = beats.findIndex(({ label }) => label === beat);
    // The step would reveal the answer, so a question is reached from the previous step.
    const before = direction === 1 && beats[index]?.isAsked ? beats[index - 1]?.label : undefined;
    const done = await session.open({ type: 'openScenario', scenarioId, at: before ?? beat });
    if (!done) this.toast.show(session.failure?.reason ?? t().openFailed);
    else if (itemOf(this.following) === item) this.arrive(direction);
  }

  private keyOf({ step }: QuestionInfo): string {
    return `${this.context.session.run?.runId ?? ''} ${step}`;
  }
}

function itemOf(place: PlaylistPosition | null): PlaylistItem | null {
  return place?.playlist.items[place.item] ?? null;
}

/** Whether a run is the one that an item shows: the scenario's own, or one of its Try it. */
function shows(run: RunInfo | null, item: PlaylistStep): boolean {
  if (run === null || run.isOwn || run.scenarioId !== item.scenarioId) return false;
  return (run.tryIt !== null) === (run.hasTryIt && item.beat === TRY_LABEL);
}
