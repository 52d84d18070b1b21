import type { StepInfo } from '#worker/protocol/index';
import type { Session } from './session.svelte';

/** The steps that concern the open partition, under their names there, or else the whole cluster. */
export function shownSteps({
  run,
  partition,
}: Pick<Session, 'run' | 'partition'>): readonly StepInfo[] {
  const steps = run?.steps ?? [];
  if (partition === null) return steps;
  return steps.flatMap((step) => {
    const names = step.automatic?.nameByPartition;
    if (!names) return step;
    const name = names[partition];
    return name === undefined ? [] : { ...step, name };
  });
}
