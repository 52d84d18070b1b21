import type { ClusterConfig } from '#sim/core/model';
import { playLive } from '#sim/engine/live';
import { transitionTo } from '#sim/engine/playback/transition-to';
import { openTrackOf, type TrackHandle } from '#sim/engine/track-handle';
import { kafka } from '#sim/models/kafka/model';
import { kafkaLoad } from './long-run';

/** The numbers of frames in a short and in a long run, and the samples of each. */
type Lengths = readonly [number, number];
type Times = readonly [number[], number[]];

/** Three brokers, a producer that writes one record a second, and a consumer. */
const CONFIG: ClusterConfig = {
  ...kafkaLoad([1, 2, 3]).config,
  clients: {
    producers: [{ client: 'producer', intervalMs: 1_000 }],
    consumers: [{ client: 'consumer', polling: true }],
  },
};

/** The cluster time of a tick at normal speed. */
const TICK_MS = 2_500;
const TICKS_PER_SAMPLE = 4;
const SAMPLES = 15;

/** Returns the text of a run file with about `frames` frames of live play. */
export function liveRunFile(frames: number): string {
  return JSON.stringify({
    format: 'isrscope-run/1',
    title: 'A live run',
    modelId: kafka.id,
    scenarioId: null,
    config: CONFIG,
    commands: liveTrack(frames).commands,
  });
}

/** Times in µs that the engine needs for one more live frame, with its transition, in a short and in a long run. */
export function measureLiveFrames(lengths: Lengths): Times {
  const [short, long] = [liveTrack(lengths[0]), liveTrack(lengths[1])];
  const sample = (whole: TrackHandle): number => {
    // A copy, so that the short run stays short. Its first tick grows the copied arrays, and is not timed.
    const track = whole.upTo(whole.commands.length);
    tick(track);
    const [start, from] = [performance.now(), track.frameCount];
    for (let ticks = 0; ticks < TICKS_PER_SAMPLE; ticks += 1) tick(track);
    return (1_000 * (performance.now() - start)) / (track.frameCount - from);
  };
  const pairs = Array.from({ length: SAMPLES }, () => [sample(short), sample(long)] as const);
  return [pairs.map(([time]) => time), pairs.map(([, time]) => time)];
}

function tick(track: TrackHandle): void {
  const from = track.frameCount - 1;
  playLive(track, { nowMs: track.end.view.nowMs + TICK_MS, frames: Infinity });
  for (const frame of track.frames({ from, to: track.frameCount })) transitionTo(track, frame);
}

function liveTrack(frames: number): TrackHandle {
  const track = openTrackOf(kafka, CONFIG);
  playLive(track, { nowMs: Infinity, frames });
  return track;
}
