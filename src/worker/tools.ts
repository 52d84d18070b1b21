import { drills } from '#tools/drills/worker/register';
import type { WorkerTool } from './handler';

/** The tools that add requests to the simulator's worker. The other tools have workers of their own. */
export const WORKER_TOOLS: readonly WorkerTool[] = [drills];
