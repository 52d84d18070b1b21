/** How a partition changed in a span: who came to lead it, who left its ISR and why, and what else failed by itself. */
import type { SimulationEvent } from '#core/event';
import type { BrokerId, FrameIndex, Ms } from '#core/ids';
import { brokerOf, isUp } from '#core/view';
import type { Frame } from '#engine/frame';
import type { TrackHandle } from '#engine/track-handle';
import { brokersNamed, capitalized, ended, paragraph } from '#i18n/words';
import { explainerOf } from '#models/explainers';
import { debriefSteps as t } from '../messages/debrief-steps';
import { frameAt, framesIn, headlineOf, type Span, type Step } from './step';
import { longestOf, obstacleOf, stretchesOf } from './waits';

/** A flapping ISR changes again and again in the same way, so later changes add nothing. */
const CHANGES_MAX = 24;

/** Of what happened before `heldAtMs`, only what still held then is told. `track` shows one partition. */
export function changesIn(track: TrackHandle, span: Span, heldAtMs: Ms): readonly Step[] {
  const { leaders, isrMasks, kinds } = track.rows;
  const held = frameAt(track, heldAtMs);
  const frames = framesIn(track, span);
  const hasNewLeader = (at: FrameIndex): boolean => leaders[at] !== leaders[at - 1];
  const lastElection = frames.findLast((at) => at <= held && hasNewLeader(at)) ?? 0;
  const changes = frames.filter((at) => hasNewLeader(at) || isrMasks[at] !== isrMasks[at - 1]);
  const lastChangeOf = (broker: BrokerId): FrameIndex | undefined => {
    const bit = 1 << track.rows.brokers.indexOf(broker);
    return changes.findLast(
      (at) => at <= held && (((isrMasks[at] ?? 0) ^ (isrMasks[at - 1] ?? 0)) & bit) !== 0,
    );
  };
  const earlier = changes.filter(
    (at) =>
      at <= held &&
      (at === lastElection || track.rows.brokers.some((id) => lastChangeOf(id) === at)),
  );
  const later = changes.filter((at) => at > held).slice(0, CHANGES_MAX);
  const failures = frames
    .filter((at) => kinds[at] === 'LogDirWentOffline' || kinds[at] === 'NodeChanged')
    .map((at) => track.frame(at))
    .filter(({ event }) => isNoticedFailure(event));
  return [
    ...failures.map((frame): Step => ({
      frame: frame.index,
      role: 'change',
      text: headlineOf(track, frame),
    })),
    ...[...earlier, ...later].flatMap((at) => {
      const frame = track.frame(at);
      const isTold = (broker: BrokerId): boolean => at > held || lastChangeOf(broker) === at;
      const election = at >= lastElection ? electionIn(frame) : [];
      return [
        ...departuresIn(track, frame, isTold),
        ...election,
        ...(at > held ? returnsIn(frame) : []),
      ];
    }),
  ].sort((one, other) => one.frame - other.frame);
}

/** A failed disk does nothing until its broker meets the error, and halts or gives the directory up. */
function isNoticedFailure(event: SimulationEvent): boolean {
  return event.type === 'NodeChanged' ? event.isHalt === true : 'halts' in event && !event.halts;
}

function electionIn({ index: frame, event, before, after }: Frame): readonly Step[] {
  const { leader } = after.view.partition;
  if (leader === before.view.partition.leader) return [];
  if (leader === null) return [{ frame, role: 'election', text: t().losesLeader }];
  if (!isUp(brokerOf(after.view, leader)?.state))
    return [{ frame, role: 'election', text: t().electedWhileDown(leader) }];
  const how = event.type === 'PartitionChanged' ? event.election : null;
  const elected = {
    unclean: t().electedUnclean,
    lastKnown: t().electedLastKnown,
    preferred: t().electedPreferred,
  };
  const isIncomplete =
    (brokerOf(after.view, leader)?.log.endOffset ?? 0) < before.history.committed.end;
  if (isIncomplete && (how === 'isr' || how === 'elr'))
    return [{ frame, role: 'election', text: t().electedIncomplete(leader) }];
  const old = before.view.partition.leader;
  const isFenced = old !== null && event.type === 'PartitionChanged' && event.cause === 'fenced';
  const plain = isFenced ? t().replacesFenced(leader, old) : t().elected(leader);
  const text =
    how === 'unclean' || how === 'lastKnown' || how === 'preferred' ? elected[how](leader) : plain;
  return [{ frame, role: 'election', text }];
}

function returnsIn({ index: frame, before, after }: Frame): readonly Step[] {
  const [old, now] = [before.view.partition, after.view.partition];
  const joined = now.isr.filter((id) => !old.isr.includes(id) && id !== now.leader);
  if (joined.length === 0) return [];
  return [
    { frame, role: 'repair', text: capitalized(t().joins(brokersNamed(joined), joined.length)) },
  ];
}

/** An election implies that the old leader has left. Where no timer has run out, the model's caption is the reason. */
function departuresIn(
  track: TrackHandle,
  frame: Frame,
  isTold: (broker: BrokerId) => boolean,
): readonly Step[] {
  const [old, now] = [frame.before.view.partition, frame.after.view.partition];
  const leavers = old.isr.filter((id) => !now.isr.includes(id) && id !== old.leader && isTold(id));
  const { event, index } = frame;
  const cause = event.type === 'PartitionChanged' ? event.cause : null;
  if (cause === 'fenced' || cause === 'alterPartition')
    return leavers.map((id) => ({
      frame: index,
      role: 'change',
      leavers: [id],
      text: whyItLeft(track, frame, id, cause),
    }));
  if (leavers.length === 0) return [];
  const leaving = capitalized(t().leaves(brokersNamed(leavers), leavers.length));
  return [
    { frame: index, role: 'change', leavers, text: paragraph([headlineOf(track, frame), leaving]) },
  ];
}

/** What was in the broker's way for most of the time that counted against it, which may be over by now. */
function whyItLeft(
  track: TrackHandle,
  frame: Frame,
  broker: BrokerId,
  cause: 'fenced' | 'alterPartition',
): string {
  const { nowMs, settings, controller } = frame.before.view;
  const [of, limitMs] =
    cause === 'fenced'
      ? (['keepSession', controller?.sessionTimeoutMs ?? 0] as const)
      : (['keepUp', settings.replicaLagTimeMaxMs] as const);
  const explainer = explainerOf(track);
  const toMs = Math.max(nowMs, frame.after.view.nowMs - 1);
  const ask = (at: FrameIndex) => explainer.whyNot(Math.min(at, frame.index - 1), { of, broker });
  const main = longestOf(stretchesOf(track, { fromMs: toMs - limitMs, toMs }, ask))?.whyNot;
  const rule = (cause === 'fenced' ? t().sessionExpires : t().lagsTooLong)(broker);
  if (main === undefined) return rule;
  const now = ask(frame.index);
  return now !== null && obstacleOf(now) === obstacleOf(main)
    ? capitalized(ended(main.reason))
    : paragraph([rule, t().earlierObstacle(obstacleOf(main))]);
}
