// Runs before each unit test file.
import { afterAll, vi } from 'vitest';
import { CLI_TOOLS } from '#hosts/cli/tools';
import { choose, ENGLISH } from '#base/i18n/texts';
import { registerTools } from '#base/input/tool';

// Links and files are read as in the product, which has tools.
registerTools(CLI_TOOLS);

// Node does not paint, like a hidden tab. A test that needs paints calls `stubPaints`.
globalThis.requestAnimationFrame = () => 0;

// Test files share their modules and globals (`isolate: false`), so the next file must not inherit these.
// No test calls `vi.resetModules`: V8 would have to compile the models again, which takes some twenty seconds.
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  choose(ENGLISH);
});
