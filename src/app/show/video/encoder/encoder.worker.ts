/// <reference lib="webworker" />

import { serve } from '#base/rpc/serve';
import type { Encoded, EncoderCalls, Writer } from './protocol';
import { loadWriter } from './writer';

declare const self: DedicatedWorkerGlobalScope;

let writer: Writer<ImageBitmap>;
const chunks: [data: Uint8Array, position: number][] = [];

serve<EncoderCalls>(self, {
  async start(options) {
    writer = await loadWriter(options, {
      write: (...chunk) => chunks.push(chunk),
      onEncoded(frames) {
        self.postMessage({ type: 'encoded', frames } satisfies Encoded);
      },
    });
    await writer.start();
  },
  frame: ({ image, count }) => writer.frame(image, count),
  async stop(_, { transfer }) {
    const fallbacks = await writer.stop();
    const file = new Uint8Array(Math.max(...chunks.map(([data, at]) => at + data.length)));
    for (const chunk of chunks.splice(0)) file.set(...chunk);
    transfer(file.buffer);
    return { file: file.buffer, fallbacks };
  },
});
