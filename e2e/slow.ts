/**
 * `SLOW=150 npx playwright test` delays every chunk by that many ms, which exposes a test that acts before the page is
 * ready. The default is 0.
 */
export const SLOW_MS = Number(process.env['SLOW'] ?? 0);
if (!(SLOW_MS >= 0)) throw new Error(`SLOW: “${process.env['SLOW'] ?? ''}” is no number of ms`);
