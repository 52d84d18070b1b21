/** What a model has beyond logs, a leader and an ISR. The engine and the page ask this, never the shape of the data. */
export interface Capabilities {
  /** A controller registers the leader and the ISR, and each broker holds its own, possibly stale, copy of them. */
  readonly controller: boolean;
  /** Requests travel as messages and timers fire while the clock runs. Without it, every command is atomic. */
  readonly network: boolean;
  /** min.insync.replicas is capped at the number of replicas. */
  readonly cappedMinIsr: boolean;
}
