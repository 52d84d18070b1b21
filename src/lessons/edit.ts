import { isLive, type Command } from '#core/command';
import type { Ms, StepNumber } from '#core/ids';
import { CLUSTER_STEP_MS_MAX } from '#core/limits';
import type { NamedSubject } from '#core/subject';
import type { LessonStep, Question, Scenario } from './scenario';
import type { TryIt } from './try-it/try-it';

/** Changes to a lesson. Each returns a new lesson. Step 0 is the opening, and step N is the Nth command. */

type Step = Scenario['steps'][number];

/** A moment of the run: the end of a step, or a point inside a step that advances the clock. */
export interface Cut {
  readonly step: StepNumber;
  /** The time into the step, and how many messages and timers of the last ms come before the point. */
  readonly inside: { readonly ms: Ms; readonly stopAfter?: number } | null;
}

export function beatAt(lesson: Scenario, step: StepNumber): LessonStep | undefined {
  return step === 0 ? lesson.start : lesson.steps[step - 1]?.beat;
}

/**
 * Makes step `cut.step` end at the cut, by splitting its command in two if necessary. The same things happen at the same
 * times afterwards. The caption and the question stay with the second part, which ends where the command did.
 */
export function splitAt(lesson: Scenario, { step, inside }: Cut): Scenario {
  const whole = lesson.steps[step - 1];
  if (inside === null || whole === undefined) return lesson;
  // In MiniKafka, only a live step writes and reads by itself.
  const live = isLive(whole.command) ? ({ live: true } as const) : {};
  const first: Step = { command: { type: 'advanceClock', ...inside, ...live } };
  const rest: Step = { ...whole, command: restOf(whole.command, inside) };
  return { ...lesson, steps: lesson.steps.toSpliced(step - 1, 1, first, rest) };
}

function restOf(command: Command, { ms, stopAfter = 0 }: NonNullable<Cut['inside']>): Command {
  if (command.type === 'runUntil') {
    const limitMs = command.limitMs - ms;
    return limitMs > 0 ? { ...command, limitMs } : { type: 'advanceClock', ms: 0 };
  }
  if (command.type !== 'advanceClock') throw new RangeError(`${command.type} takes no time`);
  const rest = { ...command, ms: command.ms - ms };
  // Both parts end in the same ms, so they share its messages and timers.
  return rest.ms === 0 && command.stopAfter !== undefined
    ? { ...rest, stopAfter: Math.max(1, command.stopAfter - stopAfter) }
    : rest;
}

/** A label that no step has, and that nothing in the lesson still refers to. */
export function freeLabel(lesson: Scenario): string {
  const used = [...JSON.stringify(lesson).matchAll(/"step-(\d{1,9})"/g)];
  return `step-${Math.max(0, ...used.map(([, number]) => Number(number))) + 1}`;
}

export function withBeat(lesson: Scenario, step: StepNumber, beat: LessonStep): Scenario {
  return step === 0
    ? { ...lesson, start: beat }
    : change(lesson, step, (old) => ({ ...old, beat }));
}

/** An empty list makes that part of the subject automatic. */
export function withSubject(
  lesson: Scenario,
  step: StepNumber,
  { topics = [], brokers = [], metrics = [] }: NamedSubject,
): Scenario {
  const beat = beatAt(lesson, step);
  if (beat === undefined) return lesson;
  const named = Object.entries({ topics, brokers, metrics }).filter(([, list]) => list.length > 0);
  const subject: NamedSubject = Object.fromEntries(named);
  return withBeat(
    lesson,
    step,
    named.length === 0 ? without(beat, 'subject') : { ...beat, subject },
  );
}

/** Null removes the question. */
export function withQuestion(
  lesson: Scenario,
  step: StepNumber,
  question: Question | null,
): Scenario {
  return change(lesson, step, (old) =>
    question === null ? without(old, 'question') : { ...old, question },
  );
}

/** Removes a step's caption and question. Its command stays. */
export function unmark(lesson: Scenario, step: StepNumber): Scenario {
  return change(lesson, step, ({ command }) => ({ command }));
}

