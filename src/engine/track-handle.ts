import { isLive, type Command } from '../core/command';
import { firstIndex } from '../core/first-index';
import type { SimulationEvent } from '../core/event';
import type { ImpliedMessage } from '../core/flight';
import type { FrameIndex, Ms, StepNumber } from '../core/ids';
import type { Invariant, Situation } from '../core/invariant';
import type { ClusterConfig, Explanation, Selection } from '../core/model';
import type { ClusterView } from '../core/view';
import type { Aim, WhyNot } from '../core/why-not';
import { FrameCache } from './frame-cache';
import { lastChanges } from './metric-changes';
import type { Rows } from './rows';
import {
  appendingStep,
  appendStep,
  blockOf,
  createTrack,
  frameCount,
  frameCountsAhead,
  isSplit,
  lastFrameOf,
  replaceClockStep,
  stateAt,
  stepOf,
  trackUpTo,
  type Violation,
  type Track,
} from './track';
import type { Frame } from './frame';
import type { Traffic } from './traffic';
import type { MessageExplainer, TimelineModel } from './timeline-model';
import { previewSteps, type PreviewedEvent } from './preview';

/** A track with its model, whatever the model's state is: who holds a handle never sees a state. */
export interface TrackHandle {
  readonly modelId: string;
  readonly modelTitle: string;
  readonly invariants: readonly Pick<Invariant, 'id' | 'statement' | 'source'>[];
  readonly config: ClusterConfig;
  /** Commands of step 1, 2, 3... */
  readonly commands: readonly Command[];
  readonly stepStarts: readonly FrameIndex[];
  readonly rows: Rows;
  readonly breaks: readonly Violation[];
  readonly frameCount: number;
  /** The messages and timers that the whole run has handled. */
  readonly work: number;
  /** What stands after the last frame. */
  readonly end: Situation;
  stepOf(frame: FrameIndex): StepNumber;
  lastFrameOf(step: StepNumber): FrameIndex;
  /** Frames with `from` <= index < `to`, clamped to the track. */
  frames(range: { from: FrameIndex; to: FrameIndex }): readonly Frame[];
  /** What happened to messages in the blocks of frames `from` (inclusive) to `to` (exclusive), clamped to the track. */
  traffic(range: { from: FrameIndex; to: FrameIndex }): Traffic;
  /** The messages that a frame and those that happen together with it stand for; none in a model with a network. */
  impliedMessages(frame: FrameIndex): readonly ImpliedMessage[];
  /** Throws RangeError outside the track. */
  frame(index: FrameIndex): Frame;
  /** Runs one more command at the end. Throws on a bug of the model and leaves the track as it was. */
  perform(command: Command): void;
  /**
   * Like `perform`, but yields after each slice with the cluster time of the step that has passed. Until it is done, only
   * `frameCount` and `work` may be read. Leaving it early removes the step again.
   */
  performing(command: Command): Iterable<Ms>;
  /** While `performing` is inside a long step: the number of frames after each further slice, found quickly. */
  frameCountsAhead(command: Command): Iterable<number>;
  /** Whether a step is so long that it was run in slices. */
  isSplit(step: StepNumber): boolean;
  /** Makes the last step, which must be live or split, longer or shorter. Costs the difference, not the whole step. */
  replaceClock(command: Command): void;
  loadExplainer(): Promise<TrackExplainer>;
  /** The frame that made this one happen, or null when its own command did. */
  causeOf(frame: Frame): FrameIndex | null;
  /** What an event says, in one sentence. */
  sentenceOf(event: SimulationEvent, before: ClusterView, after: ClusterView): string;
  /** The newest frame up to this one at which each metric changed, in the order of `listMetrics`; null: none did. */
  lastChanges(frame: FrameIndex): readonly (FrameIndex | null)[];
  /** What commands would do after `step`, one after the other, on a copy. A very long preview ends early. */
  preview(step: StepNumber, ...commands: readonly Command[]): readonly PreviewedEvent[];
  /** The first part of the track, up to and including `step`, as a track of its own. */
  upTo(step: StepNumber): TrackHandle;
}

/** The model's {@link Explainer}, asked about the state after a frame of one track. */
export interface TrackExplainer {
  readonly track: TrackHandle;
  explain(frame: FrameIndex, selection: Selection): Explanation | null;
  whyNotOf(frame: FrameIndex, selection: Selection): WhyNot | null;
  whyNot(frame: FrameIndex, aim: Aim): WhyNot | null;
  /** Null for a model without a network. */
  readonly messages: MessageExplainer | null;
}

