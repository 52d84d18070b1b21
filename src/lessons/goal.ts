import { brokerOf, type ClusterView } from '../core/view';
import { factsOf } from './facts';
import type { LessonFrame } from './probe';
import type { Milestone } from './scenario';

/** A function to call with each frame in order. It returns true once all of the goal's milestones have been reached. */
export function trackGoal(goal: readonly Milestone[]): (frame: LessonFrame) => boolean {
  let reached = 0;
  return (frame) => {
    const next = goal[reached];
    if (next !== undefined && isReached(next, frame)) reached += 1;
    return reached === goal.length;
  };
}

function isReached(milestone: Milestone, frame: LessonFrame): boolean {
  const { event, after } = frame;
  if (milestone.of === 'event') {
    return Object.entries(milestone.event).every(
      ([field, value]) => Reflect.get(event, field) === value,
    );
  }
  if (event.type !== 'ClockAdvanced') return false;
  const { view } = after;
  switch (milestone.of) {
    case 'state':
      return factsOf(milestone.expect, [frame], () => undefined).every(
        ({ expected, got }) => JSON.stringify(expected) === JSON.stringify(got ?? null),
      );
    case 'lag':
      return (
        endOffsetOf(view, view.partition.leader) - endOffsetOf(view, milestone.broker) >=
        milestone.records
      );
    case 'outOfSync': {
      const state = brokerOf(view, milestone.broker)?.state;
      const isUp = state === 'running' || state === 'paused';
      return isUp && !view.partition.isr.includes(milestone.broker);
    }
    default:
      return milestone satisfies never;
  }
}

function endOffsetOf(view: ClusterView, broker: number | null): number {
  return brokerOf(view, broker)?.log.endOffset ?? 0;
}
