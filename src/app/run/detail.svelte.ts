import { INTERNALS, type Internal } from '#core/internals';
import { readSaved, writeSaved } from '../ui/local-storage';
import type { Session } from './session.svelte';

export type DetailLevel = 'basic' | 'internals';

const STORAGE_KEY = 'isrscope.detail';

/** The level of detail on the stage. The browser remembers it. */
export class Detail {
  private chosen = $state<DetailLevel>(
    readSaved(STORAGE_KEY) === 'internals' ? 'internals' : 'basic',
  );
  /** The internals that the stage draws: all of them, or at the Basic level only those that the scenario is about. */
  readonly internals: readonly Internal[] = $derived.by(() =>
    this.chosen === 'internals' ? INTERNALS : (this.session.run?.internals ?? []),
  );
  /** Whether each leader epoch has a colour of its own. */
  readonly coloursEpochs: boolean = $derived.by(
    () => this.chosen === 'internals' || this.session.moment?.frame.staging.coloursEpochs === true,
  );

  constructor(private readonly session: Session) {}

  get level(): DetailLevel {
    return this.chosen;
  }

  set level(level: DetailLevel) {
    this.chosen = level;
    writeSaved(STORAGE_KEY, level);
  }
}
