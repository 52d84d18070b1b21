import type { KeyAction } from '../../ui/keys';
import type { RunContext } from '../../run/context';
import { performPlayerKey } from '../../run/player-keys';

/** Performs a keyboard shortcut if an embed supports it, and returns whether it does. */
export function performEmbedKeyAction(
  { player, session, diagram }: RunContext,
  action: KeyAction,
): boolean {
  switch (action.do) {
    case 'view':
      diagram.toggle();
      return true;
    case 'why':
      document.getElementById('side-panel')?.focus();
      return true;
    case 'escape':
      if (session.selection.kind !== 'frame') void session.select({ kind: 'frame' });
      return true;
    default:
      return performPlayerKey(player, action);
  }
}
