import type { Command } from '../../../core/command';
import type { Selection } from '../../../core/model';
import type { Language } from '../../../i18n/messages';
import type { OpeningRequest, RunInfo } from '../../../worker/protocol';
import { pageLanguage } from '../../ui/language.svelte';
import { writeSaved, readSaved } from '../../ui/local-storage';
import { presenterUrl, presentationIdOfUrl } from '../../ui/routes/window-url';
import { PresentationNavigator } from './navigator.svelte';
import type { PresentAction } from './keys';
import { WindowLink, windowChannel } from './window-link.svelte';
import { savePresentationId, newId, ownPresentationId } from './presentation-id';
import type { PlaylistPosition, PlaylistSlide } from '../../../lessons/playlist';
import { TRY_LABEL } from '../../../input/try-position';
import type { RunReference, StagePoint, WindowRole, PresentationState } from './window-messages';
import { present as t } from './messages/present';
import type { RunContext } from '../../run/context';
import type { UiContext } from '../../ui/context';

const TARGET_KEY = 'isrscope.talk-minutes';
const TARGET_MINUTES = 20;

/** A presentation as one of its two windows holds it: its position, and the state that both windows share. */
export class Presentation {
  black = $state(false);
  zoom = $state<number | null>(null);
  /** Whether this window shows the speaker notes. The other window does not follow. */
  notes = $state(false);
  laser = $state.raw<StagePoint | null>(null);
  startedAt = $state(Date.now());
  targetMinutes = $state(Number(readSaved(TARGET_KEY)) || TARGET_MINUTES);
  private origin = $state.raw<PresentationState['origin']>(null);
  readonly link: WindowLink;
  readonly navigation: PresentationNavigator;

  /** The slide in the audience view. An injected fault uncovers the stage. */
  readonly slide: PlaylistSlide | null = $derived.by(() =>
    this.branched ? null : this.navigation.slide,
  );
  /** The caption in the audience view. There is no inspector here, so it also says what a selected thing waits for. */
  readonly sentence: string = $derived.by(() => {
    const { session, player, caption } = this.context;
    return (player.playing ? undefined : session.selectedAnswer?.whyNot) ?? caption.text;
  });
  /** The speaker notes: the playlist's note, or else the text of the slide or of the step. */
  readonly spoken: string = $derived.by(() => {
    const { caption, narrative } = this.context;
    const text = this.slide?.text ?? (caption.step ?? narrative.reachedStep)?.text ?? '';
    return this.navigation.note || text || t().noNotes;
  });
  /** Whether an injected fault is on screen. Back then returns to the step where it was injected. */
  readonly branched: boolean = $derived.by(() => this.origin !== null);

  constructor(
    private readonly context: Pick<RunContext, 'session' | 'player' | 'narrative' | 'caption'>,
    private readonly ui: UiContext,
    role: WindowRole,
    playlist: PlaylistPosition | null = null,
  ) {
    context.session.followsWriter = false;
    this.targetMinutes = playlist?.minutes ?? this.targetMinutes;
    this.navigation = new PresentationNavigator(context, ui.toast, playlist);
    this.link = new WindowLink({
      role,
      room: role === 'room' ? ownPresentationId() : presentationIdOfUrl(location.search),
      presentation: this,
      channel: windowChannel(),
      id: newId(),
      rename: (room) => (room === null ? savePresentationId(newId()) : joined(room)),
    });
  }

  /** Ends the presentation and notifies the other window. */
  readonly end = (): void => {
    this.context.session.followsWriter = true;
    this.link.end();
  };

  /** Opens the first item if the presentation follows a playlist. */
  readonly begin = (): void => {
    this.navigation.begin();
  };

  /** Moves one stop forward or back. Leaving the branch of an injected fault comes first. */
  readonly go = (direction: -1 | 1): void => {
    this.black = false;
    const { navigation } = this;
    navigation.inTurn(() => {
      const { origin } = this;
      const stop = navigation.stopFrom(direction);
      if (origin !== null && (stop === null || stop.frame <= origin.frame))
        void this.goBack(origin);
      else navigation.go(direction);
      this.link.tell();
    });
  };

  /** Jumps to a step or to the question before it, and abandons an injected fault. */
  readonly jump = (at: number, to: 'beat' | 'question' = 'beat'): void => {
    this.navigation.inTurn(() => {
      if (this.navigation.playlist !== null) this.origin = null;
      this.navigation.jump(at, to);
      this.link.tell();
    });
  };

  /** Runs a command in a branch, from which the presentation can return. */
  readonly tryOut = (command: Command): void => {
    this.navigation.inTurn(() => {
      void this.branchOff(command);
    });
  };

  private async branchOff(command: Command): Promise<void> {
    const { navigation } = this;
    const { session, player } = this.context;
    player.seek(Math.ceil(player.target));
    await navigation.hold(async () => {
      // The command applies at the requested step, even if that step's frames have not arrived yet.
      await session.seek(session.wanted);
      const { run } = session;
      if (run === null) return;
      const origin = this.origin ?? { ...placeOfRun(run), ...navigation.place };
      if (!(await session.perform(command))) return;
      this.origin = origin;
      navigation.asking = false;
      await session.seek(session.lastFrame);
    });
    this.link.tell();
  }

  private async goBack(origin: NonNullable<PresentationState['origin']>): Promise<void> {
    this.origin = null;
    this.navigation.asking = origin.asking;
    await this.show(origin, origin.frame);
    this.link.tell();
  }

