import { expect, test } from 'vitest';
import { ROW_IDS, type RowResult } from '../../../check/result';
import { DEFAULT_SETTINGS } from '../../../check/settings';
import { defined } from '../../../core/testing/defined';
import type { CheckRequest, CheckResponse } from '../../../worker/protocol/check';
import { CheckSearch, type SearchWorker } from './check-search.svelte';

class FakeWorker implements SearchWorker {
  readonly requests: string[] = [];
  isTerminated = false;
  onmessage: SearchWorker['onmessage'] = null;
  onerror: SearchWorker['onerror'] = null;

  postMessage(request: CheckRequest): void {
    this.requests.push(request === 'continue' ? request : `${request.kind} ${request.id}`);
  }

  terminate(): void {
    this.isTerminated = true;
  }

  respond(data: CheckResponse): void {
    this.onmessage?.(new MessageEvent('message', { data }));
  }

  /** The pool reads only the verdict of a result. */
  finishRow(verdict: RowResult['verdict'] = 'no-loss'): void {
    this.respond({ type: 'row', result: { verdict } as RowResult, copies: null });
  }
}

function started(size: number) {
  const workers: FakeWorker[] = [];
  const start = () => defined(workers[workers.push(new FakeWorker()) - 1]);
  const search = new CheckSearch(DEFAULT_SETTINGS, { size, start });
  search.run();
  return { search, workers, first: defined(workers[0]) };
}

const PROGRESS = {
  type: 'progress',
  progress: { runsTried: 5, states: 9, fraction: 0.5 },
} as const;

test('a worker takes the next row, fixes come last, and a worker without a job ends', () => {
  const { search, first } = started(1);
  for (const id of ROW_IDS) first.finishRow(id === 'one-crash' ? 'loss' : 'no-loss');
  expect(first.requests).toEqual([...ROW_IDS.map((id) => `row ${id}`), 'fix one-crash']);
  expect([search.status, first.isTerminated]).toEqual(['searching', false]);
  first.respond({ type: 'fix', fix: { kind: 'none', changesTried: 3 } });
  expect([search.status, first.isTerminated]).toEqual(['finished', true]);
});

test('a paused search asks for nothing, and goes on where it was', () => {
  const { search, first, workers } = started(2);
  search.pause();
  first.respond(PROGRESS);
  expect(first.requests).toEqual(['row rolling-restart']);
  search.run();
  expect(workers.map(({ requests }) => requests)).toEqual([
    ['row rolling-restart', 'continue'],
    ['row one-crash'],
  ]);
});

test('Cancel ends the workers and keeps finished rows, and Resume searches the others', () => {
  const { search, first, workers } = started(2);
  first.finishRow();
  search.cancel();
  first.finishRow();
  search.run();
  expect(search.status).toBe('cancelled');
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true]);
  expect(search.rows.filter(({ result }) => result !== null)).toHaveLength(1);
  search.resume();
  expect(workers.slice(2).flatMap(({ requests }) => requests)).toEqual([
    'row one-crash',
    'row two-crashes',
  ]);
});

test('a broken worker fails only its row, which can be tried again', () => {
  const { search, first, workers } = started(1);
  first.onerror?.(new Event('error') as ErrorEvent);
  for (let row = 1; row < ROW_IDS.length; row += 1) defined(workers[1]).finishRow();
  expect(search.status).toBe('failed');
  search.resume();
  expect(workers[2]?.requests).toEqual(['row rolling-restart']);
});
