import { CAPTION_MS, nextPaint } from './pacing';

/** How soon a caption that is still true is checked again. */
const RECHECK_MS = 200;

/** The playback for which a `PacedCaption` shows captions. Frames are numbered as in a `Playable`. */
interface Playback<Caption> {
  isPlaying(): boolean;
  /** The last frame whose event is in the picture. */
  reached(): number;
  /** A number that changes when the frames are replaced. */
  generation(): number;
  /** The caption of a lesson's step, which needs no pacing; null in free play. */
  narration(): Caption | null;
  /** Whether the picture shows a step that this caption does not describe, so that the caption must change at once. */
  isOvertaken?(caption: Caption | null): boolean;
  /** The caption after the frames `from` to `to` (exclusive); null keeps the current one. */
  highlight(range: { from: number; to: number }): Promise<Caption | null>;
}

/**
 * Paces the captions of free play. Events come faster than anyone reads, so each caption stays for `CAPTION_MS`, and the next one
 * describes the picture as it is by then. Only a new step replaces a caption sooner.
 *
 * When playback ends by itself, the last caption stays for its time. When the user takes over, it ends at once.
 */
export class PacedCaption<Caption> {
  /** The paced caption; null while the caption of the frame on screen should be shown instead. */
  current = $state.raw<Caption | null>(null);
  /** Numbers the calls of `follow`, so that a response to an earlier one is dropped. */
  private turn = 0;
  private changesAt = 0;

  constructor(private readonly playback: Playback<Caption>) {}

  /** Call this when playback starts. `shown` stays until something happens after the frame `covered`. */
  follow(shown: Caption, covered: number): void {
    this.turn += 1;
    this.current ??= shown;
    void this.pace(this.turn, covered);
  }

  readonly release = (): void => {
    this.turn += 1;
    this.changesAt = 0;
    this.current = null;
  };

  private async pace(turn: number, from: number): Promise<void> {
    const { playback } = this;
    let covered = from;
    let generation = playback.generation();
    for (await nextPaint(); turn === this.turn; await nextPaint()) {
      const reached = playback.reached();
      // Playback can jump back, because Play at the end starts over.
      covered = Math.min(covered, reached);
      const narration = playback.narration();
      const isPlaying = playback.isPlaying();
      if (isPlaying) generation = playback.generation();
      else if (narration !== null || generation !== playback.generation()) break;
      if (narration !== null) {
        this.current = narration;
        covered = reached;
      }
      const isOvertaken = playback.isOvertaken?.(this.current) === true;
      if (performance.now() < this.changesAt && !isOvertaken) continue;
      if (!isPlaying) break;
      if (reached <= covered && !isOvertaken) continue;
      const caption = await playback.highlight({ from: covered + 1, to: reached + 1 });
      covered = reached;
      if (turn !== this.turn || caption === null) continue;
      const isSame = JSON.stringify(caption) === JSON.stringify(this.current);
      const stayMs = isSame && this.changesAt > 0 ? RECHECK_MS : CAPTION_MS;
      this.current = caption;
      this.changesAt = performance.now() + stayMs;
    }
    if (turn === this.turn) this.release();
  }
}
