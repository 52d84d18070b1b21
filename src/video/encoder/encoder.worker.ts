/// <reference lib="webworker" />

// Encodes frames with mediabunny (WebM and MP4, through WebCodecs) or gifenc. MediaRecorder would record in real time
// and drop frames, ffmpeg as WebAssembly is tens of megabytes, and browsers encode WebP only as single images.

import { serve } from '../../rpc/serve';
import type { Encoded, EncoderCalls, VideoOptions, Writer } from './protocol';

declare const self: DedicatedWorkerGlobalScope;

let writer: Writer | null = null;
/** A writer takes one frame at a time, but calls may overlap. */
let queue: Promise<unknown> = Promise.resolve();

serve<EncoderCalls>(self, {
  begin: (options) =>
    enqueue(async () => {
      writer = await begin(options);
    }),
  add: ({ picture, count }) =>
    enqueue(async () => {
      await writer?.add(picture, count);
    }),
  finish: (_params, { transfer }) =>
    enqueue(async () => {
      const bytes = (await writer?.finish()) ?? new ArrayBuffer(0);
      transfer(bytes);
      return bytes;
    }),
});

/** After a failure, all later calls fail too, since the file would have a gap. */
function enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
  const result = queue.then(work);
  queue = result;
  return result;
}

async function begin(options: VideoOptions): Promise<Writer> {
  if (options.format !== 'gif') {
    return await (
      await import('./movie')
    ).beginMovie(options, () => {
      reportEncoded(1);
    });
  }
  const gif = (await import('./gif')).beginGif(options);
  return {
    ...gif,
    add: async (picture, frames) => {
      await gif.add(picture, frames);
      reportEncoded(frames);
    },
  };
}

function reportEncoded(frames: number): void {
  self.postMessage({ type: 'encoded', frames } satisfies Encoded);
}
