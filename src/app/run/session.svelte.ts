import type { Command } from '../../core/command';
import type { BrokerId, Offset } from '../../core/ids';
import type { ClusterConfig, Selection } from '../../core/model';
import type { Answer, Catalogue, Notice, Overview, Request, RunInfo } from '../../worker/protocol';
import type { Language } from '../../i18n/messages';
import type { Moment } from './moment';
import { RequestState } from './request-state.svelte';
import { FrameStore } from './frame-store';
import { Throttled } from './throttled.svelte';
import type { Simulator } from './simulator';

/** Pause after a jump, in ms, before what can wait until the picture stands. */
const PICTURE_MS = 80;
/** Samples of the timeline: about one for each of its pixels. */
const OVERVIEW_COLUMNS = 1200;

const FRAME: Selection = { kind: 'frame' };

/**
 * The open run and where one is in it. The position is a number of frames; its fraction is motion. It changes
 * only when the frames it needs are here, so there is always something to draw. Everything comes from the worker.
 */
export class Session extends RequestState {
  catalogue = $state.raw<Catalogue | null>(null);
  run = $state.raw<RunInfo | null>(null);
  overview = $state.raw<Overview | null>(null);
  selection = $state.raw<Selection>(FRAME);
  /** Answer for the selection at the current frame; null while the frame itself is selected. */
  selectedAnswer = $state.raw<Answer | null>(null);
  /** Text of the run, offered as a file after the worker broke. */
  rescued = $state.raw<string | null>(null);
  private readonly shelf = new FrameStore((request) => this.ask('frames', request));
  /**
   * The frames follow the shelf with the position, so that neighbours that arrive draw nothing anew. One value: Svelte
   * goes through all that is drawn once for each way on which a change reaches it.
   */
  private drawn = $state.raw({ frames: this.shelf.frames, position: 0 });
  private columnsFor: (brokers: readonly BrokerId[]) => number = () => 8;
  /** The position that was asked for last; {@link position} follows once its frames are here. */
  wanted = 0;
  /** Changes of the run, one after the other: a second click is answered after the first was shown. */
  private changes: Promise<unknown> = Promise.resolve();
  /** The timer of a playhead that is not kept yet. */
  private keeping: ReturnType<typeof setTimeout> | undefined;
  /** Whether the place follows the tab that writes the run; the windows of a talk agree among themselves. */
  followsWriter = true;
  /** Raised whenever a run is shown anew: whoever moves the position gives up then. */
  generation = 0;
  /** Raised whenever another run is asked for: what waits to be done to the open one is given up then. */
  departures = 0;

  readonly position = $derived(this.drawn.position);
  /** Index of the frame that is shown or being reached. */
  readonly index = $derived(Math.ceil(this.position));
  readonly moment: Moment | null = $derived.by(() => {
    const { frames, position } = this.drawn;
    const index = Math.ceil(position);
    const frame = frames.get(index);
    if (frame === undefined) return null;
    return { before: frames.get(index - 1) ?? null, frame, progress: 1 - (index - position) };
  });
  /** The moment that the panels speak of. Under a dragged playhead they follow at a pace, and leave the time to the stage. */
  readonly told = new Throttled(() => this.moment);
  readonly lastFrame = $derived((this.run?.frames ?? 1) - 1);

  constructor(simulator: Simulator) {
    super(simulator);
    simulator.onNotice((notice) => {
      void this.noticed(notice);
    });
  }

  /**
   * Opens a run by `request`. A refusal is kept in `failure`; a scenario that lacks the place is then opened at its
   * start, else what is open stays, or the last run is opened.
   */
  async start(request: Request): Promise<void> {
    if (await this.open(request)) return;
    if (request.type === 'openScenario' && this.failure?.field === 'at') {
      await this.open({ ...request, at: 0 }, { keepFailure: true });
    } else if (this.run === null) await this.open({ type: 'openLast' }, { keepFailure: true });
  }

