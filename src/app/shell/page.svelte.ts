import type { Selection } from '../../core/model';
import type { StepInfo, FrameSentence, InvariantInfo, QuestionInfo } from '../../worker/protocol';
import { lastUpTo } from '../../engine/last-up-to';
import { reachedStep } from '../../engine/reached-step';
import { Commands } from '../run/commands.svelte';
import { Controls, type Offer } from './controls.svelte';
import { formatContentRoute, type ContentRoute } from '../ui/routes/content-route';
import { pageLanguage } from '../ui/language.svelte';
import { LessonProgress } from '../features/library/progress.svelte';
import {
  formatRoute,
  parseRoute,
  requestOf,
  splitView,
  withView,
  type Route,
} from '../ui/routes/route';
import type { PlaylistPosition } from '../features/present/window-messages';
import { Player } from '../run/player.svelte';
import { Session } from '../run/session.svelte';
import type { Simulator } from '../run/simulator';
import { page as t } from '../ui/messages/page';

/** Lines of the Events list on each side of the playhead. */
const EVENTS_AROUND = 150;

/** The whole page: the open run, the playhead, what is learned and how things are arranged, with their actions. */
export class Page {
  readonly session: Session;
  readonly player: Player;
  readonly commands: Commands;
  readonly lessons = new LessonProgress();
  readonly controls = new Controls();
  /** The page to read that is shown instead of the run; the run stays open behind it. Null: the run. */
  place = $state.raw<ContentRoute | null>(null);
  /** The playlist with which the next talk begins; null: with the open run. */
  playlist: PlaylistPosition | null = null;
  /** Lines of the Events list; loaded when it is shown. */
  sentences = $state.raw<readonly FrameSentence[]>([]);

  /** The frame that the panels speak of: the playhead's, but for a moment while that is dragged. */
  readonly toldIndex: number = $derived.by(() => this.session.told.current?.frame.index ?? 0);
  /** The beat that was reached last, or null. */
  readonly beat: StepInfo | null = $derived.by(() => {
    const { run, index } = this.session;
    return run?.beats[reachedStep(run.beats, index) ?? -1] ?? null;
  });
  /** The beat to which the step of the current frame leads: its narration tells of that step. Null: of none. */
  readonly stepBeat: StepInfo | null = $derived.by(() => {
    const index = this.toldIndex;
    const beats = this.session.run?.beats ?? [];
    const leads = beats[lastUpTo(beats, index, ({ firstFrame }) => firstFrame)] ?? null;
    return leads === null || leads.frame < index ? null : leads;
  });
  /** The narration of the beat that ends at exactly this frame, or null. */
  readonly narration: string | null = $derived.by(() =>
    this.stepBeat?.frame === this.toldIndex ? this.stepBeat.text : null,
  );
  /** Reads the frame only in a run with questions: every mark of the timeline depends on this. */
  readonly question: QuestionInfo | null = $derived.by(
    () => this.session.run?.questions.find(({ askedAt }) => askedAt === this.toldIndex) ?? null,
  );
  /** Invariants that break at exactly this frame. */
  readonly breaking: readonly InvariantInfo[] = $derived.by(() => {
    const { run } = this.session;
    return run?.invariants.filter(({ broken }) => broken?.frame === this.toldIndex) ?? [];
  });
  /** The address of what is shown, without the part before `#`. */
  readonly hash: string | null = $derived.by(() =>
    this.place === null ? this.runHash : formatContentRoute(this.place),
  );
  /** The address of the run's frame. */
  readonly runHash: string | null = $derived.by(() => {
    const { run, index } = this.session;
    if (run === null) return null;
    const { modelId, scenarioId, runId } = run;
    const place = formatRoute({ modelId, scenarioId, runId, ownRun: run.isOwn, frame: index });
    return withView(place, this.controls.view);
  });

  /** `asks`: whether questions can be answered here, so that playing waits and what comes is not shown before. */
  constructor(
    simulator: Simulator,
    reducedMotion: () => boolean,
    // In front of a room a question is the speaker's matter.
    private readonly asks = (): boolean => !this.controls.presenting,
  ) {
    this.session = new Session(simulator);
    this.player = new Player(this.session, { reducedMotion, asks });
    this.commands = new Commands(this.session, this.player, this.controls, this.say);
  }

  /** Shows the page in the next language; run, frame and what is open stay. */
  readonly nextLanguage = (): void => {
    const next = pageLanguage.current === 'en' ? 'zh' : 'en';
    void pageLanguage.show(next).then(
      () => {
        pageLanguage.keep();
        void this.session.speak(next);
      },
      () => {
        this.say(t().languageNotLoaded);
      },
    );
  };

