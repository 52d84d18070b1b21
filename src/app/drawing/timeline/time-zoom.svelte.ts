import type { Ms } from '#core/ids';
import { timeAt, type FrameTimes, type TimeRange } from '#engine/frame-times';
import type { Overview, RunInfo } from '#worker/protocol/index';
import { tryItOf } from '#worker/protocol/run-kind';
import type { RunContext } from '../../run/context';
import { motionOf } from '../../run/motion';
import { OVERVIEW_COLUMNS } from '../../run/shown-run.svelte';
import { eventToZoomTo, followedRange, zoomedRange } from './layout/zoom';

/** A slider or a wheel passes many runs or ranges, of which only the last needs its details. */
const DETAILS_DELAY_MS = { whole: 400, zoomed: 30 };

interface Details {
  readonly run: RunInfo;
  readonly partition: string | null;
  readonly overview: Overview;
  readonly times: FrameTimes;
}

/** The part of cluster time that the timeline shows, and what the worker knows of it beyond the run's samples. */
export class TimeZoom {
  private chosen = $state.raw<{ readonly familyId: string; readonly range: TimeRange } | null>(
    null,
  );
  private loaded = $state.raw<Details | null>(null);

  private seen: { readonly run: RunInfo | null; readonly position: number } | null = null;

  /** Null for the whole run. */
  readonly range: TimeRange | null = $derived.by(() =>
    this.chosen?.familyId === this.familyId && this.chosen.range.toMs <= (this.wholeMs() ?? 0)
      ? this.chosen.range
      : null,
  );
  /** Null until they have arrived. Those of the previous range serve meanwhile. */
  readonly details: Details | null = $derived.by(() => {
    const { run, partition } = this.context.session;
    return this.loaded?.run === run && this.loaded.partition === partition ? this.loaded : null;
  });

  /** `wholeMs` returns the length of the axis, or null if that is not in cluster time. */
  constructor(
    private readonly context: Pick<RunContext, 'session' | 'player'>,
    private readonly wholeMs: () => Ms | null,
  ) {}

  /** Multiplies the time that is shown, around the playhead. */
  readonly zoomBy = (factor: number): void => {
    const { session, player } = this.context;
    if (player.isLive) player.pause();
    const given = { range: this.range, wholeMs: this.wholeMs() ?? 0, factor };
    const range = zoomedRange({ ...given, atMs: this.playheadMs });
    const times = this.details?.times ?? session.run?.faults?.times ?? [];
    const { marks = [] } = this.details?.overview ?? session.overview ?? {};
    const event = range === null || factor > 1 ? undefined : eventToZoomTo(range, { marks, times });
    if (event !== undefined) player.seek(event);
    this.show(event === undefined ? range : zoomedRange({ ...given, atMs: timeAt(times, event) }));
  };

  private show(range: TimeRange | null): void {
    this.chosen = range && { familyId: this.familyId, range };
  }

  /** The zoom lasts through a run's branches and drafts, and through the positions of a Try it. */
  private get familyId(): string {
    const { run } = this.context.session;
    return tryItOf(run)?.key ?? run?.family[0]?.runId ?? run?.draftOf ?? run?.runId ?? '';
  }

  private get playheadMs(): Ms {
    const { moment } = this.context.session;
    return moment === null ? 0 : motionOf(moment).elapsedMs;
  }

  /** Keeps the playhead in the range. Run this in an effect. */
  readonly followPlayhead = (): void => {
    const {
      range,
      context: { session, player },
    } = this;
    if (range === null || player.dragging) return;
    const { run, position } = session;
    // The edit of a fault replaces the run, and the axis stays on that fault.
    const hasMoved = this.seen?.run === run && this.seen.position !== position;
    this.seen = { run, position };
    const followed = followedRange(range, { atMs: this.playheadMs, wholeMs: this.wholeMs() ?? 0 });
    if (player.isLive) this.show(null);
    else if (followed !== range && hasMoved) this.show(followed);
  };

  /** Requests the details of the range, and returns a function that cancels the request. Run this in an effect. */
  readonly loadDetails = (): (() => void) | undefined => {
    const { session, player } = this.context;
    const { run, partition } = session;
    const wholeMs = this.wholeMs();
    if (run === null || wholeMs === null || run.draftOf !== null || player.isLive) return undefined;
    const range = this.range ?? { fromMs: 0, toMs: wholeMs };
    let isCancelled = false;
    const load = async (): Promise<void> => {
      // Without the details, the timeline is only less exact.
      const response = await session
        .request({ type: 'timeRange', columns: OVERVIEW_COLUMNS, ...range })
        .catch(() => null);
      if (response !== null && !isCancelled) this.loaded = { ...response, run, partition };
    };
    const timer = setTimeout(
      () => void load(),
      DETAILS_DELAY_MS[this.range === null ? 'whole' : 'zoomed'],
    );
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  };
}
