import { performPlayerKey } from '../run/player-keys';
import type { KeyAction } from '../ui/keys';
import { openExport } from './actions';
import type { AppState } from './app-state';

/** Performs the action of a keyboard shortcut. */
export function performKeyAction(app: AppState, action: KeyAction): void {
  const { run, ui, inspector, presentation } = app;
  const { player, commands, diagram } = run;
  switch (action.do) {
    case 'frame':
    case 'step':
    case 'end':
    case 'play':
    case 'speed':
      performPlayerKey(player, action);
      return;
    case 'run':
      commands.runClock(1_000);
      return;
    case 'next':
      commands.runClock(null);
      return;
    case 'until':
      commands.runUntil(null);
      return;
    case 'branch':
      commands.branch();
      return;
    case 'undo':
    case 'redo':
      commands.undoOrRedo(action.do);
      return;
    case 'why':
      presentation.stop();
      inspector.enter('why');
      return;
    case 'notes':
      presentation.stop();
      inspector.enter('story');
      return;
    case 'view':
      // A presentation only shows the stage.
      if (!presentation.active) diagram.toggle();
      return;
    case 'present':
      if (presentation.active) presentation.stop();
      else presentation.start();
      return;
    case 'compare':
      presentation.stop();
      location.hash = '#/kips';
      return;
    case 'command':
      commands.choose(null);
      return;
    case 'export':
      if (!presentation.active) openExport(run, ui, 'video');
      return;
    case 'picture':
      if (!presentation.active) openExport(run, ui, 'picture');
      return;
    case 'keys':
      ui.dialogs.open({ kind: 'keys' });
      return;
    case 'escape':
      escape(app);
      return;
    default:
      action satisfies never;
  }
}

/** Closes the frontmost thing, one per key press. */
function escape({ run, ui, inspector, presentation, tour, router }: AppState): void {
  const { session, debriefing } = run;
  const showsDebrief = debriefing.shown !== null && !presentation.active && router.content === null;
  if (ui.dialogs.current !== null) ui.dialogs.close();
  else if (tour.step !== null) tour.step = null;
  else if (showsDebrief) debriefing.close();
  else if (session.selection.kind !== 'frame') void session.select({ kind: 'frame' });
  else if (presentation.active) presentation.stop();
  else if (session.failure !== null) session.failure = null;
  else if (router.content !== null) return;
  else if (inspector.isOpen) inspector.close();
  else if (run.diagram.current === 'stage') void session.openPartition(null);
}
