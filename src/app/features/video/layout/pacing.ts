import { firstIndex } from '../../../../core/first-index';
import type { FrameIndex, Ms } from '../../../../core/ids';
import type { StepInfo, QuestionInfo } from '../../../../worker/protocol';
import { charactersOf } from '../../../../i18n/characters';
import { letterOf, type VideoScript, type Shot, type Caption, type Span } from './script';
import { spreadOver, totalMs } from './spread';
import { mostImportant } from '../../../../engine/importance';

/** Durations in ms of video at pace 1. */
const TITLE_MS = 3_000;
/** The least time for which a step's still stays after its motion, and the same for frames without narration. */
const HOLD_MS = 2_000;
const REST_MS = 700;
const BREATH_MS = 900;
/** 16 to 17 letters a second, what captions are commonly set to. */
const READ_MS_PER_LETTER = 60;
const READ_LEAST_MS = 1_600;
const LAST_MS = 1_500;
/** A slider takes about this long from end to end, without its pauses. */
const SWEEP_MS = 10_000;
/** The pause for a prediction, in whole seconds; it does not follow the pace. */
const PAUSE_SECONDS = 5;

/** How long a text takes to read, in ms. */
export function readingMs(text: string): Ms {
  return Math.max(READ_LEAST_MS, charactersOf(text) * READ_MS_PER_LETTER);
}

/** A question with its choices, as one line of text. */
export function questionText({ ask, choices }: QuestionInfo): string {
  return `${ask} ${choices.map(({ label }, at) => `${letterOf(at)}: ${label}`).join(' · ')}`;
}

/** Frames that belong together: `from` inclusive, `to` inclusive. */
interface Part {
  readonly from: FrameIndex;
  readonly to: FrameIndex;
  readonly beat: StepInfo | null;
  readonly answers: QuestionInfo | null;
  readonly asks: QuestionInfo | null;
}

/** The run, split wherever a step ends or a question is asked or answered. */
function partsOf({ frames, beats, questions }: VideoScript): readonly Part[] {
  const last = frames.length - 1;
  const beatAt = new Map(beats.map((beat) => [beat.frame, beat] as const));
  const ends = new Set([
    ...beats.map(({ frame }) => frame),
    ...questions.flatMap(({ askedAt, answeredAt }) => [askedAt, answeredAt]),
    last,
  ]);
  let from = 0;
  return [...ends]
    .sort((one, other) => one - other)
    .map((to) => {
      const part = {
        from,
        to,
        beat: beatAt.get(to) ?? null,
        answers: questions.find(({ answeredAt }) => answeredAt === to) ?? null,
        asks: questions.find(({ askedAt }) => askedAt === to) ?? null,
      };
      from = to + 1;
      return part;
    });
}

/**
 * The shots of a video in order: the title, each step's motion for as long as its narration takes to read and then its
 * still, a pause after each fault, and five seconds for each question before its answer. `pace` 2 is twice as fast.
 * Throws a RangeError if the pace is not positive.
 */
export function shotsOf(script: VideoScript, pace: number): readonly Shot[] {
  if (!(pace > 0)) throw new RangeError(`the pace ${pace} is not positive`);
  const shots: Shot[] = [];
  const first = script.beats[0]?.name ?? script.scenario.title;
  let chapter = first;
  const add = (shot: Cut): void => {
    if (shot.ms > 0) shots.push({ chapter, ...shot });
  };
  add({ ms: TITLE_MS, frame: 0, moves: false, words: { kind: 'title' } });
  for (const part of partsOf(script)) {
    chapter = chapterOf(script, part) ?? chapter;
    const cuts = script.isSweep
      ? regionShots(script, part)
      : partShots(script, part, shots.at(-1)?.words);
    for (const shot of cuts) add(shot);
    for (const shot of part.asks === null ? [] : questionShots(part.asks, part.to)) add(shot);
  }
  if (script.takeaway !== undefined) {
    const frame = script.frames.length - 1;
    const words: Caption = { kind: 'text', text: script.takeaway, at: frame, letter: null };
    add({ ms: readingMs(script.takeaway), frame, moves: false, words });
  }
  const end = shots.at(-1);
  if (end !== undefined) shots[shots.length - 1] = { ...end, ms: end.ms + LAST_MS };
  return shots.map((shot) =>
    shot.words.kind === 'question' && shot.words.left !== null
      ? shot
      : { ...shot, ms: shot.ms / pace },
  );
}

