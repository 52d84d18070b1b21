import type { StepInfo } from '#worker/protocol/index';
import type { Session } from './session.svelte';

/** The steps that concern the open partition, or else the whole cluster. */
export function shownSteps({
  run,
  partition,
}: Pick<Session, 'run' | 'partition'>): readonly StepInfo[] {
  return (run?.beats ?? []).filter(
    ({ automatic }) => partition === null || (automatic?.partitions?.includes(partition) ?? true),
  );
}
