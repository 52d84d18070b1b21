import { INTERNALS, type Internal } from '../../core/internals';
import { readSaved, writeSaved } from '../ui/local-storage';

export type DetailLevel = 'basic' | 'internals';

const STORAGE_KEY = 'isrscope.detail';

/** How much the stage and the timeline show. The browser remembers the level. */
export class Detail {
  private chosen = $state<DetailLevel>(
    readSaved(STORAGE_KEY) === 'internals' ? 'internals' : 'basic',
  );
  /** What the stage draws: everything, or at the Basic level only what the scenario is about. */
  readonly internals: readonly Internal[] = $derived.by(() =>
    this.chosen === 'internals' ? INTERNALS : this.scenarioInternals(),
  );

  constructor(private readonly scenarioInternals: () => readonly Internal[]) {}

  get level(): DetailLevel {
    return this.chosen;
  }

  set level(level: DetailLevel) {
    this.chosen = level;
    writeSaved(STORAGE_KEY, level);
  }
}
