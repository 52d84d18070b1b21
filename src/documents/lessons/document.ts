// A lesson as a document, whose steps can have notes, blocks and pictures.
import { mapKeys } from 'es-toolkit';
import { lessonStepsOf } from './check';
import { without } from './edit';
import type { Block, LessonStep, Scenario } from './scenario';

export function withEachStep(lesson: Scenario, change: (step: LessonStep) => LessonStep): Scenario {
  return {
    ...lesson,
    start: change(lesson.start),
    steps: lesson.steps.map((each) => (each.beat ? { ...each, beat: change(each.beat) } : each)),
  };
}

/** Without the pictures that none of its steps shows. */
export function withUsedPictures(lesson: Scenario): Scenario {
  const used = lessonStepsOf(lesson)
    .flatMap(({ step }) => step.blocks ?? [])
    .flatMap((block) => (block.of === 'picture' ? block.name : []));
  const pictures = Object.entries(lesson.pictures ?? {}).filter(([name]) => used.includes(name));
  if (pictures.length === 0) return without(lesson, 'pictures');
  return { ...lesson, pictures: Object.fromEntries(pictures) };
}

/** With a number in the place of each picture's name, which is often its path on the author's computer. */
export function withNumberedPictures(lesson: Scenario): Scenario {
  if (lesson.pictures === undefined) return lesson;
  const names = Object.keys(lesson.pictures);
  const numbered = (name: string) => `picture-${names.indexOf(name) + 1}`;
  const renamed = (block: Block) =>
    block.of === 'picture' ? { ...block, name: numbered(block.name) } : block;
  return {
    ...withEachStep(lesson, (step) =>
      step.blocks ? { ...step, blocks: step.blocks.map(renamed) } : step,
    ),
    pictures: mapKeys(lesson.pictures, (_, name) => numbered(name)),
  };
}

/** Whether it is written to be presented: it begins with a slide, or includes steps of other scenarios. */
export function isTalk(lesson: Scenario): boolean {
  const includes = lessonStepsOf(lesson).some(({ step }) => step.include !== undefined);
  return includes || lesson.start.slide !== undefined;
}
