/** What each number after a command is: `x`, `y`, a radius, or (`-`) an angle or flag, which stays. */
const NUMBERS: Readonly<Record<string, string>> = { H: 'x', V: 'y', A: 'rr---xy' };

/**
 * A glyph's path (absolute commands, numbers between commas), scaled by `size` and moved to `x`, `y`. A `transform`
 * would do the same, but a browser sorts each transformed element into its layers anew whenever anything is painted.
 */
export function placedPath(path: string, at: { x: number; y: number; size: number }): string {
  return path.replace(/([A-Y])([^A-Z]+)/g, (_, command: string, numbers: string) => {
    const kinds = NUMBERS[command] ?? 'xy';
    const placed = numbers.split(',').map((number, index) => {
      const kind = kinds[index % kinds.length];
      if (kind === '-') return number;
      return Number(number) * at.size + (kind === 'x' || kind === 'y' ? at[kind] : 0);
    });
    return command + placed.join(',');
  });
}
