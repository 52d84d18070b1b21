import { localizeWhy } from '../../models/common/operand-name';
import type { SimulationEvent } from '../../core/event';
import { readableEnd } from '../../core/history';
import type { FrameIndex, Offset, PartitionIndex } from '../../core/ids';
import { WINDOW_RECORDS_MAX } from '../../core/limits';
import { METRIC_TILES_MAX } from '../../core/subject';
import { partitionNameOf } from '../../engine/partitions/each-partition';
import { groupAround } from '../../engine/partitions/frame-group';
import { metricTotalsAt } from '../../engine/partitions/metric-totals';
import { modelOf } from '../../models';
import type { Transition } from '../../engine/playback/transition';
import { transitionTo } from '../../engine/playback/transition-to';
import type { Frame } from '../../engine/frame';
import type { TrackHandle } from '../../engine/track-handle';
import { CLUSTER_COLUMNS, produceWindow, windowOf } from '../../engine/window';
import type { Answer, FrameData, FrameSentence } from '../protocol';
import { liveTopicsOf } from './live-topics';
import { metricTiles } from './subject/metric-tiles';
import { NO_SCRIPT, type Script } from './subject/script';
import { subjectOf } from './subject/subject';
import {
  groupSentence,
  groupTransition,
  mainFrameOf,
  showsWholeCluster,
  wholeClusterOf,
} from './whole-cluster';

/** The frame in one sentence. */
function sentenceOfFrame(track: TrackHandle, { event, before, after }: Frame): string {
  return track.sentenceOf(event, before.view, after.view);
}

/** The name of the error that an event tells, or null. */
export function errorOf(event: SimulationEvent): string | null {
  return 'error' in event ? event.error : null;
}

interface FrameOptions {
  readonly columns: number;
  readonly heldAt?: Offset | undefined;
  readonly script?: Script;
  readonly pinnedMetrics?: readonly string[];
}

/**
 * A frame as the page draws it, with logs cut to the last `columns` offsets (Kafka: at least `CLUSTER_COLUMNS`), or to
 * those from `heldAt` on.
 */
export function frameData(
  track: TrackHandle,
  frame: Frame,
  { columns: asked, heldAt, script = NO_SCRIPT, pinnedMetrics = [] }: FrameOptions,
): FrameData {
  const group = track.partitionNames.length === 0 ? null : groupAround(track, frame.index);
  const whole = showsWholeCluster(track) ? group : null;
  const { view, history } = (whole === null ? frame : track.frame(whole.last)).after;
  const columns = Math.max(asked, view.capabilities.controller ? CLUSTER_COLUMNS : 1);
  const { from, view: windowed } = windowOf(view, columns, heldAt);
  const answer = frameAnswer(track, whole === null ? frame : mainFrameOf(track, whole));
  const partition = partitionNameOf(track);
  const step = script.stepEndingAt(frame.index);
  const subject = subjectOf(track, frame, step);
  const metricTotals = metricTotalsAt(
    track,
    modelOf(track.modelId).metrics,
    whole?.last ?? frame.index,
  );
  return {
    index: frame.index,
    step: frame.step,
    event: lightEvent(frame.event),
    sentence: whole === null ? answer.sentence : captionOf(track, frame),
    view: track.partition === null ? windowed : withClientsOf(track.partition, windowed),
    windowFrom: from,
    held: heldAt === undefined ? null : { from: heldAt, to: heldAt + columns },
    produceRequests: produceWindow(history.produceRequests, view),
    divergences: history.divergences.flatMap(({ brokers, offset }) =>
      offset === null ? [] : [{ brokers, offset }],
    ),
    answer,
    readableEnd: readableEnd(view),
    lastRead: history.lastRead,
    pausedAtMs: history.pausedAtMs,
    startMs: startMsOf(track),
    transition: shownTransition(track, frame),
    subject: { ...subject, events: subject.events.map(lightEvent) },
    staging: script.stagingAt(frame.index),
    tiles: metricTiles(track, frame, { named: step?.named.metrics ?? [], pinned: pinnedMetrics }),
    pinnedTiles: Math.min(pinnedMetrics.length, METRIC_TILES_MAX),
    ...(group !== null && { group, topics: liveTopicsOf(track, whole?.last ?? frame.index) }),
    ...(metricTotals !== undefined && { metricTotals }),
    ...(whole !== null && { cluster: wholeClusterOf(track, whole, step?.firstFrame) }),
    ...(partition !== null && { partition }),
  };
}

/** A view has the newest records of all partitions. An open partition shows only its own. */
function withClientsOf(index: PartitionIndex, view: FrameData['view']): FrameData['view'] {
  const { clients } = view;
  if (clients === undefined) return view;
  const producers = clients.producers.map(({ records, oldestPending, lastFailure, ...rest }) => ({
    ...rest,
    records: records.filter(({ partition }) => partition === index),
    oldestPending: oldestPending?.partition === index ? oldestPending : null,
    lastFailure: lastFailure?.partition === index ? lastFailure : null,
  }));
  return { ...view, clients: { ...clients, producers } };
}

/** The words under a frame's picture. */
export function captionOf(track: TrackHandle, frame: Frame): string {
  return showsWholeCluster(track) ? groupSentence(track, frame) : sentenceOfFrame(track, frame);
}

/** How playback reaches a frame's picture. */
export function shownTransition(track: TrackHandle, frame: Frame): Transition {
  return showsWholeCluster(track) ? groupTransition(track, frame) : transitionTo(track, frame);
}

/** The model time of the first frame, where the timeline's clock shows 0. */
export function startMsOf(track: TrackHandle): number {
  return track.rows.nowMs[0] ?? 0;
}

/** A line of the Events list. */
export function frameSentence(track: TrackHandle, frame: Frame): FrameSentence {
  return {
    index: frame.index,
    step: frame.step,
    nowMs: frame.after.view.nowMs - startMsOf(track),
    kind: frame.event.type,
    sentence: sentenceOfFrame(track, frame),
    error: errorOf(frame.event),
  };
}

/** What a frame says, the reason of its event and the frame that caused it. */
export function frameAnswer(track: TrackHandle, frame: Frame): Answer {
  return {
    sentence: sentenceOfFrame(track, frame),
    why: localizeWhy(frame.event.why, startMsOf(track)),
    notes: [],
    cause: causeAt(track, track.causeOf(frame)),
  };
}

/** A frame as the cause of another; null for none. */
export function causeAt(track: TrackHandle, frame: FrameIndex | null): Answer['cause'] {
  if (frame === null) return null;
  return { frame, sentence: sentenceOfFrame(track, track.frame(frame)) };
}

/** The event without records that no page draws: one event may cut or read a log of any length. */
function lightEvent(event: SimulationEvent): SimulationEvent {
  switch (event.type) {
    case 'LogTruncated':
      if (event.removed.length <= WINDOW_RECORDS_MAX) return event;
      return { ...event, removed: event.removed.slice(0, WINDOW_RECORDS_MAX) };
    case 'RecordsRead':
      if (event.records.length <= WINDOW_RECORDS_MAX) return event;
      return { ...event, records: event.records.slice(0, WINDOW_RECORDS_MAX) };
    case 'FollowerFetched':
      // The window ends where the fetch ended: the newest batches are the ones in it.
      if (event.batches.length <= WINDOW_RECORDS_MAX) return event;
      return { ...event, batches: event.batches.slice(-WINDOW_RECORDS_MAX) };
    default:
      return event;
  }
}
