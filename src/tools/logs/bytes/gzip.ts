import { Gunzip } from 'fflate';
import { crc32 } from './crc';
import { BYTES_WITHOUT_OUTPUT, STEP_BYTES, type Expansion } from './expansion';
import { concatenate, viewOf, type ByteSink } from './sink';

const TRAILER_BYTES = 8;
/** A trailer is looked for after the next header, which has a file's name. */
const BYTES_KEPT = 1024;

const isZero = (byte: number) => byte === 0;

/** Unpacks all members of a gzip file. After damage or a limit, what was unpacked so far still counts. */
export function gunzipSink(next: ByteSink, expansion: Expansion, onDamage: () => void): ByteSink {
  const output: Uint8Array[] = [];
  let member = { crc: 0, size: 0 };
  let recent: Uint8Array = new Uint8Array(0);
  let withoutOutput = 0;
  let isDamaged = false;
  let isInPadding = false;
  let isStopped = false;

  const gunzip = new Gunzip((bytes) => {
    member = { crc: crc32(member.crc, bytes), size: (member.size + bytes.length) >>> 0 };
    output.push(bytes);
  });
  gunzip.onmember = () => {
    isDamaged ||= endOfTrailer() < 0;
    member = { crc: 0, size: 0 };
  };

  /** fflate neither checks a member's trailer nor tells where it is, so the expected one is searched for. */
  function endOfTrailer(): number {
    const view = viewOf(recent);
    for (let at = recent.length - TRAILER_BYTES; at >= 0; at--) {
      if (view.getUint32(at, true) === member.crc && view.getUint32(at + 4, true) === member.size)
        return at + TRAILER_BYTES;
    }
    return -1;
  }

  function inflate(bytes: Uint8Array, isFinal: boolean): void {
    recent = concatenate([recent.subarray(-BYTES_KEPT), bytes]);
    try {
      gunzip.push(new Uint8Array(bytes), isFinal);
      if (!isFinal) return;
    } catch {
      // This is either damage, or the zeros with which BSD tar pads what it writes to a pipe.
    }
    const end = endOfTrailer();
    isInPadding = end >= 0 && recent.subarray(end).every(isZero);
    isDamaged ||= !isInPadding;
  }

  function step(bytes: Uint8Array, isFinal: boolean): boolean {
    if (isInPadding) isDamaged ||= !bytes.every(isZero);
    else if (!expansion.isTooFar) {
      inflate(bytes, isFinal);
      withoutOutput += bytes.length;
    }
    for (const part of output.splice(0)) {
      if (part.length > 0) withoutOutput = 0;
      expansion.addExpanded(part.length);
      if (!next.push(part)) return false;
    }
    if (!isDamaged && withoutOutput <= BYTES_WITHOUT_OUTPUT) return !expansion.isTooFar;
    onDamage();
    return false;
  }

  return {
    push(bytes) {
      for (let at = 0; at < bytes.length && !isStopped; at += STEP_BYTES)
        isStopped = !step(bytes.subarray(at, at + STEP_BYTES), false);
      return !isStopped;
    },
    end(isComplete) {
      next.end(isComplete && !isStopped && step(new Uint8Array(0), true));
    },
  };
}
