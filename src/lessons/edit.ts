import { isLive, type Command } from '#core/command';
import type { Ms, CommandNumber } from '#core/ids';
import { CLUSTER_COMMAND_MS_MAX } from '#core/limits';
import type { NamedSubject } from '#core/subject';
import type { LessonStep, Question, Scenario } from './scenario';
import type { TryIt } from './try-it/try-it';

/** Changes to a lesson. Each returns a new lesson. Command 0 is the opening, so `steps[0]` has command 1. */

type LessonCommand = Scenario['steps'][number];

/** A moment of the run: the end of a command, or a point inside a command that advances the clock. */
export interface Cut {
  readonly commandNumber: CommandNumber;
  /** The time into the command, and how many messages and timers of the last ms come before the point. */
  readonly inside: { readonly ms: Ms; readonly stopAfter?: number } | null;
}

export function stepAt(lesson: Scenario, commandNumber: CommandNumber): LessonStep | undefined {
  return commandNumber === 0 ? lesson.start : lesson.steps[commandNumber - 1]?.beat;
}

/**
 * Makes command `cut.commandNumber` end at the cut, by splitting it in two if necessary. The same things happen at the same
 * times afterwards. The caption and the question stay with the second part, which ends where the command did.
 */
export function splitAt(lesson: Scenario, { commandNumber, inside }: Cut): Scenario {
  const whole = lesson.steps[commandNumber - 1];
  if (inside === null || whole === undefined) return lesson;
  // In MiniKafka, only a live command writes and reads by itself.
  const live = isLive(whole.command) ? ({ live: true } as const) : {};
  const first: LessonCommand = { command: { type: 'advanceClock', ...inside, ...live } };
  const rest: LessonCommand = { ...whole, command: restOf(whole.command, inside) };
  return { ...lesson, steps: lesson.steps.toSpliced(commandNumber - 1, 1, first, rest) };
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

export function withStep(
  lesson: Scenario,
  commandNumber: CommandNumber,
  step: LessonStep,
): Scenario {
  return commandNumber === 0
    ? { ...lesson, start: step }
    : change(lesson, commandNumber, (old) => ({ ...old, beat: step }));
}

/** An empty list makes that part of the subject automatic. */
export function withSubject(
  lesson: Scenario,
  commandNumber: CommandNumber,
  { topics = [], brokers = [], metrics = [] }: NamedSubject,
): Scenario {
  const step = stepAt(lesson, commandNumber);
  if (step === undefined) return lesson;
  const named = Object.entries({ topics, brokers, metrics }).filter(([, list]) => list.length > 0);
  const subject: NamedSubject = Object.fromEntries(named);
  return withStep(
    lesson,
    commandNumber,
    named.length === 0 ? without(step, 'subject') : { ...step, subject },
  );
}

/** Null removes the question. */
export function withQuestion(
  lesson: Scenario,
  commandNumber: CommandNumber,
  question: Question | null,
): Scenario {
  return change(lesson, commandNumber, (old) =>
    question === null ? without(old, 'question') : { ...old, question },
  );
}

/** Removes a step's caption and question. Its command stays. */
export function unmark(lesson: Scenario, commandNumber: CommandNumber): Scenario {
  return change(lesson, commandNumber, ({ command }) => ({ command }));
}

export function withCommand(
  lesson: Scenario,
  commandNumber: CommandNumber,
  command: Command,
): Scenario {
  return change(lesson, commandNumber, (old) => ({ ...old, command }));
}

/** The command becomes command `cut.commandNumber + 1`. */
export function insertCommand(lesson: Scenario, cut: Cut, command: Command): Scenario {
  const split = splitAt(lesson, cut);
  return { ...split, steps: split.steps.toSpliced(cut.commandNumber, 0, { command }) };
}

/** Removes a command. Its caption and its question are kept in `unplaced`. */
export function removeCommand(lesson: Scenario, commandNumber: CommandNumber): Scenario {
  const removed = lesson.steps[commandNumber - 1];
  if (removed === undefined) return lesson;
  const shorter = { ...lesson, steps: lesson.steps.toSpliced(commandNumber - 1, 1) };
  if (removed.beat === undefined && removed.question === undefined) return shorter;
  return { ...shorter, unplaced: [...(lesson.unplaced ?? []), without(removed, 'command')] };
}

/** Gives an unplaced caption and question to a command that has neither. */
export function place(lesson: Scenario, index: number, commandNumber: CommandNumber): Scenario {
  const narration = lesson.unplaced?.[index];
  return discardUnplaced(
    change(lesson, commandNumber, (old) => ({ ...old, ...narration })),
    index,
  );
}

export function discardUnplaced(lesson: Scenario, index: number): Scenario {
  const unplaced = lesson.unplaced?.toSpliced(index, 1) ?? [];
  return unplaced.length === 0 ? without(lesson, 'unplaced') : { ...lesson, unplaced };
}

/** Makes command `from`, with its caption and question, command `to`. */
export function moveCommand(lesson: Scenario, from: CommandNumber, to: CommandNumber): Scenario {
  const moved = lesson.steps[from - 1];
  if (moved === undefined || to < 1 || to > lesson.steps.length) return lesson;
  return { ...lesson, steps: lesson.steps.toSpliced(from - 1, 1).toSpliced(to - 1, 0, moved) };
}

/**
 * Moves a command to another time, and leaves the other commands at theirs. `endsMs` has the time at which each command
 * ends, starting with the opening. A time after the end of the run extends the run, by at most one clock command.
 */
export function moveToTime(
  lesson: Scenario,
  from: CommandNumber,
  { atMs, endsMs }: { atMs: Ms; endsMs: readonly Ms[] },
): { readonly lesson: Scenario; readonly commandNumber: CommandNumber } {
  // After everything else that happens at that time.
  const previous = Math.max(
    0,
    endsMs.findLastIndex((endMs) => endMs <= atMs),
  );
  const ms = Math.min(atMs - (endsMs[previous] ?? 0), CLUSTER_COMMAND_MS_MAX);
  let split = lesson;
  if (ms > 0 && previous < lesson.steps.length) {
    split = splitAt(lesson, { commandNumber: previous + 1, inside: { ms } });
  } else if (ms > 0) {
    split = insertCommand(
      lesson,
      { commandNumber: previous, inside: null },
      { type: 'advanceClock', ms },
    );
  }
  const added = split === lesson ? 0 : 1;
  const commandNumber = previous + added + (from > previous ? 1 : 0);
  return {
    lesson: moveCommand(split, from > previous ? from + added : from, commandNumber),
    commandNumber,
  };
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

function change(
  lesson: Scenario,
  commandNumber: CommandNumber,
  changed: (old: LessonCommand) => LessonCommand,
): Scenario {
  return {
    ...lesson,
    steps: lesson.steps.map((old, index) => (index + 1 === commandNumber ? changed(old) : old)),
  };
}
