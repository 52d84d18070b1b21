import { parentPort } from 'node:worker_threads';
import { runJob, type Job, type JobMessage } from './check-job';

function post(message: JobMessage): void {
  parentPort?.postMessage(message);
}

parentPort?.on('message', (job: Job) => {
  const result = runJob(job, (value) => {
    post({ done: false, value });
  });
  post({ done: true, value: result });
});
