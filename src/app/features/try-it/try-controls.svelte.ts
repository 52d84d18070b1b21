import { untrack } from 'svelte';
import { tryLabel } from '../../../input/try-position';
import type { TryChart } from '../../../worker/protocol';
import type { RunContext } from '../../run/context';

interface Position {
  readonly value: number;
  readonly option: string | null;
}

/** The slider and the switch of the Try it that a session shows, and its chart. */
export class TryControls {
  chart = $state.raw<TryChart | null>(null);
  /** Where the user has put the controls, until that run is on screen. */
  wanted = $state.raw<Position | null>(null);
  private readonly key: string | undefined = $derived.by(
    () => this.context.session.run?.tryIt?.key,
  );

  constructor(private readonly context: Pick<RunContext, 'session' | 'player'>) {}

  /** One run is opened at a time, and the positions that the slider passes meanwhile are skipped. */
  async move(position: Position): Promise<void> {
    const { session, player } = this.context;
    const isOpening = this.wanted !== null;
    this.wanted = position;
    if (isOpening) return;
    player.stop();
    const scenarioId = session.run?.scenarioId ?? '';
    for (let opened: Position | null = null; opened !== this.wanted;) {
      opened = this.wanted;
      const opening = session.open({ type: 'openScenario', scenarioId, at: tryLabel(opened) });
      const { departures } = session;
      if (!(await opening) || departures !== session.departures) break;
    }
    this.wanted = null;
  }

  /** Attach this to what shows the chart. */
  readonly fillChart = (): (() => void) => {
    const left = new AbortController();
    if (this.key !== undefined) untrack(() => void this.fill(left.signal));
    return () => {
      left.abort();
    };
  };

  private async fill(signal: AbortSignal): Promise<void> {
    const { session } = this.context;
    const scenarioId = session.run?.scenarioId ?? '';
    this.chart = null;
    await session.attempt(async () => {
      for (;;) {
        const option = session.run?.tryIt?.option ?? null;
        const { chart } = await session.request({ type: 'tryChart', scenarioId, option });
        if (signal.aborted) return;
        this.chart = chart;
        if (chart.isComplete) return;
      }
    });
  }
}
