/** A stage that bytes are pushed through. It keeps no reference to them, so the caller may reuse its buffer. */
export interface ByteSink {
  /** Returns false once it wants no more. */
  push(bytes: Uint8Array): boolean;
  end(isComplete: boolean): void;
}

export function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

export const IGNORING_SINK: ByteSink = { push: () => false, end: () => undefined };
