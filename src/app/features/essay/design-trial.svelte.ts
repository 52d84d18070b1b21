import { NINE_DAYS, type BadDay } from '#content/essay/bad-days';
import { isRejected, KAFKA_DESIGN } from '#content/essay/design';
import type { LinkedDesign } from '#content/essay/design-link';
import { SHOWN_IN_WORKBENCH } from '#content/essay/figures';
import type { Outcome } from '#content/essay/outcome';
import { sendRequest, type Simulator } from '../../run/simulator';
import { StoryPlayer } from './story-player.svelte';

export const FIRST: LinkedDesign = { design: KAFKA_DESIGN, day: 'dead-disk' };

/** The reader's design, how it fares on the nine days, and the day that is on the stage. */
export class DesignTrial {
  chosen = $state.raw(FIRST);
  /** Empty while they are computed, and for a design that Kafka rejects. */
  outcomes = $state.raw<readonly Outcome[]>([]);
  /** Whether the stage still shows an earlier choice. */
  isBusy = $state(false);
  failure = $state<string | null>(null);

  private constructor(
    readonly simulator: Simulator,
    readonly player: StoryPlayer,
  ) {}

  static async start(simulator: Simulator): Promise<DesignTrial> {
    const story = await storyOf(simulator, FIRST);
    const trial = new DesignTrial(simulator, new StoryPlayer(story));
    trial.player.show(story, 'end');
    trial.outcomes = await outcomesOf(simulator, FIRST);
    return trial;
  }

  /** Shows how the day ends, or plays it. Responses about an earlier choice are dropped. */
  async choose(change: Partial<LinkedDesign>, { plays = false } = {}): Promise<void> {
    let chosen = { ...this.chosen, ...change };
    const isCurrent = (): boolean => this.chosen === chosen;
    this.chosen = chosen;
    this.failure = null;
    this.player.pause();
    if (change.design !== undefined) this.outcomes = [];
    this.isBusy = !isRejected(chosen.design);
    if (!this.isBusy) return;
    try {
      const outcomes =
        this.outcomes.length > 0 ? this.outcomes : await outcomesOf(this.simulator, chosen);
      if (!isCurrent()) return;
      this.outcomes = outcomes;
      if (change.day === undefined)
        this.chosen = chosen = { ...chosen, day: dayToShow(chosen.day, outcomes) };
      const story = await storyOf(this.simulator, chosen);
      if (!isCurrent()) return;
      this.player.show(story, plays ? 'start' : 'end');
      if (plays) this.player.playOn();
    } catch (error) {
      if (isCurrent()) this.failure = error instanceof Error ? error.message : String(error);
    } finally {
      if (isCurrent()) this.isBusy = false;
    }
  }
}

/** A day that a design fails and could have passed, by preference the current one. The last day defeats every design. */
function dayToShow(current: BadDay, outcomes: readonly Outcome[]): BadDay {
  const failed = NINE_DAYS.slice(0, -1).filter((_, at) => outcomes[at]?.kind !== 'kept');
  return failed.includes(current) ? current : (failed[0] ?? current);
}

async function outcomesOf(simulator: Simulator, { design }: LinkedDesign) {
  return (await sendRequest(simulator, { type: 'badDays', design })).outcomes;
}

async function storyOf(simulator: Simulator, trial: LinkedDesign) {
  return (await sendRequest(simulator, { type: 'story', trial, shown: SHOWN_IN_WORKBENCH })).story;
}
