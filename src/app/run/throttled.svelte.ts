/** Least time between two values while they come fast, in ms. */
export const THROTTLE_MS = 100;

/** Follows a value. After `hurry`, it updates only every {@link THROTTLE_MS}. */
export class Throttled<Value> {
  private held = $state.raw<Value | null>(null);
  private timer: ReturnType<typeof setTimeout> | undefined;
  readonly current: Value = $derived.by(() => this.held ?? this.latest());

  constructor(private readonly latest: () => Value) {}

  /** The value is about to change, and may do so again soon. */
  hurry(): void {
    if (this.held !== null) return;
    const shown = this.latest();
    this.held = shown;
    this.timer = setTimeout(() => {
      this.rest();
      if (this.latest() !== shown) this.hurry();
    }, THROTTLE_MS);
  }

  /** Follows at once from now on. */
  rest(): void {
    clearTimeout(this.timer);
    this.held = null;
  }
}
