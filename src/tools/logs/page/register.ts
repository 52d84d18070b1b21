import type { PageTool } from '../../../app/run/page-tool';
import { Chunk } from '../../../app/ui/chunk.svelte';
import { tool } from '../tool';
import ReproductionNotice from './reproduce/ReproductionNotice.svelte';

export const logs: PageTool = {
  ...tool,
  pages: { logs: new Chunk(() => import('./LogsPage.svelte')) },
  StageNotice: ReproductionNotice,
  search: new Chunk(async () => (await import('./message-search')).messageSearch),
  loadOpener: async () => (await import('./opener')).opener,
};
