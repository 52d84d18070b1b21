import type { ReadInput } from './protocol';

/**
 * The inputs with new ones at their end. Files that come together are sorted by
 * name, because a browser lists a folder in any order. `nameOf` names the nth pasted text.
 */
export function withAdded(
  earlier: readonly ReadInput[],
  added: readonly (ReadInput | string)[],
  nameOf: (position: number) => string,
): readonly ReadInput[] {
  const files = added
    .filter((input) => typeof input !== 'string')
    .sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
  const inputs = [...earlier, ...files];
  for (const text of added.filter((input) => typeof input === 'string')) {
    // A cluster can return to an earlier state, so output without a time only repeats the input just before it.
    const rivals = /\d\d:\d\d:\d\d|CreateTime/.test(text) ? inputs : inputs.slice(-1);
    if (rivals.some((other) => 'text' in other && other.text === text)) continue;
    inputs.push({ name: nameOf(inputs.filter((other) => 'text' in other).length + 1), text });
  }
  return inputs;
}
