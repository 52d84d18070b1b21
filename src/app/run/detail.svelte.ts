import { INTERNALS, type Internal } from '#core/internals';
import { readSaved, writeSaved } from '../ui/local-storage';
import type { Session } from './session.svelte';

export type DetailLevel = 'basic' | 'internals';

const STORAGE_KEY = 'isrscope.detail';

/** How much the stage and the timeline show. The browser remembers the level. */
export class Detail {
  private chosen = $state<DetailLevel>(
    readSaved(STORAGE_KEY) === 'internals' ? 'internals' : 'basic',
  );
  /** What the stage draws: everything, or at the Basic level only what the scenario is about. */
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
