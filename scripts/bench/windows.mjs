/**
 * Opens a page in a window of its own. `context.newPage()` would open a tab, and Chromium slows the animation frames
 * of every tab that is not in front.
 */
export async function openWindow(context) {
  const cdp = await context.browser().newBrowserCDPSession();
  const [page] = await Promise.all([
    context.waitForEvent('page'),
    cdp.send('Target.createTarget', { url: 'about:blank', newWindow: true }),
  ]);
  await cdp.detach();
  return page;
}
