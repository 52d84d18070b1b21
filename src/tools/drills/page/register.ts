import type { PageTool } from '../../../app/run/page-tool';
import { Chunk } from '../../../app/ui/chunk.svelte';
import { tool } from '../tool';
import AssignedChallenge from './homework/AssignedChallenge.svelte';

const homework = new Chunk(() => import('./homework/HomeworkPage.svelte'));

export const drills: PageTool = {
  ...tool,
  pages: {
    drills: new Chunk(() => import('./DrillsPage.svelte')),
    homework,
    submission: homework,
    grade: homework,
  },
  Banner: AssignedChallenge,
  loadTalkEnding: async () => (await import('../content/drill-slide')).drillSlides,
  loadEmbed: ({ page, id }) =>
    page === 'drills' && id !== null ? import('./EmbeddedDrill.svelte') : null,
};
