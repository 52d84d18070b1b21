/** Characters that XML cannot hold, and halves of characters. */
// eslint-disable-next-line no-control-regex -- They are what is looked for.
const UNWRITABLE = /[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]|\p{Surrogate}/gu;

/** Replaces the characters that would make an XML document invalid. A record's value may contain them. */
export function writableAsXml(text: string): string {
  return text.replace(UNWRITABLE, '\ufffd');
}
