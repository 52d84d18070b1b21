/**
 * Times a video. A caption lasts as long as it takes to read or to say, and the stage moves meanwhile. The question
 * stays on screen until the stage has reached its answer:
 *
 *     text    | title card | opening  | step 1       | question 5 4 3 2 1        | answer | closing card |
 *     stage                | still | motion  | still | motion | still   | motion | still  |
 */
import { firstIndex } from '../../core/first-index';
import type { FrameIndex, Ms } from '../../core/ids';
import type { StepInfo, QuestionInfo } from '../../worker/protocol';
import { charactersOf } from '../../i18n/characters';
import { videoCaptions as t } from '../messages/video-captions';
import { asSentences, closingCard, titleCard, type Card } from './cards';
import { fitInto } from './fit';
import { splitShots, videoMs } from './frames';
import {
  letterOf,
  type Line,
  type VideoScript,
  type Shot,
  type Caption,
  type Span,
} from './script';
import { spreadOver, totalMs } from './spread';
import { mostImportant } from '../../engine/importance';

/** Durations in ms of video at pace 1. */
const CARD_MS = 3_000;
/** A card with a picture, code or a QR code takes longer to look at than its text takes to read. */
const RICH_CARD_MS = 6_000;
/** The least time for which a step's still stays after its motion, and the same for frames without narration. */
const HOLD_MS = 2_000;
const REST_MS = 700;
const BREATH_MS = 900;
/** 16 to 17 letters a second, what captions are commonly set to. */
const READ_MS_PER_LETTER = 60;
const READ_LEAST_MS = 1_600;
/** How long the opening caption may keep the first step waiting. */
const OPENING_MS_MAX = 5_000;
const LAST_MS = 1_500;
/** The motion from a question to its answer is spread over this long. */
const REVEAL_MS = 4_000;
/** With a voice, it takes at most this long. */
const SILENCE_MS_MAX = 6_000;
/** The silence after a spoken line. */
const GAP_MS = 600;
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

export interface PacingOptions {
  /** The length of each line's speech by its id. A line without one lasts as long as it takes to read. */
  readonly speech?: ReadonlyMap<string, { readonly ms: Ms }> | undefined;
  /** Set if a range of frames will be taken: every frame is reached under its own step's caption, and no card closes. */
  readonly isClip?: boolean;
}

/** A shot at pace 1, before it has a chapter. */
type Cut = Omit<Shot, 'chapter'>;
type TextCaption = Extract<Caption, { kind: 'text' }>;
/** How long a line's speech lasts at pace 1; undefined if it is not spoken. */
type SpokenMs = (line: Line) => Ms | undefined;

/** The pace does not change a voice, so this undoes the later division by it. */
function spokenMsOf(pace: number, { speech }: PacingOptions): SpokenMs {
  return ({ id }) => {
    const ms = speech?.get(id)?.ms;
    return ms === undefined ? undefined : ms * pace + GAP_MS;
  };
}

