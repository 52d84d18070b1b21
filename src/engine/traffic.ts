import { takeStep } from '../core/step';
import type { FramedTransition, MessageTransition } from '../core/message-transition';
import type { ClusterView } from '../core/view';
import { framesOfBlock, type Track } from './track';
import type { TimelineModel } from './timeline-model';

/** What happened to the messages of a block, in order; and what was on its way before it. */
export interface Traffic {
  readonly before: ClusterView['messages'];
  readonly travels: readonly FramedTransition[];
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
  let { state } = base ?? track.head;
  for (let step = base?.step ?? 0; (track.stepStarts[step] ?? Infinity) < to; step += 1) {
    const start = track.stepStarts[step] ?? 0;
    const command = step === 0 ? null : (track.commands[step - 1] ?? null);
    const told: [MessageTransition, number][] = [];
    const frames = takeStep(model, state, step, command, (travel, made) => {
      told.push([travel, made]);
    });
    // What is written after the last event is seen with it.
    for (const [travel, made] of told) {
      travels.push({ ...travel, frame: start + Math.min(made, frames.length - 1) });
    }
    state = frames.at(-1)?.state ?? state;
  }
  return { before: base?.view.messages ?? [], travels };
}
