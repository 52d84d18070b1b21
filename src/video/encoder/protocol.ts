import type { Call } from '../../rpc/call';

/** What a file can be. */
export type VideoFormat = 'webm' | 'mp4' | 'gif';

/** How a file is made. */
export interface VideoOptions {
  readonly format: VideoFormat;
  /** Size in px; even numbers. */
  readonly width: number;
  readonly height: number;
  /** Frames a second. */
  readonly fps: number;
  /** Bits a second that a video may take; a GIF knows none. */
  readonly bitrate: number;
}

/** The encoder handles its calls one at a time, in order. */
export interface EncoderCalls {
  begin: Call<VideoOptions, unknown>;
  /** A picture that stands for `count` frames; it belongs to the encoder then. */
  add: Call<{ readonly picture: ImageBitmap; readonly count: number }, unknown>;
  finish: Call<null, ArrayBuffer>;
}

/** The encoder has finished `frames` more frames. A codec works in the background, so this can come between calls. */
export interface Encoded {
  readonly type: 'encoded';
  readonly frames: number;
}

/** A file that grows picture by picture. */
export interface Writer {
  /** Takes a picture over and closes it. */
  readonly add: (picture: ImageBitmap, count: number) => Promise<void>;
  /** The whole file. */
  readonly finish: () => Promise<ArrayBuffer>;
}