  /** Tells the worker in which language to answer. */
  async tellLanguage(language: Language): Promise<void> {
    await this.attempt(async () => {
      await this.ask('done', { type: 'language', language });
    });
  }

  /** Asks again for all that is shown, in another language: the same run at the same frame. */
  async speak(language: Language): Promise<void> {
    await this.change(async () => {
      await this.ask('done', { type: 'language', language });
      // What is open when its turn comes: another run may have been asked for meanwhile.
      if (this.run === null) return;
      const { runId } = this.run;
      const { run, frame } = await this.ask('opened', {
        type: 'openRun',
        runId,
        frame: this.wanted,
      });
      await this.show(run, frame);
    });
    await this.refreshCatalogue();
  }

  /** Opens what the request names (any of the open… and createRun requests). False when it was refused. */
  async open(request: Request, options: { keepFailure?: boolean } = {}): Promise<boolean> {
    if (request.type !== 'undo' && request.type !== 'redo') this.departures += 1;
    const failure = options.keepFailure === true ? this.failure : null;
    const done = await this.change(async () => {
      const { run, frame } = await this.ask('opened', request);
      await this.show(run, frame);
    });
    if (done) await this.refreshCatalogue();
    if (failure !== null) this.failure = failure;
    return done;
  }

  /** Gives a command after the current frame. The run grows, or a branch starts. */
  async perform(command: Command): Promise<boolean> {
    const done = await this.change(async () => {
      const after = this.index;
      const { run, frame } = await this.ask('opened', { type: 'perform', command, after });
      const firstNew = run.beats.find((beat) => beat.frame === frame)?.firstFrame ?? frame;
      await this.show(run, Math.min(firstNew, frame));
    });
    if (done) await this.refreshCatalogue();
    return done;
  }

  /** Starts a branch after the current frame. */
  async branch(): Promise<boolean> {
    return await this.open({ type: 'branch', after: this.index });
  }

  /** A run of one's own: a scenario's commands with another configuration, or an empty one. */
  async create(
    modelId: string,
    config: ClusterConfig,
    of: { scenarioId: string | null; title: string; copyAt?: number },
  ): Promise<boolean> {
    return await this.open({ type: 'createRun', modelId, config, ...of });
  }

  /** Moves to a position, clamped to the run. Later calls win over earlier ones that still wait for frames. */
  async seek(position: number): Promise<void> {
    const target = Math.min(Math.max(0, position), this.lastFrame);
    this.wanted = target;
    const index = Math.ceil(target);
    if (!this.shelf.has(index)) {
      await this.attempt(() => this.shelf.load(index, 1));
      if (this.wanted !== target || !this.shelf.has(index)) return;
      // The neighbours come after the picture: a jump draws at once, the next steps find their frames here.
      setTimeout(() => {
        if (this.wanted === target) void this.attempt(() => this.shelf.load(index));
      }, PICTURE_MS);
    } else if (!this.shelf.has(index + 1) && index < this.lastFrame) {
      void this.attempt(() => this.shelf.load(index));
    }
    const moved = index !== this.index;
    const { frames } = this.shelf;
    if (frames === this.drawn.frames && target === this.position) return;
    this.drawn = { frames, position: target };
    if (moved) this.settle();
  }

  /** Motion: to a position between the frame before and the one that is being reached. */
  glide(position: number): void {
    this.drawn = { ...this.drawn, position };
  }

  /** How many offsets fit the stage for given brokers; the window of every frame follows. */
  async fit(columnsFor: (brokers: readonly BrokerId[]) => number): Promise<void> {
    this.columnsFor = columnsFor;
    const columns = this.run === null ? this.shelf.columns : columnsFor(this.run.config.brokers);
    if (columns === this.shelf.columns) return;
    this.shelf.columns = columns;
    if (this.run !== null) await this.cutAnew();
  }

