import t from '#texts/video';
import type { Ms } from '#core/ids';
import type { StepInfo } from '#worker/protocol/index';
import { shotsOf } from '../layout/pacing';
import { videoMs } from '../layout/frames';
import { shotsBetween } from '../layout/range';
import { clock } from '../layout/transcript';
import type { VideoScript, Shot } from '../layout/script';
import { estimatedBytes } from '../layout/size';
import type { ExportChoices } from './export-choices';

/** Length of a video that the page exports, in ms. It is encoded in memory. */
const VIDEO_MS_MAX = 30 * 60_000;
/** Length of such a GIF, in ms. */
const GIF_MS_MAX = 60_000;

/** How long the frame before a single step is shown, in ms at pace 1. */
const BEFORE_MS = 1_500;

/** Frames of the run, both inclusive. */
export interface FrameRange {
  readonly from: number;
  readonly to: number;
}

/** Which frames a person asks for: `from` and `to` as they were typed, for `frames`. */
export interface RequestedRange {
  readonly part: 'all' | 'step' | 'frames';
  readonly from: string;
  readonly to: string;
}

/** The frames that are asked for; NaN for what is no number of a frame. */
export function rangeOf(asked: RequestedRange, step: StepInfo | null, last: number): FrameRange {
  if (asked.part === 'step' && step !== null) return { from: step.firstFrame, to: step.frame };
  if (asked.part !== 'frames') return { from: 0, to: last };
  return { from: numberOf(asked.from), to: numberOf(asked.to) };
}

function numberOf(text: string): number {
  return /^\d{1,9}$/.test(text.trim()) ? Number(text) : NaN;
}

/** What would be exported, or why it cannot be. */
export interface ExportPlan {
  readonly shots: readonly Shot[];
  readonly ms: Ms;
  /** Bytes of the file, roughly. */
  readonly bytes: number;
  /** A sentence that says what is wrong; null: nothing. */
  readonly problem: string | null;
}

/** Plans a video of frames of a run. */
export function planOf(script: VideoScript, range: FrameRange, choices: ExportChoices): ExportPlan {
  const shots = clipOf(script, range, choices.pace);
  const ms = videoMs(shots);
  const bytes = estimatedBytes(shots, { ...choices, width: widthOf(choices) });
  const most = choices.format === 'gif' ? GIF_MS_MAX : VIDEO_MS_MAX;
  const last = script.frames.length - 1;
  const isRange = [range.from, range.to].every(Number.isInteger);
  if (!isRange || range.from < 0 || range.to > last || range.from > range.to) {
    return {
      shots: [],
      ms: 0,
      bytes: 0,
      problem: t().invalidRange(last),
    };
  }
  if (ms <= most) return { shots, ms, bytes, problem: null };
  const minutes = most / 60_000;
  const problem = choices.format === 'gif' ? t().gifTooLong(minutes) : t().videoTooLong(minutes);
  return { shots, ms, bytes, problem };
}

/**
 * The shots for a range of frames. A question is included only if it is both asked and answered in the range. A single
 * step starts with the frame before it, so that the change in its first frame is visible.
 */
function clipOf(script: VideoScript, { from, to }: FrameRange, pace: number): readonly Shot[] {
  if (from === 0 && to === script.frames.length - 1) return shotsOf(script, pace);
  const questions = script.questions.filter(
    ({ askedAt, answeredAt }) => from <= askedAt && answeredAt <= to,
  );
  const shots = shotsBetween(shotsOf({ ...script, questions }, pace, { isClip: true }), {
    from,
    to,
  });
  const [first] = shots;
  const isStep = script.steps.some(({ firstFrame, frame }) => firstFrame === from && frame === to);
  if (first === undefined || from === 0 || !isStep) return shots;
  return [{ ...first, ms: BEFORE_MS / pace, frame: from - 1, moves: false }, ...shots];
}

/** Width in px of a picture, 16 to 9. */
export function widthOf({ height }: { readonly height: number }): number {
  return (height * 16) / 9;
}

/** Bytes in words, to two digits. */
export function bytesText(bytes: number): string {
  if (bytes < 1e3) return `${Math.round(bytes)} B`;
  const [unit, size] = bytes < 1e6 ? ['kB', 1e3] : ['MB', 1e6];
  return `${Number((bytes / size).toPrecision(2))} ${unit}`;
}

/** Formats the duration of a video. */
export function lengthText(ms: Ms): string {
  if (ms < 99_500) return `${Math.round(ms / 1_000)} s`;
  return ms < 7_200_000 ? `${clock(ms)} min` : `${Math.round(ms / 3_600_000)} h`;
}
