import type { ReadInput } from './protocol';

/** A larger file is read again rather than compared, which does no harm. */
const COMPARED_BYTES = 32_000_000;

/** Leaves out the files that `earlier` has. Brokers' files can share a name, a size and a time, so the bytes decide. */
export async function withoutKnownFiles(
  added: readonly (ReadInput | string)[],
  earlier: readonly ReadInput[],
): Promise<(ReadInput | string)[]> {
  const kept: (ReadInput | string)[] = [];
  for (const input of added) {
    if (typeof input === 'string' || !(await isKnown(input, earlier))) kept.push(input);
  }
  return kept;
}

async function isKnown(input: ReadInput, earlier: readonly ReadInput[]): Promise<boolean> {
  if (!('file' in input) || input.file.size > COMPARED_BYTES) return false;
  for (const other of earlier) {
    if (!('file' in other) || other.name !== input.name) continue;
    const times = [input, other].map(({ file }) =>
      file instanceof File ? file.lastModified : NaN,
    );
    // An output that was saved again can repeat an earlier state.
    if (times[0] === times[1] && (await haveSameBytes(input.file, other.file))) return true;
  }
  return false;
}

async function haveSameBytes(one: Blob, other: Blob): Promise<boolean> {
  if (one.size !== other.size) return false;
  try {
    const bytes = new Uint8Array(await one.arrayBuffer());
    return new Uint8Array(await other.arrayBuffer()).every((byte, at) => byte === bytes[at]);
  } catch {
    // Reading the input reports a file that cannot be opened.
    return false;
  }
}
