import type { Player } from './player.svelte';
import type { Session } from './session.svelte';

/**
 * A queue for what a person does to the open run: each action begins when those before it are shown, and is given up
 * when another run was asked for meanwhile. One that had to wait, or that comes while the last is replayed, begins at
 * the end of what they made, not inside it. Playing stops.
 */
export function actionQueue(
  session: Session,
  player: Player,
): (action: () => Promise<void> | void) => void {
  let last = Promise.resolve();
  return (action) => {
    const { departures, generation } = session;
    const run = async (): Promise<void> => {
      if (departures !== session.departures) return;
      const atEnd = player.replaying || generation !== session.generation;
      player.stop();
      if (atEnd) await session.seek(session.lastFrame);
      if (departures === session.departures) await action();
    };
    last = last.then(run, run);
  };
}
