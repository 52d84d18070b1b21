import type { ExplainedEvent } from '../../../evidence/explain/explanation';
import type { KeyAction } from '../../ui/keys';
import type { EventPlayer } from './player.svelte';

/** Performs a playback key as in a run, with the partition's states as the steps. Returns whether the key is one. */
export function performPlayerKey(
  player: EventPlayer,
  events: readonly ExplainedEvent[],
  action: KeyAction,
): boolean {
  switch (action.do) {
    case 'step':
      player.step(action.direction);
      return true;
    case 'beat': {
      const states = events.flatMap(({ stateIndex }, frame) => (stateIndex === null ? [] : frame));
      const next = states.find((frame) => frame > player.index) ?? player.lastFrame;
      player.seek(
        action.direction === 1 ? next : (states.findLast((frame) => frame < player.index) ?? 0),
      );
      return true;
    }
    case 'end':
      player.seek(action.which === 'start' ? 0 : player.lastFrame);
      return true;
    case 'play':
      player.toggle();
      return true;
    case 'speed':
      player.setSpeed(action.speed);
      return true;
    default:
      return false;
  }
}
