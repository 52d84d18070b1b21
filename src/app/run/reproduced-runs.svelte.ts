export interface Reproduced {
  /** How the run relates to the evidence. Functions, so that the sentences follow the language. */
  readonly label: () => string;
  readonly explanation: () => string;
  readonly caveats: () => readonly string[];
  /** Whether the run differs from the evidence in a way that the user must not miss. */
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

/** The runs that this visit made from logs. Like the logs themselves, this is never stored. */
export const reproducedRuns = new ReproducedRuns();
