import { TextDecoder } from '@exodus/bytes/encoding-lite.js';
import { CHUNK_SIZE } from '../limits';
import type { LineBuffer } from '../text/line-buffer';
import type { Chunks } from './chunks';
import type { Encoding } from './sniff';

/** An invalid byte becomes U+FFFD. Kafka's names and numbers are ASCII, so only quoted text can show it. */
export async function decodeInto(
  lines: LineBuffer,
  chunks: Chunks,
  encoding: Encoding,
): Promise<void> {
  const decoder = new TextDecoder(encoding);
  let isComplete = false;
  try {
    for await (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at += CHUNK_SIZE)
        lines.push(decoder.decode(chunk.subarray(at, at + CHUNK_SIZE), { stream: true }));
    }
    isComplete = true;
  } finally {
    lines.end(isComplete);
  }
}
