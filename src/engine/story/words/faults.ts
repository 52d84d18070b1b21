/** Describes a fault or a repair with the model's own sentence, followed by its consequence under Kafka's rules. */
import type { SimulationEvent } from '#core/event';
import type { BrokerId } from '#core/ids';
import { brokerOf, type ClusterView } from '#core/view';
import { brokersNamed, capitalized, roundedDuration } from '#i18n/words';
import type { TrackHandle } from '../../track-handle';
import { isBlocked } from '../key-events';
import t from '#texts/step-words';
import type { KeyEvent } from '../step';
import { modelTelling, type Teller } from './telling';

export const tellFault: Teller = (track, keyEvent) => {
  const { headline, reasons } = modelTelling(track, keyEvent);
  const shown = track.partition;
  // Describe the consequence only for the partition in which the fault matters most.
  const [meaning] = keyEvent.views
    .flatMap((view, partition) => {
      const isShown = partition === (shown ?? partition);
      const found = isShown ? meaningIn(track.inPartition(partition), keyEvent, view) : null;
      const name = shown === null ? track.partitionNames[partition] : undefined;
      if (found === null || name === undefined) return found ?? [];
      return { ...found, sentence: t().inPartition(name, found.sentence) };
    })
    .sort((one, other) => one.rank - other.rank);
  return { headline, reasons: [...reasons, ...(meaning ? [meaning.sentence] : [])] };
};

/** The event fields in which a fault names the processes that it affects. */
const NAMING_FIELDS = ['node', 'peer', 'from', 'to', 'broker', 'brokers'];

function brokersIn(event: SimulationEvent, view: ClusterView): readonly BrokerId[] {
  const named = NAMING_FIELDS.flatMap((field): unknown => Reflect.get(event, field));
  return view.partition.replicas.filter((id) => named.includes(id));
}

/** Whether the controller resumes after a pause that was longer than a running broker's session. */
function hasLapsedSessions(event: SimulationEvent, view: ClusterView): boolean {
  const { controller, nowMs } = view;
  if (event.type !== 'NodeChanged' || event.node !== 'controller' || event.change !== 'resumed')
    return false;
  return (controller?.brokers ?? []).some(
    ({ brokerId, fenced, lastContactMs }) =>
      !fenced &&
      brokerOf(view, brokerId)?.state === 'running' &&
      !isBlocked(view, brokerId, 'controller') &&
      nowMs - (lastContactMs ?? nowMs) > (controller?.sessionTimeoutMs ?? Infinity),
  );
}

/** The sentence about a fault's or repair's consequence in one partition, or null. A lower `rank` matters more. */
function meaningIn(
  track: TrackHandle,
  { kind, event, frame }: KeyEvent,
  view: ClusterView,
): { readonly rank: number; readonly sentence: string } | null {
  const { controller, partition } = view;
  if (controller === null) return null;
  const named = brokersIn(event, view);
  const outsider = named.find((id) => !partition.isr.includes(id));
  if (kind === 'repair') {
    if (hasLapsedSessions(event, view)) return { rank: 0, sentence: t().sessionsLapsed };
    const canFetch = outsider !== undefined && partition.leader !== null;
    return canFetch ? { rank: 0, sentence: t().mustCatchUp(outsider) } : null;
  }
  const hasController = controller.state === 'running';
  if (!hasController && named.length === 0) return { rank: 0, sentence: t().controllerAway };
  const hindered = (of: 'keepSession' | 'keepUp'): readonly BrokerId[] =>
    partition.isr.filter(
      (broker) =>
        (named.includes(broker) || (of === 'keepUp' && named.join() === `${partition.leader}`)) &&
        track.whyNot(frame, { of, broker }) !== null,
    );
  if (hasController && 'change' in event && event.change === 'stopping')
    return { rank: 0, sentence: t().handsOver };
  const timeout = roundedDuration(controller.sessionTimeoutMs);
  const silent = hasController ? hindered('keepSession') : [];
  if (partition.leader !== null && silent.includes(partition.leader))
    return { rank: 0, sentence: t().staysLeader(partition.leader, timeout) };
  const hasLeader = brokerOf(view, partition.leader)?.state === 'running';
  if (!hasLeader && !hasController) return { rank: 0, sentence: t().controllerAway };
  const behind = hasLeader ? hindered('keepUp') : [];
  if (behind.length > 0)
    return { rank: 1, sentence: t().staysInIsr(capitalized(brokersNamed(behind)), behind.length) };
  if (silent[0] !== undefined) return { rank: 2, sentence: t().willBeFenced(silent[0], timeout) };
  if (outsider === undefined || partition.leader === null) return null;
  return { rank: 3, sentence: t().outsideIsr(outsider) };
}
