import * as v from 'valibot';
import type { StepNumber } from '../../core/ids';
import type { ProbeValue } from '../../lessons/scenario';
import type { QuestionInfo } from '../../worker/protocol';
import { readSaved, writeSaved } from '../ui/local-storage';

const KEY = 'isrscope.answers/1';

const firstAnswer = v.object({
  /** `given` and `right` are the JSON of a choice's value, which is the same in every language. */
  given: v.string(),
  right: v.string(),
  /** The frame at which the question is asked. */
  frame: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
});

export type FirstAnswer = v.InferOutput<typeof firstAnswer>;

/** The first answer to each prediction. It is saved in localStorage if the browser allows that. */
export class FirstAnswers {
  private answers = readAnswers();

  of(scenarioId: string, step: StepNumber): FirstAnswer | null {
    return this.answers.get(keyOf(scenarioId, step)) ?? null;
  }

  /** Does nothing if the question was answered before, because a second answer is no prediction. */
  remember(
    scenarioId: string,
    { step, choices, right, askedAt }: QuestionInfo,
    answer: ProbeValue,
  ): void {
    // Another tab may have saved answers in the meantime.
    this.answers = new Map([...this.answers, ...readAnswers()]);
    if (this.of(scenarioId, step) !== null) return;
    this.answers.set(keyOf(scenarioId, step), {
      given: JSON.stringify(answer),
      right: JSON.stringify(choices[right]?.answer),
      frame: askedAt,
    });
    writeSaved(KEY, JSON.stringify(Object.fromEntries(this.answers)));
  }
}

function keyOf(scenarioId: string, step: StepNumber): string {
  return `${scenarioId} ${step}`;
}

/** A damaged entry is left out, and the others are kept. */
function readAnswers(): Map<string, FirstAnswer> {
  try {
    const stored = v.parse(v.record(v.string(), v.unknown()), JSON.parse(readSaved(KEY) ?? '{}'));
    return new Map(
      Object.entries(stored).flatMap(([key, answer]) =>
        v.is(firstAnswer, answer) ? [[key, answer] as const] : [],
      ),
    );
  } catch {
    return new Map();
  }
}
