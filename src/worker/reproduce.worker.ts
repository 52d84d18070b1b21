/// <reference lib="webworker" />
import type { Goal } from '../evidence/reproduce/goal';
import { reproduce } from '../evidence/reproduce/reproduce';
import type { SearchMessage } from '../evidence/reproduce/reproduction';

declare const self: DedicatedWorkerGlobalScope;

function send(message: SearchMessage): void {
  self.postMessage(message);
}

// One search for each worker. The page cancels it by terminating the worker.
self.onmessage = ({ data }: MessageEvent<Goal>) => {
  let reported = 0;
  const reproduction = reproduce(data, (share) => {
    if (share - reported < 0.01) return;
    reported = share;
    send({ type: 'progress', share });
  });
  send({ type: 'done', reproduction });
};
