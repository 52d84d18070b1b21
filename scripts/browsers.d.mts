/** The machine to search; tests pass their own. */
interface Machine {
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly platform?: string;
  readonly isFile?: (path: string) => boolean;
}

export const NO_CHROMIUM: string;
export function findChromium(
  options?: Machine & { readonly headlessShell?: boolean },
): string | undefined;
export function requireChromium(machine?: Machine): string;
export function findFirefox(machine?: Machine): string | undefined;
