import type { FrameIndex, Offset } from '../../core/ids';
import type { FrameData, Request } from '../../worker/protocol';

/** Frames by their index. */
export type Frames = ReadonlyMap<FrameIndex, FrameData>;

/** Frames fetched on each side of the one that is wanted. */
const NEIGHBOURS = 12;
/** Frames kept on each side of it. */
const KEPT = 8 * NEIGHBOURS;

/** The few frames of a run that the page has, all with their logs cut to one window. */
export class FrameStore {
  frames: Frames = new Map();
  /** Offsets in the window. */
  columns = 8;
  /** Its first offset; undefined: it follows the end of the logs. */
  heldAt: Offset | undefined;
  private replacements = 0;

  /** `ask`: answers a request for frames; what it throws is passed on. */
  constructor(
    private readonly ask: (request: Request) => Promise<{ frames: readonly FrameData[] }>,
  ) {}

  /** Whether a frame can be drawn: it needs the one before it. */
  has(index: FrameIndex): boolean {
    return this.frames.has(index) && (index === 0 || this.frames.has(index - 1));
  }

  /** The frames from `index - reach` to `index + reach` (exclusive), clamped to the run. They are not kept. */
  async fetch(index: FrameIndex, reach = NEIGHBOURS): Promise<Frames> {
    const { columns, heldAt } = this;
    const from = Math.max(0, index - reach);
    const { frames } = await this.ask({ type: 'frames', from, to: index + reach, columns, heldAt });
    return new Map(frames.map((frame) => [frame.index, frame]));
  }

  /** Fetches and keeps them, unless run or window have changed meanwhile. Distant ones go. */
  async load(index: FrameIndex, reach = NEIGHBOURS): Promise<void> {
    const { replacements, columns, heldAt } = this;
    const more = await this.fetch(index, reach);
    if (replacements !== this.replacements || columns !== this.columns || heldAt !== this.heldAt)
      return;
    const near = [...this.frames].filter(([other]) => Math.abs(other - index) < KEPT);
    // What is here stays as it is: the same frame again would be drawn again.
    this.frames = new Map([...more, ...near]);
  }

  /** Keeps only these, of a run that is shown anew. */
  replace(frames: Frames): void {
    this.replacements += 1;
    this.frames = frames;
  }
}
