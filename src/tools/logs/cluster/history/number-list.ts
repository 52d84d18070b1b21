/** A list that grows, outside the JavaScript heap, where millions of numbers would leave much garbage. */
export class NumberList<Numbers extends Int32Array | Float64Array> {
  private numbers: Numbers;
  private length = 0;

  constructor(private readonly Type: new (length: number) => Numbers) {
    this.numbers = new Type(8);
  }

  push(value: number): void {
    if (this.length === this.numbers.length) {
      // Large steps leave few copies behind, and the room that is never written takes no memory.
      const larger = new this.Type(4 * this.length);
      larger.set(this.numbers);
      this.numbers = larger;
    }
    this.numbers[this.length++] = value;
  }

  /** Not a copy. */
  get values(): Numbers {
    return this.numbers.subarray(0, this.length) as Numbers;
  }
}
