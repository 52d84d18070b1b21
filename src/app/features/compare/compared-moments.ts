import type { Offset } from '../../../core/ids';
import { mapPair, type Pair, type SideIndex } from '../../../engine/comparison/axis';
import type { ComparedInstant, ComparisonSource, FrameData } from '../../../worker/protocol';
import type { Moment } from '../../run/moment';
import type { Session } from '../../run/session.svelte';

/** What both runs show at one position of their playhead. */
export interface ComparedMoment {
  /** The instant that is shown or being animated to. */
  readonly index: number;
  readonly isAtRest: boolean;
  readonly elapsedMs: number | null;
  readonly sides: Pair<Moment>;
  /** Each run's latest event at the last instant that was reached. */
  readonly sentences: Pair<string>;
}

/** Instants that are fetched on each side of the requested one. */
const NEIGHBOURS = 12;

/** Fetches the frames of a comparison, and caches those around the position that was requested last. */
export class ComparedMoments {
  private instants = new Map<number, ComparedInstant>();
  private frames: Pair<ReadonlyMap<number, FrameData>> = [new Map(), new Map()];
  private last: Pair<Moment> | null = null;

  constructor(
    private readonly session: Session,
    private readonly source: ComparisonSource,
    /** How many offsets fit on one stage. */
    readonly columns: number,
    private readonly heldAt?: Offset,
  ) {}

  /** The same moments with both stages scrolled back, if need be, to an offset and the one before it. */
  showing(offset: Offset): ComparedMoments {
    return new ComparedMoments(this.session, this.source, this.columns, Math.max(0, offset - 1));
  }

  /** Rejects with RejectedRequest, or with a RangeError outside the comparison. */
  async at(position: number): Promise<ComparedMoment> {
    const index = Math.ceil(position);
    const to = await this.instant(index);
    const from = this.instants.get(index - 1) ?? to;
    const left = index - position;
    const between = (start: number, end: number): number => end - (end - start) * left;
    const sides = mapPair(to.positions, (end, side) =>
      this.momentOf(side, between(from.positions[side], end)),
    );
    this.last = sides;
    const reached = left === 0 ? to : from;
    return {
      index,
      isAtRest: left === 0,
      elapsedMs: to.elapsedMs === null ? null : between(from.elapsedMs ?? 0, to.elapsedMs),
      sides,
      sentences: mapPair(
        reached.positions,
        (end, side) => reached.lastEvents[side] ?? this.frameOf(side, Math.floor(end)).sentence,
      ),
    };
  }

  /** An instant. The one before it and their frames are cached afterwards. */
  async instant(index: number): Promise<ComparedInstant> {
    if (!this.instants.has(index) || (index > 0 && !this.instants.has(index - 1))) {
      const { source, columns, heldAt } = this;
      const range = { from: index - NEIGHBOURS, to: index + NEIGHBOURS };
      const { instants, frames } = await this.session.request({
        type: 'comparedFrames',
        source,
        columns,
        heldAt,
        ...range,
      });
      this.instants = new Map(instants.map((instant) => [instant.index, instant]));
      // Cached frames win, because an equal frame with a new identity would be drawn again.
      this.frames = mapPair(
        frames,
        (list, side) =>
          new Map(list.map((frame) => [frame.index, this.frames[side].get(frame.index) ?? frame])),
      );
    }
    const instant = this.instants.get(index);
    if (instant === undefined) throw new RangeError(`there is no instant ${index}`);
    return instant;
  }

  private momentOf(side: SideIndex, position: number): Moment {
    const index = Math.ceil(position);
    const frame = this.frameOf(side, index);
    const progress = 1 - (index - position);
    const last = this.last?.[side];
    // A run that waits for the other is not drawn again.
    if (last?.frame === frame && last.progress === progress) return last;
    return { before: this.frames[side].get(index - 1) ?? null, frame, progress };
  }

  private frameOf(side: SideIndex, index: number): FrameData {
    const frame = this.frames[side].get(index);
    if (frame === undefined) throw new RangeError(`there is no frame ${index}`);
    return frame;
  }
}
