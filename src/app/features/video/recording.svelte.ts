import { tick } from 'svelte';
import type { Catalogue } from '../../../worker/protocol';
import type { VideoFrameState } from './layout/frames';
import type { VideoScript } from './layout/script';
import { scriptOfRun } from './script-of-run';
import type { Session } from '../../run/session.svelte';

/** How long a stage may take to come, and how often one looks for it. */
const STAGE_MS = 20_000;
const STEP_MS = 10;

/**
 * The page as a recorder drives it: what is shown follows from the run and the {@link VideoFrameState} it was given last, and
 * from no clock.
 */
export class Recording {
  shown = $state.raw<VideoFrameState>({ position: 0, words: { kind: 'title' }, foldMs: null });
  script = $state.raw<VideoScript | null>(null);

  constructor(private readonly session: Session) {}

  /** What there is to film. */
  async catalogue(): Promise<Catalogue> {
    return (await this.session.request({ type: 'catalogue' })).catalogue;
  }

  /** Opens a scenario's own run and answers what a film of it is made from. Throws with the reason when refused. */
  async open(scenarioId: string): Promise<VideoScript> {
    const { session } = this;
    if (!(await session.open({ type: 'openScenario', scenarioId, at: 0 })))
      throw new Error(session.failure?.reason ?? `${scenarioId} cannot be opened`);
    const script = await scriptOfRun(session);
    if (script === null) throw new Error(`there is no ${scenarioId}`);
    this.script = script;
    return script;
  }

  /** Shows one picture; answers once it stands in the document. Throws when its frame cannot be had. */
  async show(shown: VideoFrameState): Promise<void> {
    const { session } = this;
    await session.seek(shown.position);
    if (session.position !== shown.position)
      throw new Error(session.failure?.reason ?? `there is no frame ${shown.position}`);
    this.shown = shown;
    await tick();
    // The stage comes by a promise, even when it is here already, and with the first run of a model by the network.
    for (let waitedMs = 0; waitedMs < STAGE_MS; waitedMs += STEP_MS) {
      await new Promise((resolve) => setTimeout(resolve, waitedMs === 0 ? 0 : STEP_MS));
      if (document.querySelector('svg.stage > *') !== null) return;
    }
    throw new Error('the stage did not come');
  }
}

declare global {
  interface Window {
    /** Only on a page that is filmed. */
    isrscopeFilm?: Recording;
  }
}
