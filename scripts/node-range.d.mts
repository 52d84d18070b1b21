export function satisfies(version: string, range: string): boolean;
export function describeRange(range: string): string;
