import { readHostMessage, type Problem } from '../../features/embed/host-message';
import { urlReason, NOT_READY, noSuchStep, noSuchFrame } from '../../features/embed/error-reasons';
import { embed as t } from '../../features/embed/messages/embed';
import type { Language } from '../../../i18n/messages';
import { tryLabelAt } from '../../../input/try-position';
import type { StepInfo, FrameSentence } from '../../../worker/protocol';
import { pageLanguage } from '../../ui/language.svelte';
import type { Simulator } from '../../run/simulator';
import {
  parseEmbedUrl,
  type EmbedUrl,
  type EmbedPosition,
  type Part,
} from '../../features/embed/url';
import type { Host } from '../../features/embed/host';
import { createRunContext, type RunContext } from '../../run/context';
import { createUiContext } from '../../ui/context';
import { scenarioHash, withDisplay } from '../../ui/routes/route';
import { openAtFirstPosition } from '../open-position';

/** Whether a run was opened, and what is wrong with the requested position. */
interface Opening {
  readonly opened: boolean;
  readonly problems: readonly Problem[];
}

const NOTHING: Opening = { opened: false, problems: [] };

/** An embedded scenario: it opens what its URL names and exchanges messages with the host page. */
export class Embedding {
  readonly ui = createUiContext();
  readonly context: RunContext;
  readonly given: EmbedUrl;
  /** The errors in the URL. Its valid parts are shown anyway. */
  problems = $state.raw<readonly Problem[]>([]);
  /** Whether the host has received `ready`. From then on it receives the playhead and may move it. */
  opened = $state(false);
  /** All sentences of the run, so that space can be reserved for the longest. */
  sentences = $state.raw<readonly FrameSentence[]>([]);
  /** The id or the share code in the URL that is open. */
  private openId = $state('');
  private readonly host: Host;
  private readonly reducedMotion: () => boolean;
  /** Increases with every URL, so that a slow earlier one cannot override a later one. */
  private generation = 0;
  private reportedFrame: number | null = null;
  private reportedStep: StepInfo | null = null;

  constructor(
    world: { simulator: Simulator; host: Host; reducedMotion: () => boolean },
    given: EmbedUrl,
  ) {
    const { simulator, host, reducedMotion } = world;
    this.given = given;
    this.host = host;
    this.reducedMotion = reducedMotion;
    // Questions can only be answered in the panel.
    this.context = createRunContext({
      simulator,
      ui: this.ui,
      reducedMotion,
      asksQuestions: () => this.has('panel'),
    });
    this.context.player.allowsLive = false;
    this.ui.theme.current = given.theme;
    this.context.view.current = given.view;
    host.listen((data) => {
      this.receive(data);
    });
  }

  has(part: Part): boolean {
    return this.given.parts.includes(part);
  }

  /** The hash of the current frame in the full page, which does not have what a share code brought here. */
  get hash(): string {
    const { session, view } = this.context;
    if (session.run === null) return '';
    const { modelId, tryIt } = session.run;
    const at = tryIt === null ? session.index : tryLabelAt(tryIt, session.index);
    return withDisplay(scenarioHash({ modelId, scenarioId: this.openId, at }), view.display);
  }

  /** Opens what the URL names, notifies the host, and starts autoplay. */
  async start(): Promise<void> {
    const { session } = this.context;
    if (pageLanguage.current !== 'en') await session.setWorkerLanguage(pageLanguage.current);
    if (!(await this.open(this.given.place, this.given.problems))) return;
    // Autoplay respects the preference for reduced motion.
    if (this.given.autoplay && !this.reducedMotion()) this.context.player.playOn();
    await this.loadSentences();
  }

  /**
   * Follows a change of the iframe's hash. If the new hash cannot be opened, the previous scenario stays and the
   * host can still control it. Of the parameters in `search`, only `view` still applies.
   */
  async follow(search: string, hash: string): Promise<void> {
    this.context.player.stop();
    // The `frame` and `beat` parameters belong to the first scenario.
    const view = new URLSearchParams(search).get('view');
    const kept = view === null ? '' : `?${new URLSearchParams({ view }).toString()}`;
    const read = parseEmbedUrl(kept, hash);
    if (!(await this.open(read.place, read.problems))) return;
    this.context.view.current = read.view;
    await this.loadSentences();
  }

