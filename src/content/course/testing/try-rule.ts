/** The region's name, and the outcome or its limits. */
export type Rule = (value: number, option: string) => [region: string, min: number, max?: number];

/** From the start of a process until it is back in the ISR. */
export const REJOIN = { min: 3_000, max: 4_000 };
export const sentBefore = (ms: number, times: number[]) => times.filter((at) => at < ms).length;
