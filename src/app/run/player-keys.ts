import type { KeyAction } from '../ui/keys';
import type { Player } from './player.svelte';

/** Performs a keyboard shortcut if it controls playback, and returns whether it does. */
export function performPlayerKey(player: Player, action: KeyAction): boolean {
  if (action.do === 'frame') player.step(action.direction);
  else if (action.do === 'step') player.jump(action.direction);
  else if (action.do === 'end') player.end(action.which);
  else if (action.do === 'play') player.toggle();
  else if (action.do === 'speed') player.setSpeed(action.speed);
  else return false;
  return true;
}
