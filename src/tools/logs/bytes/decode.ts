import type { LineBuffer } from '../text/line-buffer';
import { concatenate, type ByteSink } from './sink';
import type { Encoding } from './sniff';

/** Small enough for the garbage collector to free each string cheaply. */
export const CHUNK_SIZE = 1 << 16;

export function decodingSink(encoding: Encoding, lines: LineBuffer): ByteSink {
  const decode = encoding === 'utf-8' ? utf8Decoder() : streamDecoder(encoding);
  return {
    push(bytes) {
      for (let at = 0; at < bytes.length; at += CHUNK_SIZE) {
        lines.push(decode(bytes.subarray(at, at + CHUNK_SIZE)));
      }
      return true;
    },
    end(isComplete) {
      lines.end(isComplete);
    },
  };
}

function streamDecoder(encoding: Encoding): (bytes: Uint8Array) => string {
  const decoder = new TextDecoder(encoding);
  return (bytes) => decoder.decode(bytes, { stream: true });
}

/** Holds back an incomplete character itself, because TextDecoder's `stream` option is much slower in Node. */
function utf8Decoder(): (bytes: Uint8Array) => string {
  const decoder = new TextDecoder();
  let held = new Uint8Array(0);
  return (chunk) => {
    const bytes = held.length === 0 ? chunk : concatenate([held, chunk]);
    const end = endOfWholeCharacters(bytes);
    held = new Uint8Array(bytes.subarray(end));
    return decoder.decode(bytes.subarray(0, end));
  };
}

function endOfWholeCharacters(bytes: Uint8Array): number {
  for (let back = 1; back <= 3; back++) {
    const byte = bytes[bytes.length - back] ?? 0;
    if (byte < 0x80) break;
    if (byte < 0xc0) continue;
    const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
    return back < length ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}
