import type { FrameData } from '#worker/protocol/index';
import { CAPTION_MS, readingHoldMs } from './pacing';
import type { Playable } from './playable';
import type { Session } from './session.svelte';

/** A session's run. Its stops are the steps and questions of its lesson. */
export class PlayableRun implements Playable {
  readonly leastHoldMs = CAPTION_MS;

  /** `asks` returns whether playing and stepping through a lesson stop at questions. */
  constructor(
    private readonly session: Session,
    private readonly asks: () => boolean,
  ) {}

  get lastFrame(): number {
    return this.session.lastFrame;
  }

  get position(): number {
    return this.session.position;
  }

  get wanted(): number {
    return this.session.wanted;
  }

  get generation(): number {
    return this.session.generation;
  }

  get stops(): readonly number[] {
    const steps = this.session.run?.beats.map(({ frame }) => frame) ?? [];
    return [...steps, ...this.questions].sort((a, b) => a - b);
  }

  get holds(): readonly number[] {
    return this.stops;
  }

  seek(position: number): Promise<void> {
    return this.session.seek(position);
  }

  async transitionMs(frame: number): Promise<number | null> {
    return (await this.session.frameAt(frame))?.transition.durationMs ?? null;
  }

  holdMs(frame: number, playedMs: number): number {
    if (this.questions.includes(frame)) return Infinity;
    const narration = this.session.run?.beats.find((beat) => beat.frame === frame)?.text ?? null;
    return narration === null ? 0 : readingHoldMs(narration, playedMs);
  }

  groupOf(frame: number): FrameData['group'] {
    return this.session.groupOf(frame);
  }

  stillMs(): number {
    return this.session.moment?.frame.transition.durationMs ?? 0;
  }

  /** The frames at which a question is asked. */
  private get questions(): readonly number[] {
    return this.asks() ? (this.session.run?.questions.map(({ askedAt }) => askedAt) ?? []) : [];
  }
}
