/** A call of the encoder costs more than copying one line. */
const SHORTEST_ENCODED = 1000;
const utf8 = new TextEncoder();

/** A text's character codes as bytes, which are read several times faster than with `charCodeAt`. 255 stands for any above. */
export class CharCodes {
  private text = '';
  private bytes = new Uint8Array(0);
  private view = new DataView(this.bytes.buffer);

  /** The result may be longer than the text, and is overwritten for the next one. */
  of(text: string): DataView {
    if (text === this.text) return this.view;
    this.text = text;
    const { length } = text;
    if (this.bytes.length < length) {
      this.bytes = new Uint8Array(2 * length);
      this.view = new DataView(this.bytes.buffer);
    }
    const { bytes } = this;
    const encoded = length < SHORTEST_ENCODED ? null : utf8.encodeInto(text, bytes);
    if (encoded?.read !== length || encoded.written !== length)
      for (let at = 0; at < length; at++) bytes[at] = Math.min(255, text.charCodeAt(at));
    return this.view;
  }
}
