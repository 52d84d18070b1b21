import type { FrameIndex } from '../core/ids';
import { WINDOW_RECORDS_MAX } from '../core/limits';
import { overviewOf } from '../engine/overview';
import type { TrackHandle } from '../engine/track-handle';
import { frameData, frameSentence } from './frame-data';
import { wrongInput } from './rejection';
import type { WorkerResponse, Request } from './protocol';

/** Frames of one reply; more do not fit any screen, and the page asks again. */
const FRAMES_MAX = 400;
/** Sentences of one reply. */
const SENTENCES_MAX = 1_000;
/** Columns of the widest timeline. */
const COLUMNS_MAX = 8_000;

type RequestOf<Type extends Request['type']> = Extract<Request, { type: Type }>;

/** Questions about the run on the page; each changes nothing and refuses wrong input by its field. */

/** The frames that were asked for, at most {@link FRAMES_MAX} from `from` on. */
export function framesResponse(track: TrackHandle, request: RequestOf<'frames'>): WorkerResponse {
  const { heldAt } = request;
  if (heldAt !== undefined && !Number.isInteger(heldAt)) {
    throw wrongInput('heldAt', (t) => t.notWhole(String(heldAt)));
  }
  const cut = { columns: columnsOf(request.columns), heldAt };
  const frames = track.frames(rangeOf(request, FRAMES_MAX));
  return { type: 'frames', frames: frames.map((frame) => frameData(track, frame, cut)) };
}

/** A number of offsets that a frame may be cut to. Throws a Refusal for what is no number. */
export function columnsOf(columns: number): number {
  return clamp(columns, 'columns', WINDOW_RECORDS_MAX);
}

/** What space-time draws of the frames that were asked for; its program comes with the first of these questions. */
export async function spaceTimeResponse(
  track: TrackHandle,
  request: RequestOf<'spaceTime'>,
): Promise<WorkerResponse> {
  const range = rangeOf(request, FRAMES_MAX);
  const { spaceTimeOf } = await import('../engine/space-time');
  return { type: 'spaceTime', spaceTime: spaceTimeOf(track, range) };
}

/** The sentences that were asked for, at most {@link SENTENCES_MAX} from `from` on. */
export function sentencesResponse(
  track: TrackHandle,
  request: RequestOf<'sentences'>,
): WorkerResponse {
  const frames = track.frames(rangeOf(request, SENTENCES_MAX));
  return { type: 'sentences', sentences: frames.map((frame) => frameSentence(track, frame)) };
}

export function overviewResponse(track: TrackHandle, columns: number): WorkerResponse {
  const overview = overviewOf(track.rows, clamp(columns, 'columns', COLUMNS_MAX));
  return { type: 'overview', overview };
}

/** When each metric last changed, up to the frame that was asked for. */
export function metricChangesResponse(
  track: TrackHandle,
  request: RequestOf<'metricChanges'>,
): WorkerResponse {
  const frame = checkFrame(track, request.frame, 'frame');
  return { type: 'metricChanges', last: track.lastChanges(frame) };
}

/** Why something is as it is; what answers that comes with the first of these questions. */
export async function explainResponse(
  track: TrackHandle,
  request: RequestOf<'explain'>,
): Promise<WorkerResponse> {
  const frame = checkFrame(track, request.frame, 'frame');
  const { explainSelection } = await import('./explain-selection');
  return { type: 'explained', answer: await explainSelection(track, frame, request.selection) };
}

/** A frame of the run; throws a Refusal naming `field`. */
export function checkFrame(track: TrackHandle, value: FrameIndex, field: string): FrameIndex {
  if (Number.isInteger(value) && value >= 0 && value < track.frameCount) return value;
  const last = track.frameCount - 1;
  throw wrongInput(field, (t) => t.notAFrame(String(value), last));
}

function rangeOf(
  range: { from: FrameIndex; to: FrameIndex },
  most: number,
): { from: FrameIndex; to: FrameIndex } {
  for (const field of ['from', 'to'] as const) {
    if (!Number.isInteger(range[field])) {
      throw wrongInput(field, (t) => t.notWhole(String(range[field])));
    }
  }
  const from = Math.max(0, range.from);
  return { from, to: Math.min(range.to, from + most) };
}

function clamp(value: number, field: string, most: number): number {
  if (!Number.isFinite(value)) throw wrongInput(field, (t) => t.notANumber(String(value)));
  return Math.min(most, Math.max(1, Math.floor(value)));
}
