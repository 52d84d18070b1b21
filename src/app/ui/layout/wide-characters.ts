/** Whether a character stands on a whole square, as Han characters and their punctuation do. */
export function isWide(character: string): boolean {
  const code = character.charCodeAt(0);
  return code >= 0x2e80 && code < 0xffa0;
}
