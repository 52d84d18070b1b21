/** Does work that could be interrupted without any interruption, and returns its result. */
export function finish<Result>(work: Iterator<unknown, Result>): Result {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}
