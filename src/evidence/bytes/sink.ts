/** A stage that bytes are pushed through. It keeps no reference to them, so the caller may reuse its buffer. */
export interface ByteSink {
  /** Returns false once it wants no more. */
  push(bytes: Uint8Array): boolean;
  end(isComplete: boolean): void;
}

export function concatenate(first: Uint8Array, second: Uint8Array): Uint8Array {
  const both = new Uint8Array(first.length + second.length);
  both.set(first);
  both.set(second, first.length);
  return both;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

export const IGNORING_SINK: ByteSink = { push: () => false, end: () => undefined };
