import {
  isSlide,
  isStep,
  type Playlist,
  type PlaylistItem,
  type PlaylistPosition,
  type PlaylistSlide,
  type PlaylistStep,
} from '../../../lessons/playlist';
import { TRY_LABEL } from '../../../input/try-position';
import type { FrameIndex } from '../../../core/ids';
import { reachedStep } from '../../../engine/reached-step';
import type { QuestionInfo, RunInfo } from '../../../worker/protocol';
import { scenarioOf } from '../../run/scenario-of';
import { agendaOfPlaylist, agendaOfStops, agendaStepOfSlide, type AgendaStep } from './agenda';
import type { PresentationState } from './window-messages';
import { stopFrom, stopsOf, stopsTo, type Stop, type PresentationPosition } from './stops';
import { present as t } from './messages/present';
import type { RunContext } from '../../run/context';
import { lessonEnding } from '../../ui/messages/lesson-ending';
import type { Toast } from '../../ui/toast.svelte';

/** What the presenter is shown about the next step. */
export interface UpcomingStep {
  readonly name: string;
  /** Its frame in the open run; null for a slide, and in a scenario that is not open. */
  readonly frame: FrameIndex | null;
  /** What the audience will read; null if that is the sentence of the frame. */
  readonly caption: string | null;
  /** The speaker note; of another scenario without one, what that scenario is about. */
  readonly note: string;
}

/** The position in a presentation, which moves through the steps of one run or the items of a playlist. */
export class PresentationNavigator {
  asking = $state(false);
  /** The scenario whose takeaway is asked for; a URL can open another one meanwhile. */
  private concluded = $state<string | null>(null);
  private following = $state.raw<PlaylistPosition | null>(null);
  private asked = $state.raw<readonly string[]>([]);
  /** Runs that are being opened: what is pressed meanwhile comes after them. */
  private opening = 0;
  private turn: Promise<unknown> = Promise.resolve();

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
  /** The slide that follows the last step of a lesson. A playlist has its own summary instead. */
  private readonly takeaway: PlaylistSlide | null = $derived.by(() => {
    const { run } = this.context.session;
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
    return this.concluded === run?.scenarioId && this.reached === lastFrame ? this.takeaway : null;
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
          ...(this.takeaway === null ? [] : [agendaStepOfSlide(this.takeaway, 'takeaway')]),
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
    const { run, catalogue } = this.context.session;
    const name = this.beats[this.at + 1]?.name;
    if (name === undefined) return null;
    if (this.beats[this.at + 1]?.key === TRY_LABEL)
      return { name, frame: null, caption: name, note: '' };
    const stop = this.following === null ? this.ownStops[this.at + 1] : undefined;
    if (stop !== undefined)
      return { name, frame: stop.frame, caption: stop.beat?.text ?? null, note: '' };
    const item = this.following?.playlist.items[this.at + 1] ?? this.takeaway;
    if (item === null) return null;
    if (isSlide(item)) return { name, frame: null, caption: item.text, note: item.note };
    const { note, scenarioId } = item;
    if (!shows(run, item)) {
      const { title, summary } = scenarioOf(catalogue, scenarioId) ?? { title: '', summary: '' };
      return { name, frame: null, caption: t().nextScenario, note: note || `${title}. ${summary}` };
    }
    const beat = run?.beats.find(({ label }) => label === item.beat);
    return { name, frame: beat?.frame ?? null, caption: beat?.text ?? null, note };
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
  /** The question that is asked or comes next in the open run; null: none comes. */
  readonly coming: QuestionInfo | null = $derived.by(() => {
    const { run } = this.context.session;
    if (this.question !== null || run === null) return this.question;
    const isIncluded = (question: QuestionInfo): boolean =>
      this.following === null || this.followed(run).some(({ asks }) => asks === question);
    return run.questions.find((one) => one.answeredAt > this.reached && isIncluded(one)) ?? null;
  });

  constructor(
    private readonly context: Pick<RunContext, 'session' | 'player' | 'caption'>,
    private readonly toast: Toast,
    playlist: PlaylistPosition | null,
  ) {
    this.following = playlist;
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
    if (this.following === null && this.slide !== null) {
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
  stopFrom(direction: -1 | 1): Stop | null {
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
    if (!this.isOpening) move();
    else {
      this.turn = this.turn.then(() => {
        this.inTurn(move);
      });
    }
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
    this.concluded = this.context.session.run?.scenarioId ?? null;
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
    const { asking, asked, following, concluded } = this;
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
    this.following = following;
  }

  /** Goes to a playlist item: forward to the question before it, if any, and backward to the step itself. */
  private toItem(at: number, direction: -1 | 1): void {
    if (this.following === null) return;
    const next = { playlist: this.following.playlist, item: at };
    const item = itemOf(next);
    if (item === null) return;
    this.following = next;
    this.asking = false;
    if (isSlide(item)) this.prepare(next);
    else if (shows(this.context.session.run, item)) this.arrive(direction);
    else void this.hold(() => this.open(item, direction));
  }

  /** Behind a slide, goes to the step before the next one, so that it can play, or else to the last step. */
  private prepare({ playlist: { items }, item }: PlaylistPosition): void {
    const { session, player } = this.context;
    const next = items.slice(item).find(isStep);
    const step = next ?? items.findLast(isStep);
    if (step === undefined) return;
    const beats = scenarioOf(session.catalogue, step.scenarioId)?.beats ?? [];
    const at = beats[beats.findIndex(({ label }) => label === next?.beat) - 1]?.label ?? step.beat;
    if (shows(session.run, { ...step, beat: at })) {
      player.seek(session.run?.beats.find(({ label }) => label === at)?.frame ?? 0);
    } else {
      void this.hold(() => session.open({ type: 'openScenario', scenarioId: step.scenarioId, at }));
    }
  }

  /** Runs something that opens a run; what is pressed meanwhile comes after it. */
  async hold(action: () => Promise<unknown>): Promise<void> {
    this.opening += 1;
    const done = action().finally(() => {
      this.opening -= 1;
    });
    this.turn = Promise.allSettled([this.turn, done]);
    await done;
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

  /** All stops of the open run that the rest of the playlist stands still at, as long as it stays in this run. */
  private followed(run: RunInfo): readonly Stop[] {
    const { playlist, item } = this.following ?? { playlist: null, item: 0 };
    const rest = playlist?.items.slice(item).filter(isStep) ?? [];
    const other = rest.findIndex((one) => !shows(run, one));
    const here = other === -1 ? rest : rest.slice(0, other);
    return here.flatMap(({ beat }) => stopsTo(stopsOf(run), beat));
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
