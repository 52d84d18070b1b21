/**
 * Runs in the page, with the built worker: stores the run of `file`. With `seeks`, the worker is then started again,
 * restores it, gives so many frames at random and takes more commands. Times are in ms.
 */
export async function talk({ worker: address, file, seeks, version }) {
  const open = () => {
    const worker = new Worker(address, { type: 'module' });
    const waiting = new Map();
    worker.onmessage = ({ data }) => waiting.get(data.id)?.(data.reply);
    let id = 0;
    const ask = (request) =>
      new Promise((resolve, reject) => {
        id += 1;
        waiting.set(id, (reply) => {
          if (reply.type === 'failed') reject(new Error(JSON.stringify(reply.failure)));
          else resolve(reply);
        });
        worker.postMessage({ version, id, request });
      });
    return { ask, close: () => worker.terminate() };
  };
  const timed = async (action) => {
    const start = performance.now();
    const value = await action();
    return { ms: performance.now() - start, value };
  };
  const first = open();
  await first.ask({ type: 'catalogue' });
  const imported = await timed(() => first.ask({ type: 'importRun', text: file }));
  first.close();
  if (seeks === 0) return imported.value.run;
  let second;
  const restored = await timed(() => {
    second = open();
    return second.ask({ type: 'openLast' });
  });
  const { run } = restored.value;
  if (run.runId !== imported.value.run.runId || run.storage.trouble !== null) {
    throw new Error(`the run was not restored: ${JSON.stringify(run.storage)}`);
  }
  const replyMs = [];
  const nearMs = [];
  for (let seek = 0; seek < seeks; seek += 1) {
    const from = Math.floor(Math.random() * run.frames);
    const frames = (range) => second.ask({ type: 'frames', ...range, columns: 40 });
    replyMs.push((await timed(() => frames({ from, to: from + 1 }))).ms);
    const near = Math.floor(Math.random() * run.frames);
    nearMs.push((await timed(() => frames({ from: near - 12, to: near + 12 }))).ms);
  }
  const performMs = [];
  let after = run.frames - 1;
  for (let step = 0; step < 40; step += 1) {
    const command = { type: 'produce', acks: '1', values: ['more'] };
    const { ms, value } = await timed(() => second.ask({ type: 'perform', command, after }));
    performMs.push(ms);
    after = value.frame;
  }
  second.close();
  const { runId, frames: count } = run;
  return {
    importMs: imported.ms,
    restoreMs: restored.ms,
    replyMs,
    nearMs,
    performMs,
    runId,
    frames: count,
  };
}
