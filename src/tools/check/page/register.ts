import type { PageTool } from '#app/run/page-tool';
import { Chunk } from '#app/ui/chunk.svelte.ts';
import { formatContentRoute } from '#app/ui/routes/content-route';
import { tool } from '../tool';
import { visit } from './visit';

export const check: PageTool = {
  ...tool,
  pages: { check: new Chunk(() => import('./CheckPage.svelte')) },
  originOf: (route) =>
    formatContentRoute({ ...route, at: null }) === visit.comparison
      ? { page: 'check', id: null, at: null, query: visit.query }
      : null,
};
