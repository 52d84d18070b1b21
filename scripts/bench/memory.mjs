/** Returns the JavaScript heap that the page's worker uses after a garbage collection, in bytes. */
export async function workerHeapBytes(page) {
  const cdp = await page.context().newCDPSession(page);
  // Playwright has no CDP session for a worker, so messages go through the session of its page.
  const attached = new Promise((resolve) => cdp.once('Target.attachedToTarget', resolve));
  await cdp.send('Target.setAutoAttach', {
    autoAttach: true,
    waitForDebuggerOnStart: false,
    flatten: false,
    filter: [{ type: 'worker' }],
  });
  const { sessionId } = await attached;
  let lastId = 0;
  const call = (method) =>
    new Promise((resolve, reject) => {
      const id = (lastId += 1);
      cdp.on('Target.receivedMessageFromTarget', ({ message }) => {
        const response = JSON.parse(message);
        if (response.id !== id) return;
        if (response.error) reject(new Error(`${method}: ${response.error.message}`));
        else resolve(response.result);
      });
      const message = JSON.stringify({ id, method });
      cdp.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
    });
  await call('HeapProfiler.collectGarbage');
  const { usedSize } = await call('Runtime.getHeapUsage');
  await cdp.detach();
  return usedSize;
}