  /** Holds the window of the logs at an offset until a run is shown anew; without one it follows their end. */
  readonly holdWindow = (offset?: Offset): void => {
    if (offset === this.shelf.heldAt) return;
    this.shelf.heldAt = offset;
    void this.cutAnew();
  };

  private async cutAnew(): Promise<void> {
    const { columns, heldAt } = this.shelf;
    await this.change(async () => {
      if (heldAt !== this.shelf.heldAt) return;
      const frames = await this.shelf.fetch(this.index);
      if (columns !== this.shelf.columns) return;
      // What is drawn follows with the seek: the playhead may have left these frames meanwhile.
      this.shelf.frames = frames;
      await this.seek(this.wanted);
    });
  }

  /** Selects a thing (again: lets it go) and asks why it is as it is. */
  async select(selection: Selection): Promise<void> {
    const same = JSON.stringify(selection) === JSON.stringify(this.selection);
    this.selection = same ? FRAME : selection;
    await this.explainSelection();
  }

  /** Runs a change of the run after those that were asked for before it; a refusal is shown. */
  private async change(action: () => Promise<void>): Promise<boolean> {
    // Before another run is open: it would be taken for a place in that one.
    this.keepPlayhead();
    const done = this.changes.then(() => this.attempt(action));
    this.changes = done;
    return await done;
  }

  async refreshCatalogue(): Promise<void> {
    await this.attempt(async () => {
      this.catalogue = (await this.ask('catalogue', { type: 'catalogue' })).catalogue;
    });
  }

  /**
   * Swaps the run, its overview and its frames at once, so that nothing is drawn half. Without a frame one stays
   * where one is, or goes on to what is asked for meanwhile.
   */
  private async show(run: RunInfo, frame: number | null): Promise<void> {
    const { wanted } = this;
    const target = Math.min(frame ?? Math.ceil(wanted), run.frames - 1);
    this.shelf.heldAt = undefined;
    this.shelf.columns = this.columnsFor(run.config.brokers);
    const [frames, { overview }] = await Promise.all([
      this.shelf.fetch(target),
      this.ask('overview', { type: 'overview', columns: OVERVIEW_COLUMNS }),
    ]);
    const other = run.runId !== this.run?.runId;
    const later = frame === null && this.wanted !== wanted ? this.wanted : null;
    this.generation += 1;
    this.run = run;
    this.overview = overview;
    this.shelf.replace(frames);
    this.drawn = { frames, position: target };
    this.told.rest();
    this.wanted = target;
    this.failure = null;
    if (other) this.selection = FRAME;
    this.settle();
    if (later !== null) await this.seek(later);
  }

  /** After the frame changed: keeps the playhead once the picture stands, and asks for the selection again. */
  private settle(): void {
    clearTimeout(this.keeping);
    this.keeping = setTimeout(this.keepPlayhead, PICTURE_MS);
    void this.explainSelection();
  }

  private readonly keepPlayhead = (): void => {
    if (this.keeping === undefined) return;
    clearTimeout(this.keeping);
    this.keeping = undefined;
    // A playhead that is not kept costs a place, not a run: storage has its own sentence.
    this.ask('done', { type: 'savePlayhead', frame: this.index }).catch(() => undefined);
  };

  private async explainSelection(): Promise<void> {
    const { selection, index } = this;
    if (selection.kind === 'frame') {
      this.selectedAnswer = null;
      return;
    }
    await this.attempt(async () => {
      const { answer } = await this.ask('explained', { type: 'explain', frame: index, selection });
      if (this.selection === selection && this.index === index) this.selectedAnswer = answer;
    });
  }

  private async noticed(notice: Notice): Promise<void> {
    if (notice.type === 'crashed') {
      this.failure = notice.failure;
      this.rescued = notice.text;
      return;
    }
    const frame = this.followsWriter ? notice.frame : null;
    await this.change(() => this.show(notice.run, frame));
  }
}
