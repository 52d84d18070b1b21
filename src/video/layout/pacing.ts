/**
 * Times a video. A caption comes with its step's event, and lasts as long as it takes to read or to say:
 *
 *     text    | title card | opening | step 1         | question 5 4 3 2 1 | answer         | closing card |
 *     stage                | lead-in | motion | still | motion | still     | motion | still |
 */
import { firstIndex } from '#core/first-index';
import type { FrameIndex, Ms } from '#core/ids';
import type { StepInfo, QuestionInfo } from '#worker/protocol/index';
import { charactersOf } from '#i18n/characters';
import { IMPORTANCE } from '#engine/importance';
import { firstSentence } from '#i18n/words';
import t from '#texts/video-captions';
import { closingCard, titleCard, type Card } from './cards';
import { splitShots, videoMs } from './frames';
import {
  timedEventOf,
  frozenShareOf,
  keyEventOf,
  movesOf,
  scaled,
  shortened,
  stretched,
  timedTo,
  type Move,
} from './motion';
import { spokenLength } from './subtitles';
import { letterOf, type Line, type VideoScript, type Shot, type Caption } from './script';

/** Durations in ms of video at pace 1. */
const CARD_MS = 3_000;
/** A card with a picture, code or a QR code takes longer to look at than its text takes to read. */
const RICH_CARD_MS = 6_000;
/** How long a reader gets to look at the stage after a caption, and the least time for which any still stays. */
const HOLD_MS = 1_500;
const REST_MS = 600;

/** 16 to 17 letters a second, what captions are commonly set to. */
const READ_MS_PER_LETTER = 60;
const READ_LEAST_MS = 1_600;
const LAST_MS = 1_500;
/** The share of a step's speech during which it moves. The rest shows its still, with the notes that only that has. */
const MOVING_SHARE = { least: 0.85, most: 0.98 };
/** A lesson's motion keeps to its words as closely as this allows. Each slack trades some of that for more movement. */
const FROZEN_SHARE_MAX = 0.25;
const SLACKS = [0, 0.25, 0.5, 0.75];
const NO_NEWS: readonly number[] = [IMPORTANCE.idle, IMPORTANCE.request];
/** How long a motion may go on after its speech. */
const OVERRUN_MS = 1_500;
/** At any pace. The margin to 3 s is for a speaker's breath. */
const SILENCE_MS_MAX = 2_300;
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
  readonly step: StepInfo | null;
  readonly answers: QuestionInfo | null;
  readonly asks: QuestionInfo | null;
}

