import { check } from '#tools/check/page/register';
import { drills } from '#tools/drills/page/register';
import { logs } from '#tools/logs/page/register';
import type { PageTool } from './run/page-tool';

/** The tools of the page, in the order of its menus. */
export const PAGE_TOOLS: readonly PageTool[] = [check, logs, drills];
