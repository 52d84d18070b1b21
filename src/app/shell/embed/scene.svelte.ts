import { Movement } from '#present/movement.svelte.ts';
import { stopFrom, stopsOf, type PresentationPosition, type Stop } from '#cues/stops';
import type { QuestionInfo } from '#worker/protocol/index';
import type { RunContext } from '../../run/context';
import { WHOLE_RUN, type FrameRange } from './step-range';

/** The part of a run that an embed shows, through which a clicker moves as it does in a presentation. */
export class EmbeddedScene {
  /** The range that the URL gave for the lesson. */
  lessonRange = $state.raw(WHOLE_RUN);
  /** The question that a press has led to. It is shown once the playhead rests there. */
  private asked = $state.raw<QuestionInfo | null>(null);
  private wasPlaying = false;
  private readonly movement: Movement;

  /** A Try it has frames of its own, which are all shown. */
  readonly range: FrameRange = $derived.by(() =>
    this.context.session.run?.kind === 'tryIt' ? WHOLE_RUN : this.lessonRange,
  );
  readonly stops: readonly Stop[] = $derived.by(() => {
    const { run } = this.context.session;
    if (run === null || run.kind === 'tryIt') return [];
    const { first, last } = this.range;
    const stops = stopsOf({
      steps: run.steps,
      questions: this.asksQuestions() ? run.questions : [],
    })
      // A question at the last step is about a step that is not shown.
      .filter(({ frame, asks }) => frame >= first && (asks?.answeredAt ?? frame) <= last);
    const hasStart = stops.some(({ frame, asks }) => frame === first && asks === null);
    return hasStart ? stops : [{ frame: first, step: null, asks: null, answers: null }, ...stops];
  });
  /** The question that a press has put on screen. */
  readonly question: QuestionInfo | null = $derived.by(() => {
    const { session, player } = this.context;
    return !player.playing && this.asked?.askedAt === session.restsAt ? this.asked : null;
  });

  constructor(
    private readonly context: RunContext,
    private readonly asksQuestions: () => boolean,
  ) {
    this.movement = new Movement(context);
  }

  /** The position that was asked for last, so that a press during a movement counts from that movement's end. */
  private get place(): PresentationPosition {
    const { session, player, prompts } = this.context;
    const frame = player.target;
    const isPosed = prompts.current === 'question' && session.restsAt === frame;
    return { frame, asking: isPosed || this.asked?.askedAt === frame };
  }

  /** Whether a press in this direction stays within the scene. */
  canGo(direction: -1 | 1): boolean {
    return stopFrom(this.stops, this.place, direction) !== null;
  }

  /** One press. Returns false if there is no stop left. */
  go(direction: -1 | 1): boolean {
    const { place } = this;
    const stop = stopFrom(this.stops, place, direction);
    if (stop === null) return false;
    const isOnTheWay = this.asked?.askedAt === place.frame && this.question === null;
    if (direction === -1) this.jumpTo(stop);
    // A question appears only at rest, and an early press must not skip it.
    else if (isOnTheWay) this.movement.hurry();
    else {
      this.asked = stop.asks;
      this.movement.playTo(stop.frame, { asks: stop.asks !== null });
    }
    return true;
  }

  readonly jumpTo = (stop: Stop | undefined): void => {
    if (stop === undefined) return;
    const { prompts } = this.context;
    if (prompts.current === 'question' && stop.asks === null) prompts.turn(-1);
    this.asked = stop.asks;
    this.movement.jumpTo(stop.frame);
  };

  /** Keeps the playhead in the range, whatever has moved it. Call this when it has moved, started or stopped. */
  confine(): void {
    const { session, player } = this.context;
    const { first, last } = this.range;
    const { wanted } = session;
    const startsOver = player.playing && (wanted < first || (!this.wasPlaying && wanted >= last));
    this.wasPlaying = player.playing;
    if (this.asked?.askedAt !== player.target) this.asked = null;
    if (startsOver || wanted < first) player.seek(first);
    else if (wanted > last) player.seek(last);
    if (startsOver && first < last) player.playOn();
  }
}
