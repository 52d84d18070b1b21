/** The number that an option or a variable of this name gives. Throws a RangeError unless it is whole and `least` or more. */
export function wholeOption(name: string, text: string, least = -Infinity): number {
  if (!/^-?\d+$/.test(text)) throw new RangeError(`${name}: “${text}” is not a whole number`);
  if (Number(text) < least) throw new RangeError(`${name}: ${text} is less than ${least}`);
  return Number(text);
}
