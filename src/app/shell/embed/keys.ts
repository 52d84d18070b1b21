import type { KeyAction } from '../../ui/keys';
import type { RunContext } from '../../run/context';

/** Performs a keyboard shortcut if an embed supports it, and returns whether it does. */
export function performEmbedKeyAction(
  { player, session, view }: RunContext,
  action: KeyAction,
): boolean {
  switch (action.do) {
    case 'step':
      player.step(action.direction);
      return true;
    case 'beat':
      player.lessonStep(action.direction);
      return true;
    case 'end':
      player.end(action.which);
      return true;
    case 'play':
      player.toggle();
      return true;
    case 'speed':
      player.setSpeed(action.speed);
      return true;
    case 'view':
      view.toggle();
      return true;
    case 'why':
      document.getElementById('side-panel')?.focus();
      return true;
    case 'escape':
      if (session.selection.kind !== 'frame') void session.select({ kind: 'frame' });
      return true;
    default:
      return false;
  }
}
