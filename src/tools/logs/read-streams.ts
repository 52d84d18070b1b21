import { readInput, type StreamInput } from './bytes/read-input';
import type { OutputOrder } from './evidence';
import { Reading } from './reading';

export type { StreamInput };

/** Reads inputs of any size, encoding and compression. One that fails is listed as skipped, and the rest are read. */
export async function readStreams(
  inputs: Iterable<StreamInput>,
  order?: OutputOrder,
): Promise<Reading> {
  const reading = new Reading(order);
  for (const input of inputs) await readInput(input, reading.nextDestination());
  return reading;
}
