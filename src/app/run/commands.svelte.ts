import type { Command, CommandType } from '../../core/command';
import type { RunCondition } from '../../models/kafka/commands/time';
import type { ClusterConfig } from '../../core/model';
import { page as t } from '../ui/messages/page';
import type { Outcome, Preview } from '../../worker/protocol';
import type { Player } from './player.svelte';
import type { Session } from './session.svelte';
import { actionQueue } from './action-queue';
import type { UiContext } from '../ui/context';
import { clockCommand } from './run-clock';

/** Free play: what a person does to the open run, and what is said of it before and after. */
export class Commands {
  /** The frame at which a command would be given: the playhead's, but the last while the one before is replayed. */
  readonly frame: number = $derived.by(() =>
    this.player.replaying ? this.session.lastFrame : this.session.index,
  );
  /** Whether a command would continue this run; otherwise it starts a branch. */
  readonly continues: boolean = $derived.by(() => {
    const { run } = this.session;
    if (run === null || run.redo !== null) return false;
    return run.isOwn && run.role === 'writer' && this.frame >= run.endsFrom;
  });
  private readonly inTurn: ReturnType<typeof actionQueue>;

  constructor(
    private readonly session: Session,
    private readonly player: Player,
    private readonly ui: UiContext,
    private readonly say: (message: string) => void,
  ) {
    this.inTurn = actionQueue(session, player);
  }

  readonly branch = (): void => {
    this.player.stop();
    void this.session.branch().then((done) => {
      if (done) this.say(t().aBranchStartsAfter(this.session.run?.forkedFrom?.frame ?? 0));
    });
  };

  /** Takes the newest command back, or gives the one again that was taken back last. */
  readonly moveBack = (which: 'undo' | 'redo'): void => {
    this.inTurn(async () => {
      const name = this.session.run?.[which] ?? null;
      const done = await this.session.open({ type: which });
      if (done && name !== null) this.say(which === 'undo' ? t().takenBack(name) : t().again(name));
    });
  };

  /** A command from the bar: at once when it has no inputs, else its form; null opens the list. */
  readonly choose = (
    type: CommandType | null,
    values: Readonly<Record<string, string>> = {},
  ): void => {
    if (type === 'fetchFollowers' || type === 'refreshIsr') this.perform({ type });
    else {
      // At once, or what is typed into it would be taken for shortcuts; the playhead follows in its turn.
      this.ui.dialogs.open({ kind: 'command', type, values });
      this.inTurn(() => undefined);
    }
  };

  readonly perform = (command: Command): void => {
    this.ui.dialogs.close();
    this.inTurn(() => this.give(command));
  };

  private async give(command: Command): Promise<void> {
    const { selection, moment } = this.session;
    const isGone =
      selection.kind === 'message' &&
      moment?.frame.view.messages.some(({ id }) => id === selection.message) === false;
    // Why would go on telling of it, and not of what happens now.
    if (isGone) void this.session.select({ kind: 'frame' });
    await this.noteSolved(async () => {
      // The step is shown from its first frame to its last.
      if (await this.session.perform(command)) this.player.replay();
    });
  }

  /** What a command would do now, or at frame `at`, in sentences, with the first error. */
  readonly preview = async (command: Command, at?: number): Promise<Preview> => {
    await Promise.resolve();
    return await this.session.ask('previewed', {
      type: 'preview',
      command,
      after: at ?? this.frame,
    });
  };

  /** What the step of a frame did, in short. */
  readonly outcome = async (at: number): Promise<Outcome> => {
    await Promise.resolve();
    return await this.session.ask('outcome', { type: 'outcome', at });
  };

  readonly create = (config: ClusterConfig, scenarioId: string | null, title: string): void => {
    this.player.stop();
    const modelId = this.session.run?.modelId ?? 'minikafka';
    void this.noteSolved(async () => {
      if (!(await this.session.create(modelId, config, { scenarioId, title }))) return;
      // An exercise is not called solved beside a frame that shows nothing of it.
      const solved = this.session.run?.exercises[0];
      if (solved !== undefined) await this.session.seek(solved.frame);
    });
  };

  /** Lets the clock of a cluster run for so many ms, or until something is so; null: until something happens. */
  readonly runClock = (to: number | RunCondition | null): void => {
    this.inTurn(async () => {
      const command = await clockCommand(this.session, to);
      if (typeof command === 'string') this.ui.toast.show(command);
      else await this.give(command);
    });
  };

  /** Lets the clock run until something is so; null: as its form will say. */
  readonly runUntil = (until: RunCondition | null): void => {
    if (until !== null) this.runClock(until);
    else if (this.session.run?.commandTypes.includes('runUntil') === true) {
      this.choose('runUntil');
    } else this.say(t().nothingHappensByItself);
  };

  /** Runs something that may solve an exercise, and says so when it does. */
  private async noteSolved(action: () => Promise<void>): Promise<void> {
    const solved = (): string[] =>
      (this.session.catalogue?.exercises ?? []).flatMap(({ number, solvedBy }) =>
        solvedBy === null ? [] : [number],
      );
    const before = solved();
    await action();
    const news = solved().find((number) => !before.includes(number));
    if (news !== undefined) this.say(t().exerciseIsSolvedBy(news));
  }
}
