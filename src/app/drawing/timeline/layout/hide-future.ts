import type { Overview } from '#worker/protocol/index';

/** The overview up to frame `until` (exclusive), so that it does not give away the answer to a question. */
export function hideFuture(overview: Overview, until: number): Overview {
  const before = <Item extends { readonly frame: number }>(items: readonly Item[]): Item[] =>
    items.filter(({ frame }) => frame < until);
  const clip = <Band extends { readonly from: number; readonly to: number }>(
    bands: readonly Band[],
  ): Band[] =>
    bands
      .filter(({ from }) => from < until)
      .map((band) => ({ ...band, to: Math.min(band.to, until) }));
  return {
    ...overview,
    isrBands: clip(overview.isrBands),
    leaderBands: clip(overview.leaderBands),
    // The duration of a pause that has not ended yet would tell when it ends.
    pauses: clip(
      overview.pauses.map((pause) => (pause.to < until ? pause : { ...pause, ms: null })),
    ),
    crashes: clip(overview.crashes),
    shutdowns: clip(overview.shutdowns),
    unassigned: clip(overview.unassigned),
    beliefs: clip(overview.beliefs),
    logEndOffset: before(overview.logEndOffset),
    highWatermark: before(overview.highWatermark),
    ...(overview.underReplicated && { underReplicated: before(overview.underReplicated) }),
    marks: before(overview.marks),
    gaps: before(overview.gaps),
  };
}
