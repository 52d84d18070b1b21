import type { Call } from '#base/rpc/call';

export type VideoFormat = 'webm' | 'mp4' | 'gif';

/** Sound has one channel, with this many 16-bit samples a second. */
export const SAMPLE_RATE = 48_000;

export interface VideoOptions {
  readonly format: VideoFormat;
  /** Size in px; even numbers. */
  readonly width: number;
  readonly height: number;
  readonly fps: number;
  readonly hasSound?: boolean;
  /** The video's length, if it is known. An MP4 begins with its index, and without this stays in memory until it ends. */
  readonly frames?: number | undefined;
}

/** The codec that an MP4 got because the browser lacks H.264. Not every player and editor can read it there. */
export type Fallbacks = readonly 'vp9'[];

/** Writes one video. Each call must wait for the one before it. */
export interface Writer<Image, Result = Fallbacks> {
  start(): Promise<unknown>;
  /** Takes over an image that lasts `count` video frames, with their sound. */
  frame(image: Image, count: number, sound?: Uint8Array): Promise<unknown>;
  stop(): Promise<Result>;
}

/** Where a writer's output goes. */
export interface Sink {
  /** A writer may go back to an earlier position, to fill in a header. */
  readonly write: (data: Uint8Array, position: number) => unknown;
  /** Called as frames leave the codec, which in Firefox can be long after `frame` has resolved. */
  readonly onEncoded?: (frames: number) => void;
}

/** A {@link Writer} in a worker. */
export interface EncoderCalls {
  start: Call<VideoOptions, unknown>;
  frame: Call<{ readonly image: ImageBitmap; readonly count: number }, unknown>;
  stop: Call<null, { readonly file: ArrayBuffer; readonly fallbacks: Fallbacks }>;
}

/** The worker has encoded `frames` more frames. */
export interface Encoded {
  readonly type: 'encoded';
  readonly frames: number;
}

/** Draws a video's images in order, and awaits `add` for each, with the number of video frames that it lasts. */
export type FrameSource<Image> = (
  add: (image: Image, count: number) => Promise<void>,
) => Promise<void>;
