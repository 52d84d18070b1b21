import type { Command } from '#core/command';
import type { SandboxGoal } from '#core/sandbox-goal';
import type { RunContext } from '../../../run/context';
import { readingHoldMs, wait } from '../../../run/pacing';
import { goals as t } from '../messages/goals';

/** How long a control is pointed at before it acts. */
const POINTING_MS = 1_600;

/** Show me: gives the commands that meet a goal one by one, and plays each. Any move or command of the user's ends it. */
export class Demonstration {
  /** The goal that is being shown. */
  goal = $state<SandboxGoal | null>(null);
  /** Numbers the demonstrations, so that one which was stopped cannot go on beside the next. */
  private latest = 0;

  constructor(private readonly context: RunContext) {}

  readonly stop = (): void => {
    this.latest += 1;
    this.goal = null;
    this.context.controls.pointsAt = null;
  };

  async start(goal: SandboxGoal): Promise<void> {
    const { session, player, story, notify } = this.context;
    this.stop();
    this.goal = goal;
    const { latest } = this;
    const isCurrent = (): boolean => latest === this.latest;
    player.stop();
    // Only an open partition has its wires drawn.
    session.openAnyPartition();
    await session.settled();
    await session.seek(session.lastFrame);
    await session.attempt(async () => {
      const after = session.index;
      const { commands } = await session.request({ type: 'demonstration', goal, after });
      if (commands === null) notify(t().notPossible);
      for (const command of commands ?? []) {
        if (!isCurrent() || !(await this.show(command, isCurrent))) return;
      }
      const step = session.run?.beats.at(-1);
      if (commands !== null && step !== undefined) story.waitAt(step);
    });
    if (isCurrent()) this.stop();
  }

  /** False if the user has taken over. */
  private async show(command: Command, isCurrent: () => boolean): Promise<boolean> {
    const { session, player, controls, commands } = this.context;
    const undisturbed = async (ms: number): Promise<boolean> => {
      const { generation, wanted } = session;
      await wait(ms);
      const isSame = generation === session.generation && wanted === session.wanted;
      return isSame && isCurrent() && !player.playing && !player.isPaused && !commands.isPending;
    };
    // With a network, the clock has no control on the stage.
    if (command.type !== 'advanceClock' || session.run?.capabilities.network === false) {
      if (command.type === 'produce') controls.prepare(command);
      controls.pointsAt = command;
      if (!(await undisturbed(POINTING_MS))) return false;
      controls.pointsAt = null;
    }
    if (!(await session.perform(command, () => void session.seek(session.index - 1)))) return false;
    const { generation } = session;
    while (session.wanted < session.lastFrame) {
      const startedAt = performance.now();
      const played = player.playStep();
      const { target } = player;
      await played;
      if (generation !== session.generation || session.wanted !== target) return false;
      const step = session.run?.beats.find(({ frame }) => frame === target);
      const isRead =
        step?.text && step.automatic?.isCommanded === false && target < session.lastFrame;
      const holdMs = isRead ? readingHoldMs(step.text, performance.now() - startedAt) : 0;
      if (!(await undisturbed(holdMs))) return false;
    }
    return true;
  }
}
