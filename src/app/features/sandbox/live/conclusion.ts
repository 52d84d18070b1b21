import type { StartedExperiment } from '../../../../core/experiment';
import type { FrameIndex } from '../../../../core/ids';
import type { ProduceRequests } from '../../../../core/produce-requests';
import { scoreboardOf } from '../../../../core/scoreboard-of';
import { brokerOf, type ClusterView } from '../../../../core/view';
import { paragraph, roundedDuration } from '../../../../i18n/words';
import { liveSandbox as t } from '../messages/live-sandbox';

/** What an experiment cost the application. Null until its commands are over and writes succeed again. */
export function conclusionOf(
  { experiment, before, lastFrame }: StartedExperiment,
  {
    index,
    view,
    produceRequests,
  }: {
    readonly index: FrameIndex;
    readonly view: ClusterView<unknown>;
    readonly produceRequests: Pick<ProduceRequests, 'recordCounts'>;
  },
): string | null {
  const after = scoreboardOf(view, produceRequests);
  const leader = brokerOf(view, view.partition.leader);
  // A record is known to be lost only once the new leader has taken over.
  const hasLeader = leader?.state === 'running' && leader.internals?.role === 'leader';
  if (index < lastFrame || !hasLeader || after?.outageSinceMs !== null) return null;
  const [lost = 0, failed = 0, duplicated = 0, pausedMs = 0] = (
    ['lost', 'failed', 'duplicated', 'withoutWritesMs'] as const
  ).map((count) => after[count] - before[count]);
  return paragraph([
    t().experimentOver(t()[experiment]),
    lost > 0 ? t().recordsLost(lost) : t().nothingLost,
    ...(failed > 0 ? [t().recordsFailed(failed)] : []),
    ...(duplicated > 0 ? [t().recordsDuplicated(duplicated)] : []),
    pausedMs > 0 ? t().writesPaused(roundedDuration(pausedMs)) : t().writesContinued,
  ]);
}
