import type { BrokerId, FrameIndex } from '#core/ids';
import type { Selection } from '#core/model';
import { type ClusterView, type BrokerView, brokerOf, effectiveMinIsrOf } from '#core/view';
import { OUTAGE_AFTER_MS } from '#core/scoreboard';
import { situationsOf } from '#engine/partitions/totals';
import { showsWholeCluster } from '#engine/playback/resting-flights';
import type { TrackHandle } from '#engine/track-handle';
import { braces, paragraph, brokersNamed, capitalized } from '#i18n/words';
import { targets } from '#models/common/messages/targets';
import { namedPartitions } from '#models/common/partition-sentences';
import { clusterState as t } from '../messages/cluster-state';

/** What lasts in a picture. The sentences count nothing, so they stay the same while the clock runs. */
export interface ClusterState {
  readonly text: string;
  /** What to ask Why about, and in which partition. */
  readonly selection: Selection;
  readonly track: TrackHandle;
}

interface Condition {
  /** 0 is the worst. */
  readonly rank: number;
  readonly sentence: string;
  readonly selection: Selection;
  /** The brokers that the sentence calls down or paused. */
  readonly absent?: readonly BrokerId[];
}

const IN_SYNC = 6;

/** The worst that is true of any shown partition, and then the faults that last. */
export function clusterStateAt(track: TrackHandle, index: FrameIndex): ClusterState {
  const frame = track.frame(index);
  const names = showsWholeCluster(track) ? track.partitionNames : [];
  const views =
    names.length === 0
      ? [frame.after.view]
      : situationsOf(track, frame, 'after').map(({ view }) => view);
  const conditions = views.map((view, place) => ({ ...conditionOf(view), view, place }));
  const worst = conditions.reduce((best, each) => (each.rank < best.rank ? each : best));
  const { rank, sentence, selection, view, place, absent = [] } = worst;
  const stalled = names.filter((_, at) => views[at] !== undefined && hasOutage(views[at]));
  const noWrites = stalled.length > 0 ? t().noWritesIn(namedPartitions(stalled)) : t().noWrites;
  const rest = [...(views.some(hasOutage) ? [noWrites] : []), ...lastingFaults(view, absent)];
  const name = names[place];
  if (name === undefined) return { text: paragraph([sentence, ...rest]), selection, track };
  const others = names.filter((_, other) => other !== place && conditions[other]?.rank === rank);
  const headline =
    rank === IN_SYNC
      ? [t().allInSync(names.length)]
      : [
          targets().about(name, sentence),
          ...(others.length === 0 ? [] : [t().alsoIn(namedPartitions(others))]),
        ];
  return { text: paragraph([...headline, ...rest]), selection, track: track.inPartition(place) };
}

function conditionOf(view: ClusterView): Condition {
  const { isr, replicas } = view.partition;
  const leader = brokerOf(view, view.partition.leader);
  const controller: Selection = { kind: 'controller' };
  if (leader === undefined) return { rank: 0, sentence: t().noLeader, selection: controller };
  const { brokerId } = leader;
  if (leader.state !== 'running')
    return {
      rank: 1,
      sentence: t().absentLeader(brokerId, absenceOf(leader)),
      selection: controller,
      absent: [brokerId],
    };
  const inIsr = ([broker]: readonly BrokerId[]): Selection => ({
    kind: 'isr',
    broker: broker ?? null,
  });
  const least = effectiveMinIsrOf(view);
  if (isr.length < least)
    return {
      rank: 2,
      sentence: t().belowMinIsr(braces(isr), view.settings.minInsyncReplicas),
      selection: inIsr([]),
    };
  const away = view.brokers.filter(
    (each) => isr.includes(each.brokerId) && each.state !== 'running',
  );
  if (away[0] !== undefined) {
    const how = absenceOf(away[0]);
    const absent = away.filter((each) => absenceOf(each) === how).map((each) => each.brokerId);
    const sentence = about(absent, (who, count) => t().absentInIsr(who, count, how));
    return { rank: 3, sentence, selection: inIsr(absent), absent };
  }
  const behind = view.brokers
    .filter((each) => isr.includes(each.brokerId) && isBehind(each, leader, view))
    .map((each) => each.brokerId);
  if (behind.length > 0)
    return { rank: 4, sentence: about(behind, t().behindInIsr), selection: inIsr(behind) };
  const out = replicas.filter((id) => !isr.includes(id));
  const selection = inIsr(out);
  return out.length > 0
    ? { rank: 5, sentence: t().outOfIsr(brokerId, brokersNamed(out), out.length), selection }
    : { rank: IN_SYNC, sentence: t().inSync(brokerId), selection };
}

function absenceOf({ state }: BrokerView): string {
  return state === 'paused' ? t().isPaused : t().isDown;
}

/** Where followers fetch by themselves, one is always a record behind for a moment, which is no lag. */
function isBehind(
  { log, lastCaughtUpMs }: BrokerView,
  leader: BrokerView,
  { nowMs }: ClusterView,
): boolean {
  return (
    log.endOffset < leader.log.endOffset &&
    (lastCaughtUpMs === null || nowMs - lastCaughtUpMs > OUTAGE_AFTER_MS)
  );
}

function hasOutage({ clients }: ClusterView): boolean {
  return (clients?.scoreboard.outageSinceMs ?? null) !== null;
}

function lastingFaults(
  { brokers, controller, links }: ClusterView,
  said: readonly BrokerId[],
): readonly string[] {
  const those = (...states: BrokerView['state'][]): readonly BrokerId[] =>
    brokers
      .filter(({ brokerId, state }) => states.includes(state) && !said.includes(brokerId))
      .map(({ brokerId }) => brokerId);
  const [down, paused] = [those('crashed', 'stopped'), those('paused')];
  const withBadDisk = brokers
    .filter(({ logDirs = [] }) =>
      logDirs.some(({ fault, delayMs }) => fault !== null || delayMs > 0),
    )
    .map(({ brokerId }) => brokerId);
  return [
    ...(down.length > 0 ? [about(down, t().down)] : []),
    ...(paused.length > 0 ? [about(paused, t().paused)] : []),
    ...(withBadDisk.length > 0 ? [about(withBadDisk, t().diskFault)] : []),
    ...(controller !== null && controller.state !== 'running' ? [t().controllerAbsent] : []),
    ...(links.length > 0 ? [t().networkFault] : []),
  ];
}

function about(
  brokers: readonly BrokerId[],
  sentence: (who: string, count: number) => string,
): string {
  return sentence(capitalized(brokersNamed(brokers)), brokers.length);
}