/** The name of the step that a part ends with or leads to; null after the last step. */
function chapterOf({ beats }: VideoScript, { to }: Part): string | null {
  return beats[firstIndex(0, beats.length, (at) => (beats[at]?.frame ?? 0) >= to)]?.name ?? null;
}

type Cut = Omit<Shot, 'chapter'>;

/** One caption is shown from a part's first motion to the end of its still. */
function partShots(script: VideoScript, part: Part, earlier: Caption | undefined): readonly Cut[] {
  const { to, beat } = part;
  const own = captionOf(script, part);
  // Time that passes without an event needs no new caption.
  const keepsCaption = own === null && earlier?.kind === 'text';
  const words = own ?? (keepsCaption ? earlier : headlineAt(script, to));
  const readMs = keepsCaption ? 0 : readingMs(words.text);
  const motion = motionShots(script, part, words, readMs);
  const leastMs = (beat?.text ?? null) === null ? REST_MS : HOLD_MS;
  const ms = Math.max(leastMs, readMs - motion.reduce((sum, shot) => sum + shot.ms, 0));
  return [...motion, { ms, frame: to, moves: false, words }];
}

/** The slider pauses where it enters a region until the headline has been read, and then crosses the region. */
function regionShots(script: VideoScript, { from, to, beat }: Part): readonly Cut[] {
  const headline = headlineAt(script, from);
  const words = { ...headline, text: beat?.text ?? headline.text };
  const ms = Math.max(SWEEP_MS / script.frames.length, readingMs(words.text) / (to - from));
  return [
    { ms: readingMs(headline.text), frame: from, moves: false, words: headline },
    ...Array.from({ length: to - from }, (_, at) => ({
      ms,
      frame: from + 1 + at,
      moves: false,
      words,
    })),
  ];
}

type TextCaption = Extract<Caption, { kind: 'text' }>;

/** The step's narration, or else the part's most important event; null if only time passes between two steps. */
function captionOf(script: VideoScript, { from, to, beat, answers }: Part): TextCaption | null {
  const frames = script.frames.slice(from, to + 1);
  const importances = frames.map(({ importance }) => importance);
  const main = frames[mostImportant(importances, { from: 0, to: frames.length }) ?? -1];
  if (beat === null && answers === null) {
    return main === undefined
      ? null
      : { kind: 'text', text: main.sentence, at: main.index, letter: null };
  }
  const last = headlineAt(script, to);
  const letter = answers === null ? null : letterOf(answers.right);
  return { ...last, text: beat?.text ?? main?.sentence ?? last.text, letter };
}

function headlineAt({ frames }: VideoScript, at: FrameIndex): TextCaption {
  const frame = frames[at];
  return { kind: 'text', text: frame?.headline ?? frame?.sentence ?? '', at, letter: null };
}

/** The transitions to a part's frames, spread over `targetMs`, with a pause after each fault on the way. */
function motionShots(script: VideoScript, part: Part, words: Caption, targetMs: Ms): Cut[] {
  const from = Math.max(1, part.from);
  const transitions = script.durations
    .slice(from, part.to + 1)
    .map((ms, at): readonly Span[] => script.spans?.[from + at] ?? [{ ms, kind: 'unknown' }]);
  const msOf = spreadOver(transitions.flat(), targetMs);
  return transitions.flatMap((spans, at) => {
    const frame = from + at;
    const wholeMs = totalMs(spans);
    let doneMs = 0;
    const shots = spans.map((span): Cut => {
      const progress = [doneMs / wholeMs, (doneMs + span.ms) / wholeMs] as const;
      doneMs += span.ms;
      return { ms: msOf(span), frame, moves: true, progress, words };
    });
    // A network partition is several faults in a row, and gets one pause.
    const pauses = frame < part.to && isFault(script, frame) && !isFault(script, frame + 1);
    return pauses ? [...shots, { ms: BREATH_MS, frame, moves: false, words }] : shots;
  });
}

function isFault({ faults }: VideoScript, frame: FrameIndex): boolean {
  return faults[firstIndex(0, faults.length, (at) => (faults[at] ?? 0) >= frame)] === frame;
}

/** A question: as long as it takes to read, then five seconds that are counted down. */
function questionShots(question: QuestionInfo, frame: FrameIndex): readonly Cut[] {
  const at = question.askedAt;
  const shot = (ms: Ms, left: number | null): Cut => ({
    ms,
    frame,
    moves: false,
    words: { kind: 'question', at, left },
  });
  const pause = Array.from({ length: PAUSE_SECONDS }, (_, second) =>
    shot(1_000, PAUSE_SECONDS - second),
  );
  return [shot(readingMs(questionText(question)), null), ...pause];
}