/** The shots of a video in order. `pace` 2 is twice as fast. Throws a RangeError if the pace is not positive. */
export function shotsOf(
  script: VideoScript,
  pace: number,
  options: PacingOptions = {},
): readonly Shot[] {
  if (!(pace > 0)) throw new RangeError(`the pace ${pace} is not positive`);
  const spokenMs = spokenMsOf(pace, options);
  const isWholeLesson = script.isLesson === true && options.isClip !== true;
  const shots: Shot[] = [];
  let chapter = script.beats[0]?.name ?? script.scenario.title;
  const add = (cuts: readonly Cut[]): void => {
    for (const cut of cuts) if (cut.ms > 0) shots.push({ chapter, ...cut });
  };
  add([cardCut(titleCard(script), 'title', spokenMs)]);
  for (const part of partsOf(script)) {
    const { to, beat, asks, answers } = part;
    const isUnnarrated = beat === null && answers === null;
    if (script.isLesson && isUnnarrated && asks !== null) {
      add(questionShots(script, part, asks, spokenMs));
      continue;
    }
    if (isWholeLesson && isUnnarrated) break;
    const previous = shots.at(-1);
    let cuts: readonly Cut[];
    if (script.isSweep) cuts = regionShots(script, part, spokenMs);
    else if (answers !== null) {
      // A step's name can give the answer away too, so its chapter starts afterwards.
      const words: Caption = { kind: 'question', at: answers.askedAt, left: null };
      const motion = motionShots(script, part, words, REVEAL_MS);
      add([
        ...fitInto(motion, options.speech ? SILENCE_MS_MAX : Infinity),
        { ms: REST_MS, frame: to, moves: false, words },
      ]);
      cuts = partShots(script, { ...part, from: to + 1 }, captionOf(script, part), spokenMs);
    } else if (isWholeLesson && previous?.frame === 0 && previous.words.kind === 'text') {
      const [opening, step] = overlapOpening(script, part, previous, spokenMs);
      shots.pop();
      add(opening);
      cuts = step;
    } else {
      const words = captionOf(script, part);
      // Time that passes without an event needs no new caption.
      cuts =
        words === null && previous?.words.kind === 'text'
          ? [
              ...motionShots(script, part, previous.words, 0),
              { ms: REST_MS, frame: to, moves: false, words: previous.words },
            ]
          : partShots(script, part, words, spokenMs);
    }
    chapter = chapterOf(script, part) ?? chapter;
    add(cuts);
    if (asks !== null) add(questionShots(script, { ...part, from: to + 1 }, asks, spokenMs));
  }
  if (options.isClip !== true) {
    if (script.takeaway !== undefined) chapter = t().takeaway;
    add([
      { ...cardCut(closingCard(script), 'closing', spokenMs), frame: shots.at(-1)?.frame ?? 0 },
    ]);
  }
  const end = shots.at(-1);
  if (end !== undefined) shots[shots.length - 1] = { ...end, ms: end.ms + LAST_MS };
  return shots.map((shot) =>
    shot.words.kind === 'question' && shot.words.left !== null
      ? shot
      : { ...shot, ms: shot.ms / pace },
  );
}

/** A playlist's slide as a video of its own. */
export function shotsOfCard(
  card: Card,
  pace: number,
  options: PacingOptions = {},
): readonly Shot[] {
  const cut = cardCut(card, 'slide', spokenMsOf(pace, options));
  return [{ ...cut, ms: cut.ms / pace, chapter: card.slide.heading }];
}

function cardCut(words: Card, label: string, spokenMs: SpokenMs): Cut {
  const line = { id: label, label, text: words.text };
  const { picture, code, link } = words.slide;
  const leastMs = [picture, code, link].some(Boolean) ? RICH_CARD_MS : CARD_MS;
  const ms = Math.max(leastMs, spokenMs(line) ?? readingMs(line.text));
  return { ms, frame: 0, moves: false, words, line };
}

/** The name of the step that a part ends with or leads to; null after the last step, and before an answer. */
function chapterOf({ beats, questions }: VideoScript, { to }: Part): string | null {
  const beat = beats[firstIndex(0, beats.length, (at) => (beats[at]?.frame ?? 0) >= to)];
  if (beat === undefined) return null;
  return questions.some(({ answeredAt }) => to < answeredAt && answeredAt <= beat.frame)
    ? null
    : beat.name;
}

/** One caption is shown from a part's first motion to the end of its still. */
function partShots(
  script: VideoScript,
  part: Part,
  caption: TextCaption | null,
  spokenMs: SpokenMs,
): readonly Cut[] {
  const words = caption ?? headlineAt(script, part.to);
  if (words.text === '' && part.to === 0) return [];
  const motion = motionShots(script, part, words, motionTargetMs(lineOf(part, words), spokenMs));
  return withStill(motion, part, words, spokenMs);
}

function lineOf({ to, beat }: Part, { text, letter }: TextCaption): Line {
  return {
    id: `frame ${to}`,
    label: beat?.label ?? `frame ${to}`,
    text: letter === null ? text : t().answer(letter, text),
  };
}

/** A reader looks at the still afterwards, and a listener during the last words. */
function motionTargetMs(line: Line, spokenMs: SpokenMs): Ms {
  const ms = spokenMs(line);
  return ms === undefined ? readingMs(line.text) : Math.max(ms / 2, ms - HOLD_MS);
}

/** Completes a step's motion with its still, which stays until the caption has been read or said. */
function withStill(
  motion: readonly Cut[],
  part: Part,
  words: TextCaption,
  spokenMs: SpokenMs,
): readonly Cut[] {
  const line = lineOf(part, words);
  const speechMs = spokenMs(line);
  const fitted = speechMs === undefined ? motion : fitInto(motion, motionTargetMs(line, spokenMs));
  const leastMs = speechMs !== undefined || (part.beat?.text ?? null) === null ? REST_MS : HOLD_MS;
  const ms = Math.max(leastMs, (speechMs ?? readingMs(words.text)) - videoMs(fitted));
  return startingWith(line, [...fitted, { ms, frame: part.to, moves: false, words }]);
}

