/** The part of a lesson that a branch or another document shows. Fields are copied by name, so a new one stays behind until it is listed here. */
import type { CommandNumber } from '#base/ids';
import { TITLE_LENGTH_MAX } from '#base/limits';
import { firstSentence } from '#base/i18n/words';
import { readTryPosition } from '#base/input/try-position';
import { commandNumberOfLabel, lessonStepsOf } from '#documents/lessons/check';
import { withUsedPictures } from '#documents/lessons/document';
import { without } from '#documents/lessons/edit';
import { indexOfStep } from '#documents/lessons/find-step';
import type { LessonStep, Question, Scenario } from '#documents/lessons/scenario';
import { choicesOf, leavesStage, shownBlocks } from '#documents/lessons/slide';

/** What the includes of `document` show of a lesson. Of a step that they fast-forward, that is the headline, and of one that they retell, no words. */
export function includedPartOf(lesson: Scenario, document: Scenario): Scenario {
  const { named, last, lastOmitted, played, questions, hasTryIt } = shownIn(lesson, document);
  // A label is often made from the step's heading.
  const labels = new Map<string, string>();
  // A step without a name is shown under its label.
  const unnamed = new Set(
    lessonStepsOf(lesson).flatMap(({ commandNumber, step }) =>
      played.has(commandNumber) && step.name === undefined ? step.label : [],
    ),
  );
  for (const { commandNumber, step } of lessonStepsOf(lesson)) {
    let label = `step-${commandNumber}`;
    while (named.has(label) || unnamed.has(label)) label += '-';
    labels.set(
      step.label,
      unnamed.has(step.label) || named.has(step.label.toLowerCase()) ? step.label : label,
    );
  }
  const labelOf = (label: string): string => labels.get(label) ?? label;

  const part = without(firstCommandsOf(lesson, last), 'lessons');
  // Only the fetches that lead into a lesson about them play under its first caption.
  const hasLeadIn = lessonStepsOf(part)
    .slice(0, 3)
    .some(({ step }) => step.subject?.topics?.includes('fetch'));
  const captionOf = (text: string, at: CommandNumber): string => {
    if (played.has(at)) return text;
    if (at > lastOmitted || (at === 0 && !hasLeadIn)) return '';
    // A caption also stays while the talk waits for the question, or plays the lead-in, that comes next.
    return (at === 0 ? played : questions).has(at + 1) ? text : firstSentence(text);
  };
  const shown = (step: LessonStep, at: CommandNumber): LessonStep => {
    const { label, name, text, subject, blocks } = step;
    const isNamed =
      name !== undefined && named.has(name.toLowerCase()) && !named.has(label.toLowerCase());
    return {
      label: labelOf(label),
      ...((played.has(at) || isNamed) && name !== undefined && { name }),
      text: captionOf(text, at),
      ...(subject && { subject }),
      ...(played.has(at) && blocks && { blocks }),
    };
  };
  const asked = ({ ask, corrects, about, choices }: Question): Question => ({
    ask,
    ...(corrects && { corrects }),
    about: 'sentAt' in about ? { ...about, sentAt: labelOf(about.sentAt) } : about,
    choices: choices.map(({ answer }) => ({ answer })),
  });
  const tryIt = hasTryIt ? lesson.tryIt : undefined;
  const [all, kept] = [highlightsOf(lesson), highlightsOf(part)];
  return withUsedPictures({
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
  });
}

/**
 * The title under which a document carries a lesson. The audience reads the lesson's own only where `withOrigin` in
 * `app/show/cues/list.ts` has no heading to name another run by.
 */
export function titleShownIn(lesson: Scenario, document: Scenario): string {
  const steps = lessonStepsOf(document).map(({ step }) => step);
  const including = steps.filter(({ include }) => include?.scenario === lesson.id);
  const cueNames = lessonStepsOf(lesson).map(({ step }) => step.name ?? step.label);
  const hasHeading = ({ name, label, text }: LessonStep) =>
    name !== undefined && name !== label && text === '' && !cueNames.includes(name);
  const hasOwnCluster = steps.slice(1).some((step) => !leavesStage(step));
  if (hasOwnCluster && !including.every(hasHeading)) return lesson.title;
  return including[0]?.name?.slice(0, TITLE_LENGTH_MAX).trim() || document.title;
}

/** What the includes of a document reach in a lesson, as in `app/show/cues/included-cues.ts`. */
function shownIn(lesson: Scenario, document: Scenario) {
  const steps = lessonStepsOf(lesson);
  const commandNumberOf = (given: string): CommandNumber | undefined =>
    steps[
      indexOfStep(
        steps.map(({ step }) => step),
        given,
      )
    ]?.commandNumber;
  const shown = {
    /** The labels and names by which includes refer to steps, in lower case. */
    named: new Set<string>(),
    last: 0,
    /** The last step that comes before an include, and so may be fast-forwarded. */
    lastOmitted: -1,
    /** The commands that play with their own captions, and those before which a question is asked. */
    played: new Set<CommandNumber>(),
    questions: new Set<CommandNumber>(),
    hasTryIt: false,
  };
  let seen = 0;
  for (const { step, isConsequence } of consequencesIn(document)) {
    const { scenario, from, to } = step.include ?? {};
    if (scenario !== lesson.id) continue;
    for (const given of [from, to]) if (given !== undefined) shown.named.add(given.toLowerCase());
    if (lesson.tryIt !== undefined && to !== undefined && readTryPosition(to) !== null) {
      shown.hasTryIt = true;
      continue;
    }
    const first = from === undefined ? 0 : commandNumberOf(from);
    const last = to === undefined ? lesson.steps.length : commandNumberOf(to);
    if (first === undefined || last === undefined || first > last) continue;
    const before =
      isConsequence && first === last && seen < last
        ? seen
        : (steps.findLast(({ commandNumber }) => commandNumber < first)?.commandNumber ?? -1);
    for (let at = before + 1; at <= last && step.text === ''; at += 1) {
      shown.played.add(at);
      if (lesson.steps[at - 1]?.question) shown.questions.add(at);
    }
    shown.last = Math.max(shown.last, last);
    shown.lastOmitted = Math.max(shown.lastOmitted, before);
    if (!isConsequence) seen = last;
  }
  return shown;
}

/** A document's steps, each with whether it is the consequence of a decision's choice. */
function consequencesIn(document: Scenario) {
  let choices = 0;
  return lessonStepsOf(document).map(({ step }) => {
    const { slide: kind, blocks = [], include, replay } = step;
    const isConsequence = choices > 0 && kind === undefined && (include ?? replay) !== undefined;
    if (kind === undefined) choices = isConsequence ? choices - 1 : 0;
    else choices = choicesOf({ kind, heading: '', blocks: shownBlocks(blocks, {}) }).length;
    return { step, isConsequence };
  });
}

/** What is needed to play and draw a lesson up to a command. */
export function firstCommandsOf(lesson: Scenario, last: CommandNumber): Scenario {
  const { id, number, chapter, title, modelId, internals, withholds, config, start } = lesson;
  const { pictures, lessons } = lesson;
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
    ...(pictures && { pictures }),
    ...(lessons && { lessons }),
  };
}

function highlightsOf(lesson: Scenario): readonly string[] {
  return lessonStepsOf(lesson).flatMap(({ step }) => step.subject?.topics ?? []);
}
