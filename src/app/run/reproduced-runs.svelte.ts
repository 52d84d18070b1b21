export interface Reproduced {
  /** Says how the run relates to the logs that it was made from. The texts are functions, so that they follow the language. */
  readonly label: () => string;
  readonly explanation: () => string;
  readonly caveats: () => readonly string[];
  /** Whether the run differs from the real logs in a way that the user must not miss. */
  readonly departs: boolean;
  /** The URL hash of the page that the run was made from. */
  readonly origin: string;
}

class ReproducedRuns {
  #runs = $state.raw<ReadonlyMap<string, Reproduced>>(new Map());

  get(runId: string | undefined): Reproduced | undefined {
    return this.#runs.get(runId ?? '');
  }

  add(runId: string, reproduced: Reproduced): void {
    this.#runs = new Map(this.#runs).set(runId, reproduced);
  }
}

/** The runs that were made from real logs during this visit. Like the logs themselves, this list is never stored. */
export const reproducedRuns = new ReproducedRuns();
