import type { Command } from '#core/command';
import type { FrameIndex, Ms } from '#core/ids';
import type { SandboxGoal } from '#core/sandbox-goal';
import type { RunContext } from '../../../run/context';
import { nextPaint, wait } from '../../../run/pacing';
import { goals as t } from '../messages/goals';

/** In ms: how long a control is pointed at, the most that the way to a step takes, and the rest there. Repairs only prepare the moves. */
const PACES = {
  repair: { pointing: 700, most: 2_500, rest: 0 },
  move: { pointing: 1_600, most: 4_000, rest: 1_500 },
};

type Pace = (typeof PACES)['move'];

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

  /** The Stop button. The run then ends with what has been seen. */
  readonly cancel = (): void => {
    const { session, player } = this.context;
    this.stop();
    player.stop();
    void this.trim(Math.ceil(session.wanted));
  };

  async start(goal: SandboxGoal): Promise<void> {
    const { session, player, story, notify } = this.context;
    this.stop();
    this.goal = goal;
    const { latest } = this;
    player.stop();
    // Only an open partition has its wires drawn.
    session.openAnyPartition();
    await session.settled();
    await session.seek(session.lastFrame);
    await session.attempt(async () => {
      const after = session.index;
      const { demonstration } = await session.request({ type: 'demonstration', goal, after });
      if (demonstration === null) {
        notify(t().notPossible);
        return;
      }
      const commands = [
        ...demonstration.repairs.map((command) => [command, PACES.repair] as const),
        ...demonstration.moves.map((command) => [command, PACES.move] as const),
      ];
      for (const [command, pace] of commands) {
        if (!(await this.give(command, pace, latest)) || !(await this.play(goal, pace, latest)))
          return;
      }
      const frame = session.run?.goals[goal];
      if (frame === undefined) return;
      const step = session.run?.beats.find((each) => each.frame >= frame);
      await this.trim(step?.automatic?.shownAt ?? frame);
      await story.revisit(frame);
    });
    if (latest === this.latest) this.stop();
  }

  /** Points at a command's control, and gives the command. Each of these methods returns false if the user has taken over. */
  private async give(command: Command, { pointing }: Pace, latest: number): Promise<boolean> {
    const { session, controls } = this.context;
    // With a network, the clock has no control on the stage.
    const hasControl =
      command.type !== 'advanceClock' || session.run?.capabilities.network === false;
    if (command.type === 'produce') controls.prepare(command);
    if (latest === this.latest && hasControl) controls.pointsAt = command;
    if (!(await this.rest(hasControl ? pointing : 0, latest))) return false;
    controls.pointsAt = null;
    if (!hasControl) return await this.advanceLive(command.ms);
    return await session.perform(command, () => void session.seek(session.index - 1));
  }

  /** A wait is live play, so that Undo passes over it and it can be trimmed. */
  private async advanceLive(ms: Ms): Promise<boolean> {
    const { session } = this.context;
    // Undone commands stay with their run, so the clock goes on in a branch.
    if (session.run?.redo !== null && !(await session.branch())) return false;
    const untilMs = (session.run?.live.endMs ?? 0) + ms;
    while (session.run?.live.isFull === false && session.run.live.endMs < untilMs)
      if (!(await session.advanceLive(untilMs))) return false;
    return session.run?.live.isFull === false;
  }

  /** Drops the rest of a wait, so that the user's next command starts no branch. */
  private async trim(frame: FrameIndex): Promise<void> {
    const { session } = this.context;
    const { run } = session;
    if (run !== null && frame > (run.commands.at(-1)?.frame ?? 0) && frame < session.lastFrame)
      await session.trimLive(run.runId, { frame });
  }

  /** Plays briefly to the end of the run, or up to the step that meets the goal. */
  private async play(goal: SandboxGoal, { most, rest }: Pace, latest: number): Promise<boolean> {
    const { session, player } = this.context;
    const { generation, run, index, lastFrame } = session;
    const steps = run?.beats.filter(({ frame }) => frame > index) ?? [];
    const metAt = run?.goals[goal] ?? Infinity;
    const end = (steps.find(({ frame }) => frame >= metAt)?.firstFrame ?? lastFrame + 1) - 1;
    const stops = steps.flatMap(({ frame, automatic }) =>
      rest > 0 && frame < end && automatic?.isCommanded === false ? frame : [],
    );
    for (const frame of [...stops, Math.max(index, end)]) {
      player.playSegments(session.wanted, [{ frame, pace: 'normal', leastMs: 0, mostMs: most }]);
      while (player.playing && player.target === frame) await nextPaint();
      const hasArrived = generation === session.generation && session.wanted === frame;
      if (!hasArrived || !(await this.rest(frame < end ? rest : 0, latest))) return false;
    }
    return true;
  }

  private async rest(ms: number, latest: number): Promise<boolean> {
    const { session, player, commands } = this.context;
    const { generation, wanted } = session;
    await wait(ms);
    const isSame = generation === session.generation && wanted === session.wanted;
    return isSame && latest === this.latest && !player.playing && !commands.isPending;
  }
}
