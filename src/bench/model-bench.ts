import { takeStep } from '../core/step';
import { openTrackOf, type TrackHandle } from '../engine/track-handle';
import type { Workload } from './long-run';
import type { TimelineModel } from '../engine/timeline-model';

/** What a measurement found; times are of the clock that is passed in, in ms. */
export interface ModelFigures {
  /** Events a second of the model alone: deciding alone. */
  readonly modelEventsPerSecond: number;
  /** Events a second with views, history, invariants and rows: what a run costs. */
  readonly trackEventsPerSecond: number;
  /** Time of an event at the start of a run and at its end, in microseconds. */
  readonly firstMicroseconds: number;
  readonly lastMicroseconds: number;
}

const WINDOW = 1_000;
const WINDOWS = 15;
/** Events before the first measurement, so that compiling is not measured. */
const WARM_UP = 200_000;
/** A run takes a fraction of a second: the median of few would tell more of the neighbours than of the model. */
const RUNS = 9;

/** Runs the model, then whole tracks, over a long run of a workload. */
export function measureModel<State>(
  model: TimelineModel<State>,
  load: Workload,
  events: number,
  now: () => number,
): ModelFigures {
  const bench = benchOf(model, load);
  bench.runModel(WARM_UP);
  const modelMs = repeat(RUNS, () =>
    timed(now, () => {
      bench.runModel(events);
    }),
  );
  bench.extendTo(bench.newTrack(), WARM_UP);
  const track = bench.newTrack();
  const trackMs = timed(now, () => {
    bench.extendTo(track, events - WINDOWS * WINDOW);
  });
  // Each window at the start has a track of its own; those at the end are the last of one track. They take turns,
  // so that a machine whose speed changes slows both alike.
  const first: number[] = [];
  const last: number[] = [];
  const timeTo = (growing: TrackHandle, frames: number): number =>
    timed(now, () => {
      bench.extendTo(growing, frames);
    });
  for (let left = WINDOWS - 1; left >= 0; left -= 1) {
    const young = bench.newTrack();
    bench.extendTo(young, WINDOW);
    first.push(timeTo(young, 2 * WINDOW));
    last.push(timeTo(track, events - left * WINDOW));
  }
  return {
    modelEventsPerSecond: (events / median(modelMs)) * 1000,
    trackEventsPerSecond: ((events - WINDOWS * WINDOW) / trackMs) * 1000,
    firstMicroseconds: (median(first) / WINDOW) * 1000,
    lastMicroseconds: (median(last) / WINDOW) * 1000,
  };
}

/** The long run as the text of a run file, with at least `frames` frames. */
export function longRunFile<State>(
  model: TimelineModel<State>,
  load: Workload,
  frames: number,
): string {
  const bench = benchOf(model, load);
  const track = bench.newTrack();
  bench.extendTo(track, frames);
  return JSON.stringify({
    format: 'isrscope-run/1',
    title: 'A long run',
    modelId: load.modelId,
    scenarioId: null,
    config: load.config,
    commands: track.commands,
  });
}

function benchOf<State>(model: TimelineModel<State>, { config, command }: Workload) {
  const newTrack = (): TrackHandle => openTrackOf(model, config);
  const extendTo = (track: TrackHandle, frames: number): void => {
    while (track.frameCount < frames) track.perform(command(track.commands.length));
  };
  const runModel = (events: number): void => {
    let state = model.create(config);
    let count = 0;
    for (let step = 0; count < events; step += 1) {
      const frames = takeStep(model, state, step, step === 0 ? null : command(step - 1));
      count += frames.length;
      state = frames.at(-1)?.state ?? state;
    }
  };
  return { newTrack, extendTo, runModel };
}

function timed(now: () => number, action: () => void): number {
  const start = now();
  action();
  return now() - start;
}

function repeat<Value>(times: number, action: () => Value): readonly Value[] {
  return Array.from({ length: times }, action);
}

function median(values: readonly number[]): number {
  return values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)] ?? NaN;
}
