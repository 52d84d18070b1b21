import type { FrameIndex } from '#core/ids';
import type { RunBranch } from '#worker/protocol/index';
import t from '#texts/timeline';
import { firstThatFits } from './layout';
import type { FrameScale } from './scale';

/** Another run of the family, and the last frame that it shares with the open run. */
export interface BranchPoint {
  readonly run: RunBranch;
  readonly divergesAfter: FrameIndex;
}

/** A button that opens another run, placed where that run diverges. */
export interface BranchButton extends BranchPoint {
  readonly x: number;
  /** Null if the run's name does not fit, which leaves only the icon. */
  readonly label: string | null;
}

/** The width of a button without a label, in px. */
const ICON_WIDTH = 28;

/** The run that the others branch from has the same title as the page, so it gets a shorter name. */
export function branchName({ parentId, title }: RunBranch): string {
  return parentId === null ? t().originalRun : title;
}

/** For every other run of the family the last frame it shares with run `runId`, in the family's order. */
export function branchPoints(family: readonly RunBranch[], runId: string): readonly BranchPoint[] {
  const byId = new Map(family.map((run) => [run.runId, run]));
  const mine = sharedWithAncestors(byId, runId);
  return family.flatMap((run) => {
    if (run.runId === runId) return [];
    for (const [ancestor, shared] of sharedWithAncestors(byId, run.runId)) {
      const ours = mine.get(ancestor);
      if (ours !== undefined) return [{ run, divergesAfter: Math.min(shared, ours) }];
    }
    return [];
  });
}

/** A run and its ancestors, nearest first, each with the last frame up to which the run is the same. */
function sharedWithAncestors(
  byId: ReadonlyMap<string, RunBranch>,
  runId: string,
): ReadonlyMap<string, FrameIndex> {
  const shared = new Map<string, FrameIndex>();
  let run = byId.get(runId);
  let frame = (run?.frames ?? 1) - 1;
  while (run !== undefined && !shared.has(run.runId)) {
    shared.set(run.runId, frame);
    frame = Math.min(frame, run.parentFrame ?? 0);
    run = run.parentId === null ? undefined : byId.get(run.parentId);
  }
  return shared;
}

/** The buttons of the runs that diverge before frame `until`, as many as fit side by side. */
export function branchButtons(
  points: readonly BranchPoint[],
  scale: FrameScale,
  until: number,
): readonly BranchButton[] {
  const placed: (BranchPoint & { readonly x: number })[] = [];
  for (const point of points.toSorted((one, other) => one.divergesAfter - other.divergesAfter)) {
    const x = scale.center(point.divergesAfter);
    const isFree = x - (placed.at(-1)?.x ?? -Infinity) >= ICON_WIDTH;
    if (point.divergesAfter < until && scale.shows(point.divergesAfter) && isFree)
      placed.push({ ...point, x });
  }
  return placed.map((point, index) => {
    const room = (placed[index + 1]?.x ?? scale.right) - point.x - ICON_WIDTH;
    const generic = point.run.parentId === null ? [] : [t().branch];
    return { ...point, label: firstThatFits([branchName(point.run), ...generic], room) };
  });
}