function startingWith(line: Line, cuts: readonly Cut[]): readonly Cut[] {
  return cuts.filter(({ ms }) => ms > 0).map((cut, at) => (at === 0 ? { ...cut, line } : cut));
}

/**
 * The first step starts to move under the opening caption, so that nobody waits in front of empty brokers. A fault
 * waits for as long as it may. Returns the shots of the opening and those of the step.
 */
function overlapOpening(
  script: VideoScript,
  part: Part,
  opening: Cut,
  spokenMs: SpokenMs,
): readonly [readonly Cut[], readonly Cut[]] {
  const words = captionOf(script, part) ?? headlineAt(script, part.to);
  const spareMs = Math.max(0, opening.ms - HOLD_MS);
  const targetMs = spareMs + motionTargetMs(lineOf(part, words), spokenMs);
  const motion = motionShots(script, part, words, targetMs);
  const healthy = motion.filter(({ frame }) => frame < (script.faults[0] ?? Infinity));
  const fairMs = Math.min(spareMs, videoMs(healthy), (videoMs(motion) * spareMs) / targetMs);
  const earlyMs = Math.max(fairMs, opening.ms - OPENING_MS_MAX);
  const [early, rest] = splitShots(motion, earlyMs);
  early.push({ ms: earlyMs - videoMs(motion), frame: part.to, moves: false, words });
  return [
    [
      { ...opening, ms: opening.ms - earlyMs },
      ...early.map((cut) => ({ ...cut, words: opening.words })),
    ],
    withStill(rest, part, words, spokenMs),
  ];
}

/** The slider pauses where it enters a region until the headline has been read, and then crosses the region. */
function regionShots(
  script: VideoScript,
  { from, to, beat }: Part,
  spokenMs: SpokenMs,
): readonly Cut[] {
  const headline = headlineAt(script, from);
  const words = { ...headline, text: beat?.text ?? headline.text };
  const outcome = { id: `outcome ${from}`, label: 'outcome', text: headline.text };
  const region = { id: `region ${from}`, label: 'region', text: words.text };
  const msOf = (line: Line): Ms => spokenMs(line) ?? readingMs(line.text);
  const ms = Math.max(SWEEP_MS / script.frames.length, msOf(region) / (to - from));
  const crossing = Array.from({ length: to - from }, (_, at) => ({
    ms,
    frame: from + 1 + at,
    moves: false,
    words,
  }));
  return [
    { ms: msOf(outcome), frame: from, moves: false, words: headline, line: outcome },
    ...startingWith(region, crossing),
  ];
}

/**
 * The step's narration. Without one, a lesson shows the step's name or the right choice, and any other run its most
 * important event. Null if only time passes between two steps.
 */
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
  const fallback = script.isLesson
    ? (beat?.name ?? answers?.choices[answers.right]?.label)
    : main?.sentence;
  const text = beat?.text ?? fallback ?? last.text;
  // The title card has shown the problem.
  return { ...last, text: to === 0 ? text.slice(script.problem?.length).trim() : text, letter };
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

/** A question is read while the part that leads to it plays. Then five seconds are counted down. */
function questionShots(
  script: VideoScript,
  part: Part,
  question: QuestionInfo,
  spokenMs: SpokenMs,
): readonly Cut[] {
  const words = { kind: 'question', at: question.askedAt, left: null } as const;
  const choices = question.choices.map(({ label }, at) => t().spokenChoice(letterOf(at), label));
  const line = {
    id: `question ${words.at}`,
    label: 'question',
    text: asSentences([question.ask, ...choices]),
  };
  const readMs = spokenMs(line) ?? readingMs(questionText(question));
  const motion = fitInto(motionShots(script, part, words, readMs / 2), spokenMs(line) ?? Infinity);
  const still = { frame: part.to, moves: false };
  const pause = Array.from({ length: PAUSE_SECONDS }, (_, second) => ({
    ...still,
    ms: 1_000,
    words: { ...words, left: PAUSE_SECONDS - second },
  }));
  return startingWith(line, [
    ...motion,
    { ...still, ms: readMs - videoMs(motion), words },
    ...pause,
  ]);
}