  /** Opens what the address names; a wrong address is explained and the last run or the start is opened. */
  async start(hash: string): Promise<void> {
    const { place, view } = splitView(hash);
    const link = parseRoute(place);
    this.controls.view = view;
    if (link.kind === 'learn') this.place = link.place;
    else if (link.kind !== 'none') this.controls.firstVisit = false;
    if (pageLanguage.current !== 'en') await this.session.tellLanguage(pageLanguage.current);
    await this.session.start(requestOf(link) ?? { type: 'openLast' });
    this.explainLink(link);
  }

  /** The address was changed by hand or by Back. */
  async follow(hash: string): Promise<void> {
    if (hash === this.hash) return;
    const { place, view } = splitView(hash);
    const link = parseRoute(place);
    if (link.kind !== 'learn') this.controls.view = view;
    this.player.stop();
    this.controls.close();
    this.controls.message = null;
    this.place = link.kind === 'learn' ? link.place : null;
    // Back from a page to read: the run is as it was left.
    if (link.kind === 'learn' || hash === this.runHash) return;
    const request = requestOf(link);
    if (request !== null && link.kind !== 'none') await this.session.start(request);
    this.explainLink(link);
  }

  /** Says what is wrong with an address. Most are right, so the words come when they are needed. */
  private explainLink(link: Route): void {
    const { run, failure } = this.session;
    const fits = link.kind !== 'scenario' || run?.modelId === link.modelId;
    if (link.kind !== 'wrong' && fits && failure === null) return;
    void import('./route-error').then(({ routeFailure }) => {
      this.session.failure = routeFailure(link, run, failure) ?? this.session.failure;
    });
  }

  /** A replay goes on, so that a command of the selection's menu comes after it; a message is caught where it is. */
  private stopFor({ kind }: Selection): void {
    if (!this.player.replaying || kind === 'message') this.player.stop();
  }

  readonly select = (selection: Selection): void => {
    this.stopFor(selection);
    this.controls.tab = 'Why';
    void this.session.select(selection);
  };

  /** Selects something as it is at a frame; null: where one is. */
  readonly pick = (selection: Selection, frame: number | null): void => {
    const here = frame === null || frame === this.session.index;
    this.controls.tab = 'Why';
    if (here) this.stopFor(selection);
    else this.player.seek(frame);
    // What is selected already is let go where it stands, and kept where the frame is another.
    const same = JSON.stringify(selection) === JSON.stringify(this.session.selection);
    if (here || !same) void this.session.select(selection);
  };

  /** The frame after which nothing is shown: a prediction of what comes is open. */
  readonly blankAfter: number | null = $derived.by(() => {
    const { run } = this.session;
    const { question } = this;
    if (run === null || question === null || !this.asks()) return null;
    return this.lessons.choiceOf(run, question) === null ? question.askedAt : null;
  });

  /** Opens a scenario at its start, before its premise and every question; `at` null: at its beat `opensAt`. */
  readonly openScenario = (scenarioId: string, at: 0 | null = 0): void => {
    this.player.stop();
    this.controls.sheetShown = false;
    void this.session.open({ type: 'openScenario', scenarioId, at });
  };

  readonly openRun = (runId: string, frame: number | null = null): void => {
    this.player.stop();
    this.controls.sheetShown = false;
    this.controls.close();
    this.controls.message = null;
    void this.session.open({ type: 'openRun', runId, frame });
  };

  /** What was refused is over: the input changed, or something newer is said. */
  readonly forgetFailure = (): void => {
    if (this.session.failure?.kind === 'input') this.session.failure = null;
  };

  /** Says something that is over when something newer is said. */
  readonly say = (message: string, offer: Offer | null = null): void => {
    this.forgetFailure();
    this.controls.say(message, offer);
  };

  readonly exportRun = (runId: string | null): void => {
    void import('../run/run-files').then(({ exportRun }) => exportRun(this.session, runId));
  };

  readonly importFile = (file: File): void => {
    this.player.stop();
    void import('../run/run-files').then(({ importFile }) => importFile(this.session, file));
  };

  readonly askDelete = (runId: string): void => {
    this.controls.overlay = { kind: 'confirm-delete', runId };
  };

  /**
   * Copies the address of this frame, or shows it to be copied by hand where the browser refuses; offers to embed a
   * scenario.
   */
  readonly share = (): void => {
    void import('../run/run-files').then(async ({ embedOffer, share }) => {
      const { run } = this.session;
      this.say(await share(run, this.hash ?? ''), embedOffer(run, this.controls));
    });
  };

  /** Opens what makes a video of the open run; not in front of a room. */
  readonly askVideo = (): void => {
    if (this.session.run === null || this.controls.presenting) return;
    this.player.stop();
    this.controls.overlay = { kind: 'export' };
  };

  /** Loads the lines of the Events list around a frame. */
  async loadSentences(index: number): Promise<void> {
    const { session } = this;
    await session.attempt(async () => {
      const from = Math.max(0, index - EVENTS_AROUND);
      const to = index + EVENTS_AROUND;
      const { sentences } = await session.ask('sentences', { type: 'sentences', from, to });
      this.sentences = sentences;
    });
  }
}
