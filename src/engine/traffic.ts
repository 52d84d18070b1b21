import { takeStep } from '../core/step';
import type { FramedTransition, MessageTransition } from '../core/message-transition';
import type { ClusterView } from '../core/view';
import { framesOfBlock, type Track } from './track';
import type { TimelineModel } from './timeline-model';

/** What happened to the messages of a block, in order; and what was on its way before it. */
export interface Traffic {
  readonly before: ClusterView['messages'];
  readonly travels: readonly FramedTransition[];
  /** For each message that ended, by id: whether a frame came of its arrival or its loss. */
  readonly effects: ReadonlyMap<number, boolean>;
}

/** The traffic of block `block`: its steps are made once more. */
export function trafficOfBlock<State>(
  track: Track<State>,
  model: TimelineModel<State>,
  block: number,
): Traffic {
  const base = track.checkpoints[block];
  const { to } = framesOfBlock(track, block);
  const travels: FramedTransition[] = [];
  const effects = new Map<number, boolean>();
  let { state } = base ?? track.head;
  for (let step = base?.step ?? 0; (track.stepStarts[step] ?? Infinity) < to; step += 1) {
    const start = track.stepStarts[step] ?? 0;
    const command = step === 0 ? null : (track.commands[step - 1] ?? null);
    const told: [MessageTransition, number][] = [];
    const frames = takeStep(model, state, step, command, (travel, made) => {
      told.push([travel, made]);
    });
    let madeAtArrival = 0;
    for (const [travel, made] of told) {
      const { message, change, nowMs } = travel;
      // What is written after the last event is seen with it.
      const frame = start + Math.min(made, frames.length - 1);
      travels.push({ message, change, nowMs, frame });
      if (change === 'arrived') madeAtArrival = made;
      else if (change === 'handled') effects.set(message.id, made > madeAtArrival);
      else if (change === 'lost') {
        const isAtFrame = track.rows.nowMs[frame] === nowMs;
        effects.set(message.id, isAtFrame && track.rows.kinds[frame] !== 'ClockAdvanced');
      }
    }
    state = frames.at(-1)?.state ?? state;
  }
  return { before: base?.view.messages ?? [], travels, effects };
}
