/** Scenarios that give the same commands to two configurations, and are meant to be seen side by side. */
export const SCENARIO_PAIRS: readonly (readonly [string, string])[] = [
  ['rack-aware-placement', 'placement-without-racks'],
];

/** The scenario that this one is paired with. */
export function counterpartOf(id: string | null): string | undefined {
  return SCENARIO_PAIRS.find((pair) => pair.some((one) => one === id))?.find((one) => one !== id);
}
