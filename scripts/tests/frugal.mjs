/** With fewer processes and threads, Chromium takes less CPU time for a short test. They distort any measurement. */
export const FRUGAL_CHROMIUM = [
  '--disable-gpu',
  '--disable-quic',
  '--in-process-gpu',
  '--num-raster-threads=1',
  // The first feature is Playwright's own choice.
  '--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2',
];
