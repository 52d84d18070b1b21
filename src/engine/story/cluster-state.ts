/** Describes the state of the cluster at a frame, such as what blocks its writes. That is the caption between two steps. */
import { openWaits } from '#core/harms';
import type { BrokerId, FrameIndex } from '#core/ids';
import type { Situation } from '#core/invariant';
import type { Selection } from '#core/model';
import { type ClusterView, type BrokerView, brokerOf, effectiveMinIsrOf } from '#core/view';
import {
  braces,
  brokersNamed,
  capitalized,
  ended,
  namedPartitions,
  nodeNamed,
  paragraph,
  wordCount,
} from '#i18n/words';
import { situationsOf } from '../partitions/totals';
import { showsWholeCluster } from '../playback/resting-flights';
import type { TrackHandle } from '../track-handle';
import { deposedLeadersIn, LASTING_MS } from './key-events';
import t from '#texts/cluster-state';
import stepWords from '#texts/step-words';
import { whyWaiting } from './why-waiting';
import { obstacleOf } from './words/telling';

/** A description of the cluster's lasting state. It has no running counts or times, so it stays the same while the clock runs. */
export interface ClusterState {
  readonly text: string;
  /** The thing that Why explains for this caption. `track` shows its partition. */
  readonly selection: Selection;
  readonly track: TrackHandle;
}

interface Condition {
  /** How serious the condition is, from `RANK`; 0 is the worst. */
  readonly rank: number;
  readonly sentence: string;
  readonly reason?: string;
  readonly selection: Selection;
  /** The brokers that the sentence calls down or paused. */
  readonly absent?: readonly BrokerId[];
}

const RANK = {
  noLeader: 0,
  twoLeaders: 1,
  absentLeader: 2,
  belowMinIsr: 3,
  absentInIsr: 4,
  behindInIsr: 5,
  outOfIsr: 6,
  inSync: 7,
};
const HEADLINE_WORDS_MAX = 16;

/** Describes the worst condition of any shown partition, why its writes wait, and the faults that are still in effect. */
export function clusterStateAt(track: TrackHandle, index: FrameIndex): ClusterState {
  const frame = track.frame(index);
  const names = showsWholeCluster(track) ? track.partitionNames : [];
  const situations = names.length === 0 ? [frame.after] : situationsOf(track, frame, 'after');
  const conditions = situations.map((situation, place) => {
    const isWaiting = hasWait(situation, 'paused');
    const condition = conditionIn(situation.view);
    // Waiting writes matter more than any condition of a partition that still takes them.
    const rank = condition.rank - (isWaiting ? RANK.inSync + 1 : 0);
    return { condition, rank, isWaiting, situation, place };
  });
  const worst = conditions.reduce((best, each) => (each.rank < best.rank ? each : best));
  const { condition, rank, isWaiting, situation, place } = worst;
  const { selection, absent = [] } = condition;
  const name = names[place];
  const own = name === undefined ? track : track.inPartition(place);
  const [headline = '', ...reasons] = sentencesOf(own, index, condition, isWaiting);
  const others = names.filter((_, other) => other !== place && conditions[other]?.rank === rank);
  const opening =
    name === undefined
      ? [headline, ...reasons]
      : rank === RANK.inSync
        ? [t().allInSync(names.length)]
        : [
            stepWords().inPartition(name, headline),
            ...reasons,
            ...(others.length === 0 ? [] : [t().alsoIn(namedPartitions(others))]),
          ];
  const said = paragraph(opening);
  const whyStuck =
    !isWaiting && hasWait(situation, 'stuck') ? whyWaiting(own, 'consumer', index) : null;
  // List the faults only if nothing waits, because the reason for a wait already names the fault that matters.
  const faults = whyStuck
    ? [t().consumerWaitsBecause(obstacleOf(whyStuck))]
    : isWaiting
      ? []
      : lastingFaults(situation.view, absent);
  // While a fault lasts, put it before the statement that all replicas are in sync.
  const text = paragraph(rank === RANK.inSync ? [...faults, said] : [said, ...faults]);
  return { text, selection, track: own };
}

