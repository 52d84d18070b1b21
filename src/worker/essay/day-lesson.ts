/** A day as a lesson, whose steps have the captions of the day's story. */
import { MORNING, type Trial } from '../../content/essay/bad-days';
import type { LinkedDesign } from '../../content/essay/design-link';
import { DAY_LABELS, type FIGURE_LESSONS } from '../../content/essay/figure-lessons';
import { SHOWN_IN_WORKBENCH, storyRequest, type Shown } from '../../content/essay/figures';
import { designs } from '../../content/essay/messages/designs';
import type { NamedSubject } from '../../core/subject';
import { paragraph } from '../../i18n/words';
import { beatAt, splitAt, withBeat } from '../../lessons/edit';
import { breaksOf } from '../../lessons/problems';
import type { Scenario } from '../../lessons/scenario';
import { lessonFromRun } from '../lessons/from-run';
import { replayLesson } from '../lessons/replay-lesson';
import { cutAt, replayOf } from '../lessons/review';
import { designTalk as t } from '../messages/design-talk';
import type { Story } from '../protocol/essay';
import { topicsOf } from './figure-frames';
import { stepName } from './step-name';
import { replayTrial } from './replay';
import { storyOf } from './story';

/** Captions that follow each other this quickly share a step, as far as they fit. */
const SUCCESSION_MS = 500;
const STEP_CAPTIONS_MAX = 3;

export function dayLesson(trial: LinkedDesign): Promise<Scenario> {
  return lessonOf(t().title(designs()[trial.day]), trial, SHOWN_IN_WORKBENCH);
}

/** Like its figure, it leaves out the marks that have not been invented yet. */
export async function figureLesson({
  id,
  figure,
  option,
  title,
}: (typeof FIGURE_LESSONS)[number]): Promise<Scenario> {
  const { trial, shown } = storyRequest(figure, option);
  const topics = topicsOf(shown);
  const marks = ['isr', 'minIsr', 'highWatermark', 'uncommitted'] as const;
  const subject = { topics: [...topics, 'network'] } as const;
  return {
    // A handout shows only the last step, whose name must therefore say which choice led there.
    ...(await lessonOf(title(), trial, shown, { subject, lastName: title() })),
    id,
    withholds: marks.filter((mark) => !topics.includes(mark)),
  };
}

async function lessonOf(
  title: string,
  trial: Trial,
  shown: Shown,
  { lastName = t().outcomeName, ...staging }: { lastName?: string; subject?: NamedSubject } = {},
): Promise<Scenario> {
  const track = await replayTrial(trial);
  const story = await storyOf(trial, shown);
  const passages = passagesOf(story);
  let lesson = lessonFromRun(title, track, null);
  lesson = withBeat(lesson, MORNING.length, {
    ...staging,
    label: DAY_LABELS.first,
    name: t().morningName,
    text: t().morning,
  });
  lesson = withBeat(lesson, lesson.steps.length, {
    ...staging,
    label: DAY_LABELS.last,
    name: lastName,
    text: story.result,
  });
  // From the end, so that the earlier cuts stay valid.
  for (const [at, { last, texts }] of [...passages.entries()].reverse()) {
    const frame = track.lastFrameOf(MORNING.length) + last;
    const cut = cutAt(track, frame);
    lesson = splitAt(lesson, cut);
    const later = beatAt(lesson, cut.step);
    lesson = withBeat(lesson, cut.step, {
      label: `step-${at + 1}`,
      name: stepName(story.frames.slice(passages[at - 1]?.last ?? 0, last + 1), track.commands),
      ...staging,
      ...later,
      text: paragraph(texts.concat(later?.text ?? [])),
    });
  }
  return { ...lesson, breaks: breaksOf(lesson, replayOf(await replayLesson(lesson))) };
}

function passagesOf({ captions, frames }: Story) {
  const timeAt = (position: number): number => frames[position]?.view.nowMs ?? 0;
  const passages: { last: number; texts: readonly string[] }[] = [];
  for (const { first, last, text } of captions) {
    const open = passages.at(-1);
    if (
      open !== undefined &&
      open.texts.length < STEP_CAPTIONS_MAX &&
      timeAt(first) - timeAt(open.last) < SUCCESSION_MS
    )
      Object.assign(open, { last, texts: [...open.texts, text] });
    else passages.push({ last, texts: [text] });
  }
  return passages;
}