/** A new track of a model. Throws InputError for a configuration that the model rejects. */
export function openTrackOf<State>(
  model: TimelineModel<State>,
  config: ClusterConfig,
): TrackHandle {
  return handleOf(model, createTrack(model, config));
}

function handleOf<State>(
  model: TimelineModel<State>,
  track: Track<State>,
  cache = new FrameCache(track, model),
): TrackHandle {
  const shown = { frame: -1, state: track.head.state };
  // Consecutive frames ask about the same step.
  let implied = { from: -1, messages: [] as readonly ImpliedMessage[] };
  const stateAfter = (frame: FrameIndex): State => {
    if (frame === frameCount(track) - 1) return track.head.state;
    // A person asks several questions about one frame.
    if (shown.frame !== frame) Object.assign(shown, { frame, state: stateAt(track, model, frame) });
    return shown.state;
  };
  return {
    modelId: model.id,
    modelTitle: model.titleOf(track.config),
    invariants: model.invariants,
    config: track.config,
    commands: track.commands,
    stepStarts: track.stepStarts,
    rows: track.rows,
    breaks: track.breaks,
    get frameCount() {
      return frameCount(track);
    },
    get work() {
      return track.head.work;
    },
    get end() {
      return { view: track.head.view, history: track.head.history };
    },
    stepOf: (frame) => stepOf(track, frame),
    lastFrameOf: (step) => lastFrameOf(track, step),
    frames: (range) => cache.between(range),
    traffic: (range) => cache.traffic(range),
    impliedMessages(frame) {
      const range = simultaneousWith(track, frame);
      if (implied.from !== range.from) {
        implied = {
          from: range.from,
          messages:
            model.impliedMessages?.(
              cache.between(range),
              track.commands[stepOf(track, frame) - 1],
            ) ?? [],
        };
      }
      return implied.messages;
    },
    frame: (index) => cache.at(index),
    perform: (command) => {
      appendStep(track, model, command);
    },
    performing: (command) => appendingStep(track, model, command),
    frameCountsAhead: (command) => frameCountsAhead(track, model, command),
    isSplit: (step) => isSplit(track, step),
    replaceClock(command) {
      const blocks = track.checkpoints.length;
      try {
        replaceClockStep(track, model, command);
      } finally {
        cache.forgetFrom(Math.min(blocks - 1, blockOf(track, frameCount(track) - 1)));
        shown.frame = -1;
        implied = { from: -1, messages: [] };
      }
    },
    async loadExplainer() {
      const explainer = await model.loadExplainer();
      return {
        track: this,
        explain: (frame, selection) => explainer.explain(stateAfter(frame), selection),
        whyNotOf: (frame, selection) => explainer.whyNotOf(stateAfter(frame), selection),
        whyNot: (frame, aim) => explainer.whyNot?.(stateAfter(frame), aim) ?? null,
        messages: explainer.messages ?? null,
      };
    },
    causeOf({ index, step, event }) {
      const { rows, stepStarts } = track;
      return model.causeOf(rows, { index, event, stepStart: stepStarts[step] ?? 0, stepStarts });
    },
    sentenceOf: (event, before, after) => model.sentenceOf(event, before, after),
    lastChanges: (frame) => lastChanges(track.metricChanges, frame),
    preview: (step, ...commands) =>
      previewSteps(model, stateAfter(lastFrameOf(track, step)), { after: step, commands }),
    upTo(step) {
      const copy = trackUpTo(track, model, step);
      return handleOf(model, copy, cache.forCopy(copy));
    },
  };
}

/** The frames of a frame's step; in a live step, only those at the same cluster time. `to` is exclusive. */
function simultaneousWith<State>(
  track: Track<State>,
  frame: FrameIndex,
): { from: FrameIndex; to: FrameIndex } {
  const step = stepOf(track, frame);
  const [from, to] = [track.stepStarts[step] ?? 0, lastFrameOf(track, step) + 1];
  if (!isLive(track.commands[step - 1])) return { from, to };
  const timeOf = (index: FrameIndex): number => track.rows.nowMs[index] ?? 0;
  return {
    from: firstIndex(from, frame, (index) => timeOf(index) >= timeOf(frame)),
    to: firstIndex(frame, to, (index) => timeOf(index) > timeOf(frame)),
  };
}
