/** Copies a string. A slice would keep the whole chunk that it was taken from in memory. */
export function detach(text: string): string {
  return ` ${text}`.slice(1);
}
