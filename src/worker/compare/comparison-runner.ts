import type { FrameIndex } from '#base/ids';
import { mapPair, positionAt, type Pair } from '#sim/engine/comparison/axis';
import { subjectOf } from '#sim/engine/comparison/difference';
import { findingDifferences, hasSeveralPartitions } from '#sim/engine/comparison/differences';
import { showsScoreboard } from '#sim/core/scoreboard-of';
import { finalScoreboard } from '#sim/engine/partitions/totals';
import { sentenceAt } from '#sim/engine/story/caption';
import type { Comparison, ComparisonSummary } from '#documents/lessons/comparison';
import { comparisons, recordedComparisons } from '#content/comparisons/index';
import { comparedRuns, type ComparedRuns } from './compared-runs';
import { compareRuns, type RunComparison } from '#analysis/compare/compare-runs';
import { harmsOfSide, verdictOf } from '#analysis/compare/verdict';
import { frameData, summaryAt } from '#analysis/frames/frame-data';
import type {
  ComparedFramesParams,
  ComparedInstant,
  ComparisonInfo,
  ComparisonSource,
} from '#analysis/reports/index';
import type { Requests } from '../protocol';
import { columnsOf } from '#analysis/frames/queries';
import { COMPARISON_SCRIPT } from '#analysis/frames/subject/script';
import type { RunContext } from '../runs/run-context';
import { withProgress } from '../tasks/long-task';
import t from '#texts/worker';
import { mostImportant } from '#sim/engine/importance';
import { shownTransition } from '#analysis/frames/whole-cluster';

/** The most instants (positions of the shared playhead) in one response. */
const INSTANTS_MAX = 200;

interface Current {
  readonly key: string;
  readonly runs: ComparedRuns;
  /** The instants at which the runs differ, and the one to open at; absent until the search has run. */
  found?: { readonly stops: ComparisonInfo['differences']; readonly opensAt: number };
}

/** Handles the requests about comparisons. The runs of the newest comparison stay in memory while the user steps through them. */
export class ComparisonRunner {
  private current: Current | null = null;

  constructor(private readonly context: RunContext) {}

  /** The comparisons of the KIP page. */
  list() {
    return { type: 'comparisons', comparisons: comparisons.map(summaryOf) } as const;
  }

  /** Describes a comparison. Both runs are replayed again unless `reusesRuns` is set, because a run may have changed. */
  async open({ source, reusesRuns = false }: Requests['openComparison']['params']) {
    if (!reusesRuns) this.current = null;
    const current = await this.comparisonOf(source);
    const { runs } = current;
    const { tracks, instants, kip } = runs;
    const { title, names, outcomes, steps = [], keptSettings = null } = runs.texts();
    const harms = outcomes === undefined ? compareRuns(tracks) : null;
    current.found ??= await withProgress(
      findingDifferences(tracks, instants, runs.focus),
      t().comparing,
    );
    const { stops, opensAt } = current.found;
    const comparison: ComparisonInfo = {
      title,
      verdict: harms && verdictOf(harms, names, tracks[0].partitionNames),
      keptSettings,
      sides: mapPair(tracks, ({ rows, end }, side) => ({
        name: names[side].name,
        phrase: names[side].phrase,
        brokers: rows.brokers,
        outcome: outcomes?.[side] ?? null,
        harms: harms === null ? [] : harmsOfSide(harms, side),
        scoreboard: showsScoreboard(end.view) ? finalScoreboard(tracks[side]) : null,
        pending: end.view.clients?.producers.reduce((sum, each) => sum + each.pending, 0) ?? 0,
      })),
      instants: instants.length,
      isOfClusters: hasSeveralPartitions(tracks),
      opensAt: (harms && firstStopOf(harms, stops)) ?? opensAt,
      differences: stops,
      steps,
      kip: kip === undefined ? null : summaryOf(kip),
      differsFromLink: runs.differsFromLink === true,
      hitsOtherMessages: runs.hitsOtherMessages === true,
    };
    return { type: 'comparison', comparison } as const;
  }

  /** A range of a comparison's instants, with the frames that each run needs to draw those instants and the transitions to them. */
  async frames({ source, from, to, columns, heldAt }: ComparedFramesParams) {
    const {
      tracks,
      instants: all,
      script = COMPARISON_SCRIPT,
    } = (await this.comparisonOf(source)).runs;
    const first = Math.max(0, Math.floor(from));
    const start = Math.max(0, first - 1);
    const placed = all
      .slice(start, Math.min(to, first + INSTANTS_MAX))
      .map(({ frames, elapsedMs }) => ({
        elapsedMs,
        positions: mapPair(tracks, (track, side) =>
          positionAt(track, frames[side], elapsedMs, shownTransition),
        ),
      }));
    const durationOf = (before: Pair<number>, after: Pair<number>): number =>
      Math.max(
        ...mapPair(tracks, (track, side) => {
          const share = after[side] - before[side];
          return share === 0
            ? 0
            : share * shownTransition(track, track.frame(Math.ceil(after[side]))).durationMs;
        }),
      );
    const instants = placed
      .map((instant, offset): ComparedInstant => ({
        ...instant,
        index: start + offset,
        headlines: mapPair(
          tracks,
          (track, side) =>
            summaryAt(track, Math.floor(instant.positions[side]), COMPARISON_SCRIPT)?.text ?? null,
        ),
        durationMs: durationOf((placed[offset - 1] ?? instant).positions, instant.positions),
      }))
      .slice(first - start);
    const window = { columns: columnsOf(columns), heldAt, script };
    const frames = mapPair(tracks, (track, side) => {
      const positions = instants.map((instant) => instant.positions[side]);
      const range = {
        from: Math.floor(positions[0] ?? 0) - 1,
        to: Math.ceil(positions.at(-1) ?? -1) + 1,
      };
      return track.frames(range).map((frame) => frameData(track, frame, window));
    });
    return { type: 'comparedFrames', instants, frames } as const;
  }

  async highlights({ source, from, to }: Pick<ComparedFramesParams, 'source' | 'from' | 'to'>) {
    const { tracks, instants } = (await this.comparisonOf(source)).runs;
    const sentences = mapPair(tracks, (track, side) => {
      const after = (instant: number): FrameIndex =>
        (instants[instant - 1]?.frames[side] ?? -1) + 1;
      const main = mostImportant(track.rows.importances, { from: after(from), to: after(to) });
      return main === null ? null : sentenceAt(track, main);
    });
    return { type: 'comparedHighlights', sentences } as const;
  }

  private async comparisonOf(source: ComparisonSource): Promise<Current> {
    const key = JSON.stringify(source);
    if (this.current?.key !== key)
      this.current = { key, runs: await comparedRuns(this.context, source) };
    return this.current;
  }
}

/** The first instant at which the runs differ in their worst harm; null if no instant shows that harm, as for a wait. */
function firstStopOf({ harms: [worst] }: RunComparison, stops: ComparisonInfo['differences']) {
  const stop = stops.find(({ differences: [first] }) => subjectOf(first) === worst?.kind);
  return stop?.at ?? null;
}

function summaryOf(comparison: Comparison): ComparisonSummary {
  const { id, changes, since, title, summary, recordings, scenarioId } = comparison;
  const { before, after } = comparison;
  return {
    id,
    changes,
    since,
    title,
    summary,
    recordings,
    scenarioId,
    recorded: recordedComparisons.includes(comparison),
    before: { name: before.name, outcome: before.outcome },
    after: { name: after.name, outcome: after.outcome },
  };
}
