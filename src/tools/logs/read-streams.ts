import type { OutputOrder } from './evidence';
import { Reading } from './reading';

export interface StreamInput {
  readonly name: string;
  /** A chunk is used up before the next is requested, so its buffer may be reused. */
  chunks(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

/** Reads inputs of any size, encoding and compression. One that fails is listed as skipped, and the rest are read. */
export async function readStreams(
  inputs: Iterable<StreamInput>,
  order?: OutputOrder,
): Promise<Reading> {
  const reading = new Reading(order);
  for (const input of inputs) {
    const sink = reading.openFile(input.name);
    const outcome = { isComplete: true };
    for await (const chunk of untilFailure(input, outcome)) if (!sink.push(chunk)) break;
    sink.end(outcome.isComplete);
    if (!outcome.isComplete) reading.skip(input.name, 'unreadable');
  }
  return reading;
}

/** Catches the errors of the input alone, and none of the code that reads it. */
async function* untilFailure(input: StreamInput, outcome: { isComplete: boolean }) {
  try {
    yield* input.chunks();
  } catch {
    outcome.isComplete = false;
  }
}
