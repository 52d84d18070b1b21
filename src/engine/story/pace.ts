/**
 * How long playback may take from one stop to the next. The chains of steps keep most of their time, and all else is
 * fast-forwarded. The limits follow from the rows alone, so a jump replays nothing.
 */
import type { FrameIndex } from '#core/ids';
import { timeOf } from '../frame-at-time';
import { showsWholeCluster } from '../playback/resting-flights';
import type { TrackHandle } from '../track-handle';
import { stepsIn } from './step';
import { sceneStartOf } from './subject';

/** Playing times at normal speed. Together, they stay below {@link STEP_MS_MAX}. */
const BUDGET_MS = { chain: 5_500, waits: 2_500, traffic: 1_500 };
export const STEP_MS_MAX = 10_000;
/** A step's main event counts as this many other frames of its chain. */
const MAIN_WEIGHT = 3;
/** With more frames of other traffic than this, its messages would be a blur. */
const TIME_LAPSE_FRAMES = 25;

/** The way to a stop: the frames after `after`, up to and including `to`. */
export class Passage {
  /** The frames of the chains, in order. */
  private readonly weights = new Map<FrameIndex, number>();
  private readonly totalWeight: number;
  private readonly trafficFrames: number;

  constructor(
    private readonly track: TrackHandle,
    readonly after: FrameIndex,
    readonly to: FrameIndex,
  ) {
    // In the cluster view, the first frame of a group makes all of its changes.
    const passed = showsWholeCluster(track) ? track.rows.hasSameCause : [];
    const add = (frame: FrameIndex, weight: number): void => {
      if (frame <= after) return;
      if (passed[frame] === true) add(frame - 1, weight);
      else this.weights.set(frame, Math.max(weight, this.weights.get(frame) ?? 0));
    };
    for (const step of stepsIn(track.story, after, to)) {
      for (const { frame } of step.keyEvents) add(frame, 1);
      for (let frame = sceneStartOf(track, step); frame <= step.shownAt; frame += 1) add(frame, 1);
      add(step.main.frame, MAIN_WEIGHT);
    }
    add(to, 1);
    this.totalWeight = [...this.weights.values()].reduce((sum, weight) => sum + weight, 0);
    this.trafficFrames = to - after - this.weights.size;
  }

  /** The most time that the transition to a frame may take. */
  mostMs(frame: FrameIndex): number {
    const { track, after, to, totalWeight, trafficFrames } = this;
    const clusterMs = timeOf(track, to) - timeOf(track, after);
    const waitShare = (timeOf(track, frame) - timeOf(track, frame - 1)) / Math.max(1, clusterMs);
    const weight = this.weights.get(frame);
    const ownMs =
      weight === undefined
        ? BUDGET_MS.traffic / trafficFrames
        : (BUDGET_MS.chain * weight) / totalWeight;
    return ownMs + BUDGET_MS.waits * waitShare;
  }

  /** The first frame of a chain from this one on. */
  chainFrom(frame: FrameIndex): FrameIndex {
    return [...this.weights.keys()].reduce(
      (first, each) => (each >= frame && each < first ? each : first),
      this.to,
    );
  }

  isTimeLapse(frame: FrameIndex): boolean {
    return this.trafficFrames > TIME_LAPSE_FRAMES && !this.weights.has(frame);
  }
}