export function withCommand(lesson: Scenario, step: StepNumber, command: Command): Scenario {
  return change(lesson, step, (old) => ({ ...old, command }));
}

/** The command becomes step `cut.step + 1`. */
export function insertCommand(lesson: Scenario, cut: Cut, command: Command): Scenario {
  const split = splitAt(lesson, cut);
  return { ...split, steps: split.steps.toSpliced(cut.step, 0, { command }) };
}

/** Removes a command. Its caption and its question are kept in `unplaced`. */
export function removeCommand(lesson: Scenario, step: StepNumber): Scenario {
  const removed = lesson.steps[step - 1];
  if (removed === undefined) return lesson;
  const shorter = { ...lesson, steps: lesson.steps.toSpliced(step - 1, 1) };
  if (removed.beat === undefined && removed.question === undefined) return shorter;
  return { ...shorter, unplaced: [...(lesson.unplaced ?? []), without(removed, 'command')] };
}

/** Gives an unplaced caption and question to a step that has neither. */
export function place(lesson: Scenario, index: number, step: StepNumber): Scenario {
  const narration = lesson.unplaced?.[index];
  return discardUnplaced(
    change(lesson, step, (old) => ({ ...old, ...narration })),
    index,
  );
}

export function discardUnplaced(lesson: Scenario, index: number): Scenario {
  const unplaced = lesson.unplaced?.toSpliced(index, 1) ?? [];
  return unplaced.length === 0 ? without(lesson, 'unplaced') : { ...lesson, unplaced };
}

/** Makes step `from`, with its caption and question, step `to`. */
export function moveCommand(lesson: Scenario, from: StepNumber, to: StepNumber): Scenario {
  const moved = lesson.steps[from - 1];
  if (moved === undefined || to < 1 || to > lesson.steps.length) return lesson;
  return { ...lesson, steps: lesson.steps.toSpliced(from - 1, 1).toSpliced(to - 1, 0, moved) };
}

/**
 * Moves a command to another time, and leaves the other commands at theirs. `endsMs` has the time at which each step
 * ends, starting with the opening. A time after the end of the run extends the run, by at most one clock command.
 */
export function moveToTime(
  lesson: Scenario,
  from: StepNumber,
  { atMs, endsMs }: { atMs: Ms; endsMs: readonly Ms[] },
): { readonly lesson: Scenario; readonly step: StepNumber } {
  // After everything else that happens at that time.
  const previous = Math.max(
    0,
    endsMs.findLastIndex((endMs) => endMs <= atMs),
  );
  const ms = Math.min(atMs - (endsMs[previous] ?? 0), CLUSTER_STEP_MS_MAX);
  let split = lesson;
  if (ms > 0 && previous < lesson.steps.length) {
    split = splitAt(lesson, { step: previous + 1, inside: { ms } });
  } else if (ms > 0) {
    split = insertCommand(lesson, { step: previous, inside: null }, { type: 'advanceClock', ms });
  }
  const added = split === lesson ? 0 : 1;
  const step = previous + added + (from > previous ? 1 : 0);
  return { lesson: moveCommand(split, from > previous ? from + added : from, step), step };
}

/** A lesson without a Try it stays as it is. */
export function withTryIt(lesson: Scenario, changed: (old: TryIt) => TryIt): Scenario {
  return lesson.tryIt === undefined ? lesson : { ...lesson, tryIt: changed(lesson.tryIt) };
}

/** An object without one of its fields. */
export function without<Value extends object, Key extends keyof Value>(
  value: Value,
  key: Key,
): Omit<Value, Key> {
  return Object.fromEntries(Object.entries(value).filter(([name]) => name !== key)) as Omit<
    Value,
    Key
  >;
}

function change(lesson: Scenario, step: StepNumber, changed: (old: Step) => Step): Scenario {
  return {
    ...lesson,
    steps: lesson.steps.map((old, index) => (index + 1 === step ? changed(old) : old)),
  };
}