  /** Performs the action of a key or button. Returns false if the window must handle it. */
  act(action: PresentAction): boolean {
    switch (action.do) {
      case 'go':
        this.go(action.direction);
        return true;
      case 'black':
        this.black = !this.black;
        break;
      case 'zoom':
        this.zoom = this.zoom === null && this.canZoom ? this.brokerInFocus() : null;
        break;
      case 'broker':
        this.zoomTo(action.broker);
        break;
      case 'notes':
        this.notes = !this.notes;
        return true;
      case 'escape':
        return this.escape();
      default:
        return false;
    }
    this.link.tell();
    return true;
  }

  /** Selecting a broker zooms to it, and selecting it again zooms out. */
  readonly select = (selection: Selection): void => {
    if (selection.kind === 'broker') this.zoomTo(selection.broker);
    void this.context.session.select(selection);
    this.link.tell();
  };

  /** Opens a partition in both windows, or with null returns to the cluster view. */
  readonly openPartition = (name: string | null): void => {
    this.zoom = null;
    void this.context.session.openPartition(name).then(() => {
      this.link.tell();
    });
  };

  readonly point = (at: StagePoint | null): void => {
    this.laser = at;
    this.link.point(at);
  };

  /** Restarts the presentation's timer. */
  readonly restart = (): void => {
    this.startedAt = Date.now();
    this.link.tell();
  };

  /** Sets the planned duration, from 1 to 600 minutes. */
  readonly setTarget = (minutes: number): void => {
    if (!Number.isFinite(minutes)) return;
    this.targetMinutes = Math.min(600, Math.max(1, Math.round(minutes)));
    writeSaved(TARGET_KEY, String(this.targetMinutes));
    this.link.tell();
  };

  /** The state to send to the other window, or null while this window is changing its run. */
  readonly state = (): PresentationState | null => {
    const { run } = this.context.session;
    if (run === null || this.navigation.isOpening) return null;
    const { black, zoom, startedAt, targetMinutes, origin } = this;
    return {
      run: placeOfRun(run),
      frame: this.context.player.target,
      ...this.navigation.state(),
      black,
      zoom,
      partition: this.context.session.partition,
      startedAt,
      targetMinutes,
      origin,
    };
  };

  get language(): Language {
    return pageLanguage.current;
  }

  /** Switches to the audience view's language. That reopens the run, so it is queued like a navigation. */
  readonly hearLanguage = (language: Language): void => {
    if (language === this.language) return;
    this.navigation.inTurn(() => {
      if (language === this.language) return;
      // A failed load is retried with the next message from the audience view.
      void this.navigation.hold(() => this.speak(language).catch(() => undefined));
    });
  };

  private async speak(language: Language): Promise<void> {
    await pageLanguage.show(language);
    await this.context.session.changeLanguage(language);
  }

  /** Applies the other window's state after this window's pending navigation. */
  readonly follow = async (state: PresentationState): Promise<void> => {
    await new Promise<void>((done, failed) => {
      this.navigation.inTurn(() => {
        this.take(state).then(done, failed);
      });
    });
  };

  private async take(state: PresentationState): Promise<void> {
    this.black = state.black;
    this.zoom = state.zoom;
    this.startedAt = state.startedAt;
    this.targetMinutes = state.targetMinutes;
    this.origin = state.origin;
    this.navigation.follow(state);
    await this.show(state.run, state.frame);
    await this.context.session.openPartition(state.partition ?? null);
  }

  private async show(run: RunReference, frame: number): Promise<void> {
    const { session, player } = this.context;
    const isOpen = session.run?.runId === run.runId;
    // The other window can name the end of a new command before its frames come here.
    session.awaitedFrame = isOpen && frame > session.lastFrame ? frame : null;
    if (isOpen) {
      await this.navigation.moveTo(frame);
      return;
    }
    player.stop();
    const { scenarioId, runId, isOwn } = run;
    const request: OpeningRequest =
      isOwn || scenarioId === null || runId.startsWith(`${scenarioId}@${TRY_LABEL}`)
        ? { type: 'openRun', runId, frame, ignoresSize: true }
        : { type: 'openScenario', scenarioId, at: frame };
    await this.navigation.hold(() => session.open(request));
  }

  /** A row of the cluster view is as wide as the screen already. */
  private get canZoom(): boolean {
    return this.context.session.moment?.frame.cluster === undefined;
  }

  private zoomTo(broker: number): void {
    const brokers = this.context.session.run?.config.brokers ?? [];
    if (!brokers.includes(broker) || !this.canZoom) return;
    this.zoom = this.zoom === broker ? null : broker;
  }

  /** The selected broker, else the leader, else the first. */
  private brokerInFocus(): number | null {
    const { selection, moment, run } = this.context.session;
    if (selection.kind === 'broker') return selection.broker;
    const view = moment?.frame.view;
    return view?.partition.leader ?? run?.config.brokers[0] ?? null;
  }

  private escape(): boolean {
    const { session } = this.context;
    if (this.ui.dialogs.current !== null) return false;
    if (this.black) this.black = false;
    else if (this.zoom !== null) {
      this.zoom = null;
      if (session.selection.kind === 'broker') void session.select({ kind: 'frame' });
    } else if (session.partition !== null) this.openPartition(null);
    else if (this.notes) this.notes = false;
    else return false;
    this.link.tell();
    return true;
  }
}

/** Writes the presentation's id into the presenter window's URL. */
function joined(room: string): string {
  history.replaceState(history.state, '', presenterUrl(room, location.hash));
  return room;
}

function placeOfRun({ runId, scenarioId, isOwn }: RunInfo): RunReference {
  return { runId, scenarioId, isOwn };
}
