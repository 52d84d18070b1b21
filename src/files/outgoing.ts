/**
 * What a link or an HTML file carries of a talk or a lesson: only what it shows. A saved file has everything instead.
 * Fields are copied by name, so a new one stays behind until it is listed here.
 */
import type { CommandNumber } from '#core/ids';
import { firstSentence } from '#i18n/words';
import { TRY_LABEL } from '#input/try-position';
import { commandNumberOfLabel, lessonStepsOf } from '#lessons/check';
import { without } from '#lessons/edit';
import { choiceOf, isStep, type PlaylistItem } from '#lessons/playlist';
import type { LessonStep, Question, Scenario } from '#lessons/scenario';
import { writeLesson } from './lesson-format';
import { readAs, type Source } from './read-file';
import { writePlaylist } from './write-playlist';

/** What the sender has asked to send along. */
export interface Sending {
  readonly withNotes: boolean;
}

/** A lesson without what only its editor shows. */
export function outgoingLesson(lesson: Scenario): Scenario {
  return without(without(lesson, 'unplaced'), 'afterEnd');
}

/** What a branch shows of its lesson, with which it shares `shared` commands. That is null if their configurations differ. */
export function lessonOfBranch(
  lesson: Scenario,
  { shared, showsConclusion }: { shared: CommandNumber | null; showsConclusion: boolean },
): Scenario {
  const { conclusion } = lesson;
  const part = firstCommandsOf(lesson, shared ?? 0);
  if (shared === null)
    return { ...part, start: { label: 'start', text: '' }, opensAt: 'start', breaks: [] };
  return { ...part, ...(showsConclusion && conclusion && { conclusion }) };
}

/** The text that a link or an HTML file carries of a talk's file. Throws FileError. */
export function outgoingTalk(source: Source, { withNotes }: Sending): string {
  const { title, items, lessons } = readAs('playlist', source);
  const used = lessons.filter(({ id }) => items.filter(isStep).some((of) => of.scenarioId === id));
  return writePlaylist(
    { title, items: withNotes ? items : items.map((item) => ({ ...item, note: '' })) },
    used.map((lesson) => writeLesson(lessonOfTalk(lesson, items))),
  );
}

/** What a talk shows of a lesson. Of a step that it fast-forwards, that is the headline. */
export function lessonOfTalk(lesson: Scenario, items: readonly PlaylistItem[]): Scenario {
  const named = items.filter(isStep).filter(({ scenarioId }) => scenarioId === lesson.id);
  const { played, questions } = playedIn(lesson, items);
  const taken = new Set(named.map(({ beat }) => beat));
  // A label is often made from the step's heading.
  const labels = new Map<string, string>();
  for (const { commandNumber, step } of lessonStepsOf(lesson)) {
    let label = `step-${commandNumber}`;
    while (taken.has(label)) label += '-';
    labels.set(step.label, taken.has(step.label) ? step.label : label);
  }
  const labelOf = (label: string): string => labels.get(label) ?? label;

  const part = firstCommandsOf(lesson, Math.max(0, ...played));
  // Only the fetches that lead into a lesson about them play under its first caption.
  const hasLeadIn = lessonStepsOf(part)
    .slice(0, 3)
    .some(({ step }) => step.subject?.topics?.includes('fetch'));
  const captionOf = (text: string, at: CommandNumber): string => {
    if (played.has(at)) return text;
    if (at === 0 && !hasLeadIn) return '';
    // A caption also stays while the talk waits for the question, or plays the lead-in, that comes next.
    return (at === 0 ? played : questions).has(at + 1) ? text : firstSentence(text);
  };
  const shown = ({ label, name, text, subject }: LessonStep, at: CommandNumber): LessonStep => ({
    label: labelOf(label),
    ...(played.has(at) && name !== undefined && { name }),
    text: captionOf(text, at),
    ...(subject && { subject }),
  });
  const asked = ({ ask, corrects, about, choices }: Question): Question => ({
    ask,
    ...(corrects && { corrects }),
    about: 'sentAt' in about ? { ...about, sentAt: labelOf(about.sentAt) } : about,
    choices: choices.map(({ answer }) => ({ answer })),
  });
  const tryIt = taken.has(TRY_LABEL) ? lesson.tryIt : undefined;
  const [all, kept] = [highlightsOf(lesson), highlightsOf(part)];
  return {
    ...part,
    // A Try it shows every mark that any step of its lesson has introduced.
    ...(tryIt &&
      part.withholds && {
        withholds: part.withholds.filter((mark) => kept.includes(mark) || !all.includes(mark)),
      }),
    opensAt: labelOf(part.opensAt),
    start: shown(part.start, 0),
    steps: part.steps.map(({ command, beat, question }, before) => ({
      command,
      ...(beat && { beat: shown(beat, before + 1) }),
      ...(question && questions.has(before + 1) && { question: asked(question) }),
    })),
    breaks: part.breaks.map(({ invariant, at }) => ({ invariant, at: labelOf(at) })),
    ...(tryIt && { tryIt }),
  };
}

/** The commands that a talk plays at its normal pace, and those before which it asks, as in `present/talk-order.ts`. */
function playedIn(lesson: Scenario, items: readonly PlaylistItem[]) {
  const commandNumberOf = commandNumberOfLabel(lesson);
  const steps = lessonStepsOf(lesson).map(({ commandNumber }) => commandNumber);
  const [played, questions] = [new Set<CommandNumber>(), new Set<CommandNumber>()];
  let seen = 0;
  for (const [at, item] of items.entries()) {
    const isOurs = isStep(item) && item.scenarioId === lesson.id;
    const to = isOurs ? commandNumberOf(item.beat) : undefined;
    if (to === undefined) continue;
    const isConsequence = choiceOf(items, at) !== null;
    const from = isConsequence && seen < to ? seen : (steps.findLast((step) => step < to) ?? 0);
    played.add(to);
    for (let commandNumber = from + 1; commandNumber <= to; commandNumber += 1) {
      played.add(commandNumber);
      if (lesson.steps[commandNumber - 1]?.question) questions.add(commandNumber);
    }
    if (!isConsequence) seen = to;
  }
  return { played, questions };
}

/** What is needed to play and draw a lesson up to a command. */
function firstCommandsOf(lesson: Scenario, last: CommandNumber): Scenario {
  const { id, number, chapter, title, modelId, internals, withholds, config, start } = lesson;
  const commandNumberOf = commandNumberOfLabel(lesson);
  return {
    ...{ id, number, chapter, title, summary: '', modelId },
    ...(internals && { internals }),
    ...(withholds && { withholds }),
    config,
    opensAt: start.label,
    start,
    steps: lesson.steps.slice(0, last),
    checks: [],
    breaks: lesson.breaks.filter(({ at }) => (commandNumberOf(at) ?? Infinity) <= last),
  };
}

function highlightsOf(lesson: Scenario): readonly string[] {
  return lessonStepsOf(lesson).flatMap(({ step }) => step.subject?.topics ?? []);
}
