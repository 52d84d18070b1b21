/** A lesson's motion shows only what the stills at its two ends show, so each frame is sent with those stills. */
import type { FrameIndex } from '../../core/ids';
import type { Frame } from '../../engine/frame';
import type { TrackHandle } from '../../engine/track-handle';
import type { FrameData } from '../protocol';
import { frameData, lightSubject, type FrameOptions } from './frame-data';
import { subjectOf } from './subject/subject';

export function framesWithPassages(
  track: TrackHandle,
  frames: readonly Frame[],
  options: FrameOptions,
): readonly FrameData[] {
  const stops = options.script?.stops ?? [];
  // A message between threads keeps shared objects shared, so a still costs once.
  const known = new Map(frames.map((frame) => [frame.index, frameData(track, frame, options)]));
  const dataAt = (index: FrameIndex): FrameData => {
    const data = known.get(index) ?? frameData(track, track.frame(index), options);
    known.set(index, data);
    return data;
  };
  return frames.map((frame) => {
    const data = dataAt(frame.index);
    const next = stops.findIndex((stop) => stop.frame >= frame.index);
    const [from, to] = [stops[next - 1], stops[next]];
    if (from === undefined || to === undefined || data.staging.use !== 'lesson') return data;
    const end = dataAt(to.frame);
    const { events, arrivals } = lightSubject(subjectOf(track, frame, to));
    const subject = { ...end.subject, events, arrivals };
    return { ...data, passage: { from: dataAt(from.frame), to: end, subject } };
  });
}