/** The run, split wherever a step ends or a question is asked or answered. */
function partsOf({ frames, steps, questions }: VideoScript): readonly Part[] {
  const last = frames.length - 1;
  const stepAt = new Map(steps.map((step) => [step.frame, step] as const));
  const ends = new Set([
    ...steps.map(({ frame }) => frame),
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
        step: stepAt.get(to) ?? null,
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
  /** False if no motion is slowed down for its caption. */
  readonly waitsForReader?: boolean;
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
    return ms === undefined ? undefined : ms * pace;
  };
}

/** How long a line needs, whether it is spoken or read. */
function msOf(line: Line, spokenMs: SpokenMs): Ms {
  const ms = spokenMs(line);
  return ms === undefined ? readingMs(line.text) : ms + GAP_MS;
}

/** The shots of a video in order. `pace` 2 is twice as fast. Throws a RangeError if the pace is not positive. */
export function shotsOf(
  script: VideoScript,
  pace: number,
  options: PacingOptions = {},
): readonly Shot[] {
  if (!(pace > 0)) throw new RangeError(`the pace ${pace} is not positive`);
  for (const slack of SLACKS) {
    const shots = shotsWith(script, pace, { ...options, slack });
    if (script.isLesson !== true || frozenShareOf(shots) <= FROZEN_SHARE_MAX) return shots;
  }
  return shotsWith(script, pace, { ...options, slack: 1 });
}

function shotsWith(
  script: VideoScript,
  pace: number,
  options: PacingOptions & { readonly slack: number },
): readonly Shot[] {
  const { slack } = options;
  const spokenMs = spokenMsOf(pace, options);
  const isWholeLesson = script.isLesson === true && options.isClip !== true;
  const shots: Shot[] = [];
  let chapter = script.steps[0]?.name ?? script.scenario.title;
  const add = (cuts: readonly Cut[]): void => {
    for (const cut of cuts) if (cut.ms > 0) shots.push({ chapter, ...cut });
  };
  add([cardCut(titleCard(script), 'title', spokenMs)]);
  for (const part of partsOf(script)) {
    const { to, step, asks, answers } = part;
    const isUnnarrated = step === null && answers === null;
    if (isWholeLesson && isUnnarrated && asks === null) break;
    let motion = movesOf(script, part);
    const previous = shots.at(-1);
    if (isWholeLesson && previous?.words.kind === 'text') {
      const [early, rest] = earlyStart(
        script,
        motion,
        previous,
        previous.frame === 0 ? Math.max(0.5, slack) : slack,
      );
      shots.pop();
      add(early);
      motion = rest;
    }
    if (script.isLesson && isUnnarrated && asks !== null) {
      add(questionShots(motion, asks, spokenMs));
      continue;
    }
    chapter = chapterOf(script, part) ?? chapter;
    const words = captionOf(script, part);
    if (step?.automatic !== undefined) {
      // In a run without an author, the state is told until a step's event.
      const leadUp = motion.slice(0, movesBefore(motion, step));
      const before = headlineAt(script, (leadUp[0]?.frame ?? 0) - 1);
      add(leadUp.map((move) => ({ ...move, words: before })));
      motion = motion.slice(leadUp.length);
    }
    if (script.isSweep) add(regionShots(script, part, spokenMs));
    // Time that passes without an event needs no new caption.
    else if (words === null && previous?.words.kind === 'text')
      add(withStill(motion, { ms: REST_MS, frame: to, words: previous.words }));
    else
      add(
        stepShots(
          script,
          { ...part, ...options, motion },
          words ?? headlineAt(script, to),
          spokenMs,
        ),
      );
    if (asks !== null) add(questionShots([], asks, spokenMs));
  }
  if (options.isClip !== true) {
    if (script.takeaway !== undefined) chapter = t().takeaway;
    add([
      { ...cardCut(closingCard(script), 'closing', spokenMs), frame: shots.at(-1)?.frame ?? 0 },
    ]);
  }
  const end = shots.at(-1);
  if (end !== undefined) shots[shots.length - 1] = { ...end, ms: end.ms + LAST_MS };
  return played(shots, pace, options);
}

/** A playlist's slide as a video of its own. */
export function shotsOfCard(
  card: Card,
  pace: number,
  options: PacingOptions = {},
): readonly Shot[] {
  const cut = cardCut(card, 'slide', spokenMsOf(pace, options));
  return played([{ ...cut, chapter: card.slide.heading }], pace, options);
}

/** Applies the pace, and hurries through whatever would keep a voice waiting for too long, except a question. */
function played(shots: readonly Shot[], pace: number, { speech }: PacingOptions): readonly Shot[] {
  const byLine: Shot[][] = [];
  for (const shot of shots) {
    const { line, words, ms } = shot;
    const spokenMs = line && speech?.get(line.id)?.ms;
    const isCountdown = words.kind === 'question' && words.left !== null;
    if (line !== undefined) byLine.push([]);
    byLine.at(-1)?.push({
      ...shot,
      ms: isCountdown ? ms : ms / pace,
      ...(line && spokenMs !== undefined && { line: { ...line, spokenMs } }),
    });
  }
  return byLine.flatMap((some) => {
    const spokenMs = some[0]?.line?.spokenMs ?? Infinity;
    if (some[0]?.words.kind === 'question' || videoMs(some) <= spokenMs + SILENCE_MS_MAX)
      return some;
    const [spoken, silent] = splitShots(some, spokenMs);
    return [
      ...spoken,
      ...scaled(silent, SILENCE_MS_MAX).map((shot) => ({ ...shot, line: undefined })),
    ];
  });
}

function cardCut(words: Card, label: string, spokenMs: SpokenMs): Cut {
  const line = { id: label, label, text: words.text };
  const { picture, code, link } = words.slide;
  const leastMs = [picture, code, link].some(Boolean) ? RICH_CARD_MS : CARD_MS;
  return { ms: Math.max(leastMs, msOf(line, spokenMs)), frame: 0, moves: false, words, line };
}

/** The name of the step that a part ends with or leads to; null after the last step, and before an answer. */
function chapterOf({ steps, questions }: VideoScript, { to }: Part): string | null {
  const step = steps[firstIndex(0, steps.length, (at) => (steps[at]?.frame ?? 0) >= to)];
  if (step === undefined) return null;
  return questions.some(({ answeredAt }) => to < answeredAt && answeredAt <= step.frame)
    ? null
    : step.name;
}

/** A step shows its name until its event, and then its caption. A voice leads up to the event, and a reader begins there. */
function stepShots(
  script: VideoScript,
  part: Part & PacingOptions & { readonly motion: readonly Move[]; readonly slack: number },
  caption: TextCaption,
  spokenMs: SpokenMs,
): readonly Cut[] {
  const { to, step, slack } = part;
  const { text, letter } = caption;
  if (text === '' && to === 0) return [];
  const said = (words: string): string => (letter === null ? words : t().answer(letter, words));
  const line = { id: `frame ${to}`, label: step?.label ?? `frame ${to}`, text: said(text) };
  const wholeMs = spokenMs(line);
  const ahead = movesBefore(part.motion, step);
  const motion =
    wholeMs === undefined
      ? [
          ...part.motion.slice(0, ahead),
          ...stretched(
            part.motion.slice(ahead),
            part.waitsForReader === false ? 0 : readingMs(text),
          ),
        ]
      : timedTo(
          {
            wholeMs,
            headlineMs:
              (wholeMs * spokenLength(said(firstSentence(text)))) / spokenLength(line.text),
            targetMs:
              wholeMs * (MOVING_SHARE.least + slack * (MOVING_SHARE.most - MOVING_SHARE.least)),
            slack,
            latestMs: wholeMs + OVERRUN_MS,
          },
          part.motion,
          timedEventOf(script, part),
        );
  const holdMs = wholeMs === undefined && (step?.text ?? null) !== null ? HOLD_MS : 0;
  const leastMs = to === script.steps.at(-1)?.frame ? HOLD_MS : REST_MS;
  const leadUp = motion.slice(0, movesBefore(motion, step));
  const told = motion.slice(leadUp.length);
  const toldMs = videoMs(wholeMs === undefined ? told : motion);
  const lookedMs = Math.min(toldMs, readingMs(text)) + holdMs;
  const ms = Math.max(leastMs, Math.max(msOf(line, spokenMs), lookedMs) - toldMs);
  const words: Caption = wholeMs === undefined ? caption : { ...caption, isSpoken: true };
  const named: Caption = { ...words, text: step?.name ?? '', isName: true };
  return startingWith(line, [
    ...leadUp.map((move) => ({ ...move, words: named })),
    ...withStill(told, { ms, frame: to, words }),
  ]);
}

function withStill(
  motion: readonly Move[],
  still: Pick<Cut, 'ms' | 'frame' | 'words'>,
): readonly Cut[] {
  return [
    ...motion.map((move) => ({ ...move, words: still.words })),
    { ...still, moves: false, detail: motion.at(-1)?.detail },
  ];
}

function startingWith(line: Line | undefined, cuts: readonly Cut[]): readonly Cut[] {
  return cuts.filter(({ ms }) => ms > 0).map((cut, at) => (at === 0 ? { ...cut, line } : cut));
}

/**
 * While a caption goes on over a still, the cluster need not wait. Timers can run and requests can set out, but nothing
 * happens that the next caption has yet to tell. Returns the shots that replace the still, and the rest of the motion.
 */
function earlyStart(
  { frames }: VideoScript,
  motion: readonly Move[],
  still: Cut,
  share: number,
): readonly [readonly Cut[], readonly Move[]] {
  const leadIn = motion.filter(({ kind }) => kind === 'lead-in');
  if (leadIn.length > 0) {
    const cuts = stretched(leadIn, still.ms);
    const { words, line } = still;
    // A lead-in ends between two frames, so its own pause takes the rest of the time.
    const restMs = Math.max(0, still.ms - videoMs(cuts));
    return [
      startingWith(
        line,
        cuts.map((cut) => ({ ...cut, words, ms: cut.ms + (cut === cuts.at(-1) ? restMs : 0) })),
      ),
      motion.slice(leadIn.length),
    ];
  }
  // A comparison or a truncation stays for as long as it is explained.
  const spareMs = still.detail === undefined ? (still.ms - HOLD_MS) * share : 0;
  const news = motion.findIndex(
    ({ kind, frame }) =>
      kind === 'handle' || (kind === 'change' && !NO_NEWS.includes(frames[frame]?.importance ?? 0)),
  );
  const leadUp = news < 0 ? motion : motion.slice(0, news);
  const movingMs = videoMs(
    leadUp.slice(0, leadUp.findLastIndex(({ slowdownMax }) => slowdownMax !== 0) + 1),
  );
  const [taken, rest] = splitShots(
    motion,
    spareMs < HOLD_MS ? 0 : Math.min(spareMs, movingMs, videoMs(motion) / 2),
  );
  const early = stretched(taken, spareMs);
  return [
    [
      { ...still, ms: still.ms - videoMs(early) },
      ...early.map((move) => ({ ...move, words: still.words })),
    ],
    rest,
  ];
}

/** How many moves come before the event from which a step's caption is true. A check shows its result before its frame. */
function movesBefore(motion: readonly Move[], step: StepInfo | null): number {
  const eventAt = step?.eventAt ?? step?.frame ?? 0;
  const found = motion.findIndex(
    ({ frame, kind, detail }) =>
      frame > eventAt || (frame === eventAt && (kind === 'change' || detail?.isNew === true)),
  );
  return found === -1 ? motion.length : found;
}

/** The slider pauses where it enters a region until the headline has been read, and then crosses the region. */
function regionShots(
  script: VideoScript,
  { from, to, step }: Part,
  spokenMs: SpokenMs,
): readonly Cut[] {
  const headline = headlineAt(script, from);
  const words = { ...headline, text: step?.text ?? headline.text };
  const outcome = { id: `outcome ${from}`, label: 'outcome', text: headline.text };
  const region = { id: `region ${from}`, label: 'region', text: words.text };

  const ms = Math.max(SWEEP_MS / script.frames.length, msOf(region, spokenMs) / (to - from));
  const crossing = Array.from({ length: to - from }, (_, at) => ({
    ms,
    frame: from + 1 + at,
    moves: false,
    words,
  }));
  return [
    { ms: msOf(outcome, spokenMs), frame: from, moves: false, words: headline, line: outcome },
    ...startingWith(region, crossing),
  ];
}

/**
 * The step's narration. Without one, a lesson shows the step's name or the right choice, and any other run the summary
 * of its last frame. Null if only time passes between two steps.
 */
function captionOf(script: VideoScript, { from, to, step, answers }: Part): TextCaption | null {
  const main = keyEventOf(script, { from, to });
  if (step === null && answers === null) {
    return main === undefined ? null : headlineAt(script, to);
  }
  const last = headlineAt(script, to);
  const letter = answers === null ? null : letterOf(answers.right);
  const fallback = script.isLesson
    ? (step?.name ?? answers?.choices[answers.right]?.label)
    : undefined;
  const text = step?.text ?? fallback ?? last.text;
  if (step?.automatic !== undefined) return { ...last, text };
  // The title card has shown the problem.
  return { ...last, text: to === 0 ? text.slice(script.problem?.length).trim() : text, letter };
}

function headlineAt({ frames }: VideoScript, at: FrameIndex): TextCaption {
  const frame = frames[at];
  return { kind: 'text', text: frame?.headline ?? frame?.sentence ?? '', at, letter: null };
}

/** A question is read while what leads to it plays. A voice leaves the choices to the eye. Then five seconds are counted down. */
function questionShots(
  leadUp: readonly Move[],
  question: QuestionInfo,
  spokenMs: SpokenMs,
): readonly Cut[] {
  const frame = question.askedAt;
  const words = { kind: 'question', at: frame, left: null } as const;
  const line = { id: `question ${frame}`, label: 'question', text: question.ask };
  const readMs = Math.max(readingMs(questionText(question)), msOf(line, spokenMs));
  const motion = shortened(stretched(leadUp, readMs / 2), spokenMs(line) ?? Infinity);
  const pause = Array.from({ length: PAUSE_SECONDS }, (_, second) => ({
    frame,
    moves: false,
    ms: 1_000,
    words: { ...words, left: PAUSE_SECONDS - second },
  }));
  return startingWith(line, [
    ...withStill(motion, { ms: readMs - videoMs(motion), frame, words }),
    ...pause,
  ]);
}
