import { LIMITS } from '../limits';
import { BrokenOff, type Chunks } from './chunks';

const STEP_BYTES = 1 << 13;

/** How far one input has expanded. All its layers and members add to the same count. */
export class Expansion {
  /** Stays true, however much input follows. */
  private isTooFar = false;
  private packed = 0;
  private expanded = 0;

  constructor(private readonly input: string) {}

  addPacked(bytes: number): void {
    this.packed += bytes;
  }

  /** Counts the input in small steps, so that the size of a chunk does not move the limit. */
  async *countingPacked(chunks: Chunks): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at += STEP_BYTES) {
        this.check();
        const step = chunk.subarray(at, at + STEP_BYTES);
        this.addPacked(step.length);
        yield step;
      }
    }
  }

  async *countingExpanded(chunks: Chunks): AsyncGenerator<Uint8Array> {
    this.check();
    for await (const chunk of chunks) {
      this.expanded += chunk.length;
      this.isTooFar ||= LIMITS.expansion.some(
        (limit) => this.expanded > Math.max(limit.bytes, this.packed * limit.factor),
      );
      this.check();
      yield chunk;
    }
  }

  private check(): void {
    if (this.isTooFar) throw new BrokenOff(this.input, 'expandsTooFar');
  }
}
