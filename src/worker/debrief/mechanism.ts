/** The setting and the fault that directly produced an outcome, in one sentence. It needs no replay of a variation. */
import { isOfRecords, type RecordHarm } from '#core/harms';
import type { FrameIndex } from '#core/ids';
import { brokerOf, effectiveMinIsrOf } from '#core/view';
import { frameAt } from '#engine/frame-at-time';
import { without } from '#engine/story/key-events';
import { batchIn, ERRORS, framesOfRecord } from '#engine/story/record-frames';
import { whyWaiting } from '#engine/story/why-waiting';
import { mechanismOfLoss } from '#engine/story/words/records';
import { obstacleOf } from '#engine/story/words/telling';
import type { TrackHandle } from '#engine/track-handle';
import { quoted, roundedDuration } from '#i18n/words';
import t from '#texts/debrief-steps';
import type { Outcome } from './outcomes';
import { longestOf, stretchesOfWaits, type Stretch } from './waits';

/** The sentence on what directly produced an outcome; null if the model knows of no obstacle. */
export function mechanismOf(run: TrackHandle, outcome: Outcome): string | null {
  const track = run.inPartition(outcome.partition);
  const harm = outcome.harms.find(isOfRecords);
  if (harm?.kind === 'lost') return mechanismOfLoss(track, harm, frameAt(run, harm.toMs));
  const role = outcome.kind === 'stuck' ? 'consumer' : 'producer';
  const spans = harm === undefined ? outcome.harms : [harm];
  const longest = longestOf(
    stretchesOfWaits(run, spans, (frame) => whyWaiting(track, role, frame), []),
  );
  if (harm === undefined)
    return longest ? t()[`${role}Mechanism`](obstacleWithSetting(track, longest)) : null;
  const record = quoted(harm.values.slice(0, 1));
  const obstacle = longest ? obstacleWithSetting(track, longest) : errorOf(track, harm);
  if (obstacle === null) return null;
  if (harm.kind === 'failed') return t().failureMechanism(record, obstacle);
  const isIdempotent = Boolean(batchIn(framesOfRecord(track, harm))?.producer);
  return (isIdempotent ? t().forgottenMechanism : t().retryMechanism)(record, obstacle);
}

function errorOf(track: TrackHandle, harm: RecordHarm): string | null {
  const event = framesOfRecord(track, harm).find(({ event }) => ERRORS.includes(event.type))?.event;
  const error =
    event && ('error' in event ? event.error : 'brokerError' in event && event.brokerError);
  return error ? t().attemptFails(error) : null;
}

/** The obstacle that Why not found. Why not may name only a setting or only a fault, so the missing one is added where it is known. */
function obstacleWithSetting(track: TrackHandle, { whyNot, frame }: Stretch): string {
  const obstacle = obstacleOf(whyNot);
  const other = whyNot.holdUp === undefined ? furtherClause(track, frame) : null;
  return other === null || obstacle.includes(other) ? obstacle : t().both(obstacle, other);
}

function furtherClause(track: TrackHandle, frame: FrameIndex): string | null {
  const { view } = track.frame(frame).after;
  const { controller, partition } = view;
  const leader = brokerOf(view, partition.leader);
  if (leader === undefined || controller?.state !== 'running') return null;
  if (leader.state !== 'running')
    return t().awaitsSession(roundedDuration(controller.sessionTimeoutMs));
  if (partition.isr.length >= effectiveMinIsrOf(view)) return null;
  const obstacles = without(partition.replicas, partition.isr).flatMap((broker) => {
    const whyNot = track.whyNot(frame, { of: 'joinIsr', broker });
    return whyNot ? obstacleOf(whyNot) : [];
  });
  const [first = null, second] = new Set(obstacles);
  return first !== null && second !== undefined ? t().both(first, second) : first;
}
