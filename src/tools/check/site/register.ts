import type { SiteTool } from '#site/site-tool';
import { tool } from '../tool';

export const check: SiteTool = { ...tool, endsCourse: true };
