/// <reference lib="webworker" />
import { lostCopiesOf } from '../check/lost-copies';
import type { SearchProgress } from '../check/result';
import { searchFix } from '../check/search-fix';
import { searchRow } from '../check/search-row';
import type { CheckJob, CheckRequest, CheckResponse } from './protocol/check';

declare const self: DedicatedWorkerGlobalScope;

const SLICE_MS = 150;

type Search = Generator<SearchProgress, CheckResponse>;

function* search({ kind, id, settings }: CheckJob): Search {
  if (kind === 'fix') return { type: 'fix', fix: yield* searchFix(settings, id) };
  const result = yield* searchRow(settings, id);
  const copies = result.verdict === 'loss' ? lostCopiesOf(result.witness) : null;
  return { type: 'row', result, copies };
}

function runSlice(running: Search): CheckResponse {
  const endMs = performance.now() + SLICE_MS;
  for (;;) {
    const step = running.next();
    if (step.done === true) return step.value;
    if (performance.now() >= endMs) return { type: 'progress', progress: step.value };
  }
}

let current: Search | null = null;

self.onmessage = ({ data }: MessageEvent<CheckRequest>) => {
  if (data !== 'continue') current = search(data);
  if (current !== null) self.postMessage(runSlice(current));
};
