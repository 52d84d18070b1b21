import type { FramedTransition, MessageTransition } from '#core/message-transition';
import type { ClusterView, MessageView } from '#core/view';
import { runSlice } from './slice';
import { framesOfBlock, slicesOfBlock, type Track } from './track';
import type { TimelineModel } from './timeline-model';

/** What happened to the messages of a block, in order; and what was on its way before it. */
export interface Traffic {
  readonly before: ClusterView['messages'];
  readonly travels: readonly FramedTransition[];
  /** For each message that ended, by id: whether a frame came of its arrival or its loss. */
  readonly effects: ReadonlyMap<number, boolean>;
}

/** The traffic of block `block`: its commands are made once more. */
export function trafficOfBlock<State>(
  track: Track<State>,
  model: TimelineModel<State>,
  block: number,
): Traffic {
  const base = track.checkpoints[block] ?? track.head;
  let start = framesOfBlock(track, block).from;
  const travels: FramedTransition[] = [];
  const effects = new Map<number, boolean>();
  let { state } = base;
  for (const slice of slicesOfBlock(track, block)) {
    const transitions: [MessageTransition, number][] = [];
    const { frames, state: next } = runSlice(model, state, slice, (travel, made) => {
      transitions.push([travel, made]);
    });
    const later = new Map<number, MessageView>();
    if (track.partitions.length > 0) {
      for (const [{ message }] of transitions) later.set(message.id, message);
      for (const message of model.view(next).messages) later.set(message.id, message);
    }
    let madeAtArrival = 0;
    for (const [travel, made] of transitions) {
      const { change, nowMs } = travel;
      const message = withAllParts(travel.message, later.get(travel.message.id));
      // What is written after the last event of a command is seen with it.
      const frame = start + (slice.to === null ? Math.min(made, frames.length - 1) : made);
      travels.push({ message, change, nowMs, frame });
      if (change === 'arrived') madeAtArrival = made;
      else if (change === 'handled') effects.set(message.id, made > madeAtArrival);
      else if (change === 'lost') {
        const isAtFrame = track.rows.nowMs[frame] === nowMs;
        effects.set(message.id, isAtFrame && track.rows.kinds[frame] !== 'ClockAdvanced');
      }
    }
    state = next;
    start += frames.length;
  }
  return { before: base.view.messages, travels, effects };
}

/** A message is reported as sent with its first part. The parts of other partitions join it before it travels. */
function withAllParts(message: MessageView, later: MessageView | undefined): MessageView {
  const hasGrown = (later?.parts?.length ?? 0) > (message.parts?.length ?? 0);
  return later !== undefined && hasGrown ? { ...later, dueMs: message.dueMs } : message;
}

/** A block's traffic without the messages that end in blocks which are skipped after it. They would seem to be stuck. */
export function beforeGap(traffic: Traffic, next: Traffic): Traffic {
  const { travels } = traffic;
  const followed = new Set([
    ...next.before.map(({ id }) => id),
    ...travels.flatMap(({ change, message }) =>
      change === 'arrived' || change === 'lost' ? message.id : [],
    ),
  ]);
  return { ...traffic, travels: travels.filter(({ message }) => followed.has(message.id)) };
}
