/** A zone's name as people read it. Records are called a, b and c, so a name of one letter becomes a capital. */
export function zoneName(stored: string | number): string {
  return String(stored).replace(/^[a-z]$/, (letter) => letter.toUpperCase());
}

/** A zone's name on a badge, which has room for few letters. Zones such as us-east-1a and us-east-1b lose their shared beginning. */
export function shortZoneName(name: string, all: readonly string[]): string {
  const [first = ''] = all;
  const shared = first.split('').findIndex((letter, at) => all.some((each) => each[at] !== letter));
  const isShared = shared > 2 && all.every((each) => each.length > shared);
  return zoneName(isShared ? name.slice(shared) : name);
}