function sentencesOf(
  track: TrackHandle,
  frame: FrameIndex,
  { rank, sentence, reason }: Condition,
  isWaiting: boolean,
): readonly string[] {
  const condition = reason === undefined ? [sentence] : [sentence, reason];
  if (rank === RANK.noLeader) {
    const whyNot = track.whyNot(frame, { of: 'lead', broker: null });
    return whyNot === null ? condition : [sentence, ended(capitalized(obstacleOf(whyNot)))];
  }
  const whyNot = isWaiting ? whyWaiting(track, 'producer', frame) : null;
  if (whyNot === null) return isWaiting ? [...condition, t().writesWait] : condition;
  const obstacle = obstacleOf(whyNot);
  const because = t().writesWaitBecause(obstacle);
  if (rank === RANK.twoLeaders) return [sentence, because];
  return wordCount(because) <= HEADLINE_WORDS_MAX
    ? [because]
    : [t().writesWait, ended(capitalized(obstacle))];
}

/** The worst condition of the partition that a view shows. */
export function conditionIn(view: ClusterView): Condition {
  const { isr, replicas } = view.partition;
  const leader = brokerOf(view, view.partition.leader);
  const controller: Selection = { kind: 'controller' };
  if (leader === undefined)
    return { rank: RANK.noLeader, sentence: t().noLeader, selection: controller };
  const { brokerId } = leader;
  const deposed = deposedLeadersIn(view);
  if (deposed.length > 0) {
    const sentence = t().twoLeaders(capitalized(brokersNamed([...deposed, brokerId].sort())));
    const reason = t().registeredLeader(brokerId);
    return { rank: RANK.twoLeaders, sentence, reason, selection: controller };
  }
  if (leader.state !== 'running')
    return {
      rank: RANK.absentLeader,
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
      rank: RANK.belowMinIsr,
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
    return { rank: RANK.absentInIsr, sentence, selection: inIsr(absent), absent };
  }
  const behind = view.brokers
    .filter((each) => isr.includes(each.brokerId) && isBehind(each, leader, view))
    .map((each) => each.brokerId);
  if (behind.length > 0)
    return {
      rank: RANK.behindInIsr,
      sentence: about(behind, t().behindInIsr),
      selection: inIsr(behind),
    };
  const out = replicas.filter((id) => !isr.includes(id));
  const selection = inIsr(out);
  return out.length > 0
    ? {
        rank: RANK.outOfIsr,
        sentence: t().outOfIsr(brokerId, brokersNamed(out), out.length),
        selection,
      }
    : { rank: RANK.inSync, sentence: t().inSync(brokerId), selection };
}

function absenceOf({ state }: Pick<BrokerView, 'state'>): string {
  return state === 'paused' ? t().isPaused : t().isDown;
}

/**
 * Whether a follower lags behind the leader. Followers that fetch by themselves are often a record behind for a moment, which does
 * not count.
 */
function isBehind(
  { log, lastCaughtUpMs }: BrokerView,
  leader: BrokerView,
  { nowMs }: ClusterView,
): boolean {
  return (
    log.endOffset < leader.log.endOffset &&
    (lastCaughtUpMs === null || nowMs - lastCaughtUpMs > LASTING_MS)
  );
}

function hasWait({ view, history }: Situation, wanted: 'paused' | 'stuck'): boolean {
  return openWaits(history.harms, view).some(({ kind }) => kind === wanted);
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
    ...(controller !== null && controller.state !== 'running'
      ? [t().controllerAbsent(absenceOf(controller))]
      : []),
    ...networkFaults(links),
  ];
}

/** The sentence about network faults. It names the one faulty link, or the one process that all faulty links have in common. */
function networkFaults(links: ClusterView['links']): readonly string[] {
  const [first] = links;
  if (first === undefined) return [];
  const shared = [first.from, first.to].filter((end) =>
    links.every(({ from, to }) => from === end || to === end),
  );
  const [one, other] = shared.map((end) => (end === 'client' ? t().clients : nodeNamed(end)));
  const isSlow = links.every(({ state }) => state === 'open');
  if (one === undefined) return [t().networkFaults];
  if (other !== undefined) return [(isSlow ? t().slowLink : t().faultyLink)(one, other)];
  return [(isSlow ? t().slowLinks : t().faultyLinks)(one)];
}

function about(
  brokers: readonly BrokerId[],
  sentence: (who: string, count: number) => string,
): string {
  return sentence(capitalized(brokersNamed(brokers)), brokers.length);
}
