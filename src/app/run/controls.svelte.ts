import type { Command, CommandOf } from '#core/command';
import { CONTROL_KINDS, thingOf, type ControlKind, type ControlledThing } from '#core/control';
import type { Selection } from '#core/model';
import { dependOn } from '../ui/depend-on';
import type { Commands } from './commands.svelte';
import type { Session } from './session.svelte';

/** What a request that is made by hand is sent with. A simulated producer has settings of its own. */
export interface NextRequest {
  readonly acks: string;
  /** In MiniKafka, how far its leader epoch is behind the partition's. */
  readonly epochsBehind: number;
}

/** What the controls on the stage show besides the state of the run. */
export class Controls {
  /** The thing that was tapped, where the stage has no room for its controls. */
  opened = $state<ControlledThing | null>(null);
  /** The things whose controls appear only on a tap. The layer of controls keeps this up to date. */
  hidden: readonly ControlledThing[] = [];
  /** The command whose control is pointed at, just before a demonstration gives it. */
  pointsAt = $state.raw<Command | null>(null);

  /** It starts afresh with each scenario, and in the sandbox of another model. */
  nextRequest: NextRequest = $derived.by(() => {
    dependOn(this.scenarioOrModel);
    return { acks: 'all', epochsBehind: 0 };
  });

  /** A challenge can allow only some. */
  readonly kinds: readonly ControlKind[] = $derived.by(
    () =>
      (this.commands.isInChallenge ? this.session.run?.conclusion?.controls : null) ??
      CONTROL_KINDS,
  );

  private readonly scenarioOrModel: string | undefined = $derived.by(() => {
    const { scenarioId, modelId } = this.session.run ?? {};
    return scenarioId ?? modelId;
  });

  constructor(
    private readonly session: Session,
    private readonly commands: Commands,
  ) {}

  /** Sets the producer's controls to what a request is about to be sent with. */
  prepare({ acks, leaderEpoch }: CommandOf<'produce'>): void {
    const newest = this.session.moment?.frame.view.partition.leaderEpoch ?? 0;
    this.nextRequest = { acks, epochsBehind: newest - (leaderEpoch ?? newest) };
  }

  /** Shows or hides the controls of what was clicked. False if they are on the stage anyway, or it has none. */
  toggleFor(selection: Selection): boolean {
    const thing = this.hidden.find((each) => each === selectedThing(selection)) ?? null;
    this.opened = this.opened === thing ? null : thing;
    return thing !== null;
  }
}

function selectedThing(selection: Selection): ControlledThing | null {
  if (selection.kind === 'broker') return thingOf(selection.broker);
  if (selection.kind === 'client') return selection.role === 'producer' ? 'producer' : null;
  return selection.kind === 'controller' || selection.kind === 'isr' ? selection.kind : null;
}
