/** Finds the steps of a run's story that changed a partition: elections, ISR changes, and failures that no command caused. */
import type { Ms } from '#core/ids';
import { frameAt, type Span } from '#engine/frame-at-time';
import { without } from '#engine/story/key-events';
import { stepsIn, type KeyEvent, type StepKind } from '#engine/story/step';
import { textOfKeyEvent } from '#engine/story/step-text';
import type { TrackHandle } from '#engine/track-handle';
import { paragraph } from '#i18n/words';
import type { Step } from './step';

/** The most changes to list. A flapping ISR repeats the same changes, so later ones add nothing. */
const CHANGES_MAX = 24;

const ROLES: Partial<Record<StepKind, Step['role']>> = {
  election: 'election',
  leaderless: 'election',
  shrink: 'change',
  expand: 'repair',
  fault: 'change',
};

/** The changes to `track`'s partition within a span. A change before `heldAtMs` is listed only if it still held at that time. */
export function changesIn(track: TrackHandle, span: Span, heldAtMs: Ms): readonly Step[] {
  const held = frameAt(track, heldAtMs);
  const own = track.partition ?? 0;
  const changes = stepsIn(
    track.story,
    frameAt(track, span.fromMs - 1),
    frameAt(track, span.toMs),
  ).flatMap((step) => {
    const keyEvent = step.keyEvents.find(
      ({ kind, partition }) => kind in ROLES && (partition ?? own) === own,
    );
    // The caller describes the faults that were commanded.
    return keyEvent === undefined || (keyEvent.kind === 'fault' && step.isCommanded)
      ? []
      : keyEvent;
  });
  const earlier = changes.filter(({ frame }) => frame <= held);
  const later = changes.filter(({ frame }) => frame > held).slice(0, CHANGES_MAX);
  return [...earlier.filter((one, at) => stillHolds(one, earlier.slice(at + 1))), ...later].map(
    (keyEvent): Step => {
      const { kind, frame } = keyEvent;
      const { headline, explanation } = textOfKeyEvent(track, keyEvent);
      const [reason = headline] = explanation;
      return {
        frame,
        role: ROLES[kind] ?? 'change',
        text: kind === 'expand' ? headline : paragraph([headline, reason]),
        reason,
        key: `${kind} ${leaversOf(keyEvent).join()}`,
      };
    },
  );
}

function leaversOf({ before, after }: KeyEvent) {
  return without(before.view.partition.isr, after.view.partition.isr);
}

function stillHolds(change: KeyEvent, later: readonly KeyEvent[]): boolean {
  if (ROLES[change.kind] === 'election')
    return !later.some(({ kind }) => ROLES[kind] === 'election');
  if (change.kind !== 'shrink') return change.kind === 'fault';
  return leaversOf(change).some((broker) =>
    later.every(({ after }) => !after.view.partition.isr.includes(broker)),
  );
}