  /** Sends the playhead's position to the host if it has changed. */
  reportPosition(): void {
    const { session, narrative } = this.context;
    const beat = narrative.reachedStep;
    const { moment } = session;
    if (!this.opened || moment === null) return;
    const { index, sentence, view } = moment.frame;
    if (index !== this.reportedFrame) {
      this.reportedFrame = index;
      this.host.tell({ type: 'frame', frame: index, timeMs: view.nowMs, sentence });
    }
    if (beat === this.reportedStep) return;
    this.reportedStep = beat;
    if (beat === null) return;
    const { label, name, frame, text } = beat;
    this.host.tell({ type: 'beat', label, name, frame, text });
  }

  /** Opens a position and reports the result to the host. Returns false if the previous scenario stays open. */
  private async open(place: EmbedPosition | null, problems: readonly Problem[]): Promise<boolean> {
    const generation = (this.generation += 1);
    // Until the host receives `ready`, it neither receives nor sets the playhead.
    this.opened = false;
    const result = place === null ? NOTHING : await this.openPlace(place, generation);
    if (generation !== this.generation) return false;
    this.problems = [...problems, ...result.problems];
    for (const { field } of this.problems) this.reject({ field, reason: urlReason(field) });
    const { run } = this.context.session;
    if (run === null) return false;
    if (result.opened) {
      this.reportedFrame = this.reportedStep = null;
      this.host.tell({
        type: 'ready',
        model: run.modelId,
        scenario: run.scenarioId ?? '',
        title: run.title,
        frames: run.frames,
        beats: run.beats.map(({ label, name, frame }) => ({ label, name, frame })),
      });
    }
    this.opened = true;
    this.reportPosition();
    return result.opened;
  }

  /** Opens a position. If only the frame or step is invalid, the scenario opens at its start. */
  private async openPlace(place: EmbedPosition, generation: number): Promise<Opening> {
    const { session } = this.context;
    const { scenarioId, modelId, at, otherPositions = [] } = place;
    if (await openAtFirstPosition(session, scenarioId, [at, ...otherPositions])) {
      const { run } = session;
      this.openId = scenarioId;
      await session.openPartition(place.partition ?? null);
      if (run === null || run.modelId === modelId) return { opened: true, problems: [] };
      const reason = t().wrongModel(modelId, run.modelTitle);
      return { opened: true, problems: [{ field: 'model', reason }] };
    }
    if (generation !== this.generation) return NOTHING;
    const { field, reason } = session.failure ?? { field: null, reason: '' };
    session.failure = null;
    if (field !== 'at' || at === 0) {
      return { opened: false, problems: [{ field: field ?? 'scenario', reason }] };
    }
    const wrong = typeof at === 'number' ? 'frame' : 'beat';
    const { opened, problems } = await this.openPlace({ modelId, scenarioId, at: 0 }, generation);
    return {
      opened,
      problems: [{ field: wrong, reason: t().startsFromBeginning(reason) }, ...problems],
    };
  }

  private async loadSentences(): Promise<void> {
    if (!this.has('sentence')) return;
    const { session } = this.context;
    const { run, generation } = session;
    if (run === null) return;
    await session.attempt(async () => {
      const request = { type: 'sentences', from: 0, to: run.frames } as const;
      const { sentences } = await session.request(request);
      if (generation === session.generation) this.sentences = sentences;
    });
  }

  private receive(data: unknown): void {
    const message = readHostMessage(data);
    if (message === null) return;
    const { player } = this.context;
    if ('problem' in message) this.reject(message.problem);
    else if (!this.opened) this.reject({ field: 'type', reason: NOT_READY });
    else if (message.type === 'seek') this.seek(message.to);
    // Pause must also cancel a play that is still seeking from the last frame to the first.
    else if (message.type === 'pause') player.stop();
    else if (!player.playing) player.toggle();
  }

  private seek(to: number | string): void {
    const { run, lastFrame } = this.context.session;
    if (typeof to === 'number') {
      if (to <= lastFrame) this.context.player.seek(to);
      else this.reject({ field: 'frame', reason: noSuchFrame(to, lastFrame) });
      return;
    }
    const beat = run?.beats.find(({ label }) => label === to);
    if (beat !== undefined) this.context.player.seek(beat.frame);
    else this.reject({ field: 'beat', reason: noSuchStep(to, run?.scenarioId ?? '') });
  }

  private reject(problem: Problem): void {
    this.host.tell({ type: 'error', ...problem });
  }
}

/** The URL of the full application for a hash. A null `language` leaves the choice to the reader. */
export function ownUrl(hash: string, language: Language | null): string {
  return `${location.pathname}${language === null ? '' : `?lang=${language}`}${hash}`;
}
