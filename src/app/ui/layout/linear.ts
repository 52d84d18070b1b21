type Span = readonly [number, number];

/**
 * Maps one span onto another, and a span without length onto the other's middle. d3's `scaleLinear` would bring its colours
 * and number formats into the first bundle, which has no room for them.
 */
export function linear([from, to]: Span, [start, end]: Span): (value: number) => number {
  return (value) => {
    const share = from === to ? 0.5 : (value - from) / (to - from);
    return start * (1 - share) + end * share;
  };
}
