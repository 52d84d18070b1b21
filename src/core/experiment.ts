import type { FrameIndex } from './ids';
import type { Scoreboard } from './scoreboard';
import { brokerOf, type ClusterView } from './view';

/** The sandbox's ready-made faults, in the order in which it offers them. */
export const EXPERIMENTS = [
  'worstMomentCrash',
  'isolatedLeader',
  'slowFollower',
  'lostDisk',
  'rollingRestart',
] as const;

export type Experiment = (typeof EXPERIMENTS)[number];

export interface StartedExperiment {
  readonly experiment: Experiment;
  readonly runId: string;
  /** The scoreboard at its start. */
  readonly before: Scoreboard;
  /** The last frame of its commands. */
  readonly lastFrame: FrameIndex;
}

type Obstacle = 'needsLeader' | 'needsFollower' | 'needsWrites' | 'needsFullIsr';

/** What keeps an experiment from starting in this cluster; null if nothing does. */
export function obstacleTo(experiment: Experiment, view: ClusterView<unknown>): Obstacle | null {
  const { leader, isr, replicas } = view.partition;
  const isRunning = (broker: typeof leader): boolean => brokerOf(view, broker)?.state === 'running';
  if (!view.capabilities.network || !isRunning(leader)) return 'needsLeader';
  if (experiment === 'slowFollower' && isr.length < 2) return 'needsFollower';
  if (experiment === 'rollingRestart') {
    return replicas.every((id) => isr.includes(id) && isRunning(id)) ? null : 'needsFullIsr';
  }
  const writes = view.clients?.producers.some(({ intervalMs }) => intervalMs > 0) ?? false;
  return experiment === 'worstMomentCrash' && !writes ? 'needsWrites' : null;
}
