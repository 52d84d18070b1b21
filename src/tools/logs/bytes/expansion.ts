import { LIMITS } from '../limits';
import type { ByteSink } from './sink';

/** A step expands at most about a thousand times, which bounds the memory. */
export const STEP_BYTES = 1 << 13;
/** An inflater buffers a header until it ends, which a damaged one never does. */
export const BYTES_WITHOUT_OUTPUT = 1 << 20;

/** How far one input has expanded. All its layers and members add to the same count. */
export class Expansion {
  /** Stays true, however much input follows. */
  isTooFar = false;
  private packed = 0;
  private expanded = 0;

  constructor(private readonly onTooFar: () => void) {}

  /** Counts the input in small steps, so that the size of a chunk does not move the limit. */
  counting(next: ByteSink): ByteSink {
    return {
      push: (bytes) => {
        for (let at = 0; at < bytes.length; at += STEP_BYTES) {
          const step = bytes.subarray(at, at + STEP_BYTES);
          this.packed += step.length;
          if (!next.push(step) || this.isTooFar) return false;
        }
        return true;
      },
      end: (isComplete) => {
        next.end(isComplete && !this.isTooFar);
      },
    };
  }

  addExpanded(bytes: number): void {
    if (this.isTooFar) return;
    this.expanded += bytes;
    this.isTooFar = LIMITS.expansion.some(
      (limit) => this.expanded > Math.max(limit.bytes, this.packed * limit.factor),
    );
    if (this.isTooFar) this.onTooFar();
  }
}
