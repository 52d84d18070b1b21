import { untrack } from 'svelte';

/**
 * A dynamically imported module as reactive state. Unlike `{#await import()}`, it renders a module that has already
 * loaded without an empty frame in between.
 */
export class Chunk<Module> {
  module = $state.raw<Module | null>(null);
  failed = $state(false);
  readonly settled: boolean = $derived(this.module !== null || this.failed);

  constructor(private readonly importModule: () => Promise<Module>) {}

  /** Loads the module unless it is already here. A call after a failure tries again. */
  load(): void {
    if (untrack(() => this.module) !== null) return;
    this.importModule().then(
      (module) => {
        this.module = module;
        this.failed = false;
      },
      () => {
        this.failed = true;
      },
    );
  }
}
