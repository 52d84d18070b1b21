import { Gunzip } from 'fflate';
import type { SkipReason } from '../evidence';
import { LIMITS } from '../limits';
import type { ByteSink } from './sink';

/** A step expands at most about a thousand times, which bounds the memory. */
const STEP_BYTES = 1 << 13;
/** The inflater buffers a header until it ends, which a damaged one never does. */
const BYTES_WITHOUT_OUTPUT = 1 << 20;

/** Unpacks all members of a gzip file. After damage or a limit, what was unpacked so far still counts. */
export function gunzipSink(next: ByteSink, skip: (reason: SkipReason) => void): ByteSink {
  const output: Uint8Array[] = [];
  const gunzip = new Gunzip((bytes) => output.push(bytes));
  let packed = 0;
  let packedAtLastOutput = 0;
  let expanded = 0;
  let isStopped = false;

  function stop(reason: SkipReason | null): false {
    if (reason !== null) skip(reason);
    isStopped = true;
    return false;
  }

  function step(bytes: Uint8Array, isFinal: boolean): boolean {
    let isDamaged = false;
    try {
      gunzip.push(bytes, isFinal);
    } catch {
      isDamaged = true;
    }
    packed += bytes.length;
    for (const part of output.splice(0)) {
      if (part.length > 0) packedAtLastOutput = packed;
      expanded += part.length;
      if (!next.push(part)) return stop(null);
    }
    if (isDamaged || packed - packedAtLastOutput > BYTES_WITHOUT_OUTPUT) {
      return stop('damagedArchive');
    }
    const isTooLarge = LIMITS.expansion.some(
      (limit) => expanded > Math.max(limit.bytes, packed * limit.factor),
    );
    return !isTooLarge || stop('expandsTooFar');
  }

  return {
    push(bytes) {
      for (let at = 0; at < bytes.length; at += STEP_BYTES) {
        if (!step(new Uint8Array(bytes.subarray(at, at + STEP_BYTES)), false)) return false;
      }
      return true;
    },
    end(isComplete) {
      next.end(isComplete && !isStopped && step(new Uint8Array(0), true));
    },
  };
}
