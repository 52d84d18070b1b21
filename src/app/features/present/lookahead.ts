import type { PlaylistStep } from '../../../lessons/playlist';
import type { Language } from '../../../i18n/messages';
import type { QuestionInfo } from '../../../worker/protocol';
import { sendRequest, type Simulator } from '../../run/simulator';
import { stopsOf, stopsTo } from './stops';

/** A question of a scenario: its number from 1, and how many the scenario has. */
export interface UpcomingQuestion {
  readonly question: QuestionInfo;
  readonly number: number;
  readonly total: number;
}

/**
 * Loads later scenarios of a presentation, so that the presenter sees a question and its answer before the audience
 * does. It uses its own simulator, which must store nothing; `start` is called when it is first needed.
 */
export class Lookahead {
  private readonly start: () => Simulator;
  private simulator: Simulator | null = null;
  private turn: Promise<unknown> = Promise.resolve();

  constructor(start: () => Simulator) {
    this.start = start;
  }

  /**
   * The question that is asked on the way to the beat of an item, in a language; null: none is. Rejects with Refused
   * where the scenario cannot be opened.
   */
  questionBefore(item: PlaylistStep, language: Language): Promise<UpcomingQuestion | null> {
    // One scenario is open at a time.
    const found = this.turn.then(() => this.look(item, language));
    this.turn = found.catch(() => undefined);
    return found;
  }

  private async look(
    { scenarioId, beat }: PlaylistStep,
    language: Language,
  ): Promise<UpcomingQuestion | null> {
    const simulator = (this.simulator ??= this.start());
    await sendRequest(simulator, { type: 'language', language });
    const { run } = await sendRequest(simulator, {
      type: 'openScenario',
      scenarioId,
      at: null,
    });
    await sendRequest(simulator, { type: 'closeRun', runId: run.runId });
    const asks = stopsTo(stopsOf(run), beat).find((stop) => stop.asks !== null)?.asks ?? null;
    if (asks === null) return null;
    const { questions } = run;
    return { question: asks, number: questions.indexOf(asks) + 1, total: questions.length };
  }
}
