import { firstIndex } from '../../../../core/first-index';
import type { FrameIndex, Ms } from '../../../../core/ids';
import type { StepInfo, QuestionInfo } from '../../../../worker/protocol';
import { charactersOf } from '../../../../i18n/characters';
import { letterOf, type VideoScript, type Shot, type Caption } from './script';

/** Durations in ms of video at pace 1. */
const TITLE_MS = 3_000;
const REST_MS = 350;
const BREATH_MS = 900;
/** 16 to 17 letters a second, what captions are commonly set to. */
const READ_MS_PER_LETTER = 60;
const READ_LEAST_MS = 1_600;
const LAST_MS = 1_500;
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
 * The shots of a video in order: the title, each step for as long as its narration takes to read, a pause after each
 * fault, and five seconds for each question before its answer. `pace` 2 is twice as fast. Throws a RangeError if the
 * pace is not positive.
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
    for (const shot of part.beat === null && part.answers === null
      ? sentenceShots(script, part)
      : beatShots(script, part)) {
      add(shot);
    }
    for (const shot of part.asks === null ? [] : questionShots(part.asks, part.to)) add(shot);
  }
  if (script.takeaway !== undefined) {
    const frame = script.frames.length - 1;
    const words: Caption = { kind: 'text', text: script.takeaway, at: frame, letter: null };
    add({ ms: readingMs(script.takeaway), frame, moves: false, words });
  }
  const end = shots.at(-1);
  if (end?.moves === true) add({ ms: LAST_MS, frame: end.frame, moves: false, words: end.words });
  else if (end !== undefined) shots[shots.length - 1] = { ...end, ms: end.ms + LAST_MS };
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

/** Frames that belong to no step play through, and only the last event among them stays until it is read. */
function sentenceShots(script: VideoScript, { from, to }: Part): readonly Cut[] {
  const rows = script.frames.slice(from, to + 1);
  const last = rows.findLast(({ kind }) => kind !== 'ClockAdvanced');
  return rows.flatMap((row) => {
    const frame = row.index;
    if (row !== last) return movesTo(script, frame, { kind: 'silent' });
    const words: Caption = { kind: 'text', text: row.sentence, at: frame, letter: null };
    const moves = movesTo(script, frame, words);
    const left = Math.max(REST_MS, readingMs(row.sentence) - sumOf(moves, words));
    return [...moves, { ms: left, frame, moves: false, words }];
  });
}

/** A step's narration is shown from the first motion until it has been read. An answer waits for the motion to end. */
function beatShots(script: VideoScript, { from, to, beat, answers }: Part): readonly Cut[] {
  const text = beat?.text ?? script.frames[to]?.sentence ?? '';
  const letter = answers === null ? null : letterOf(answers.right);
  const narration: Caption = { kind: 'text', text, at: to, letter };
  const words: Caption = answers === null ? narration : { kind: 'silent' };
  const shots: Cut[] = [];
  for (let frame = from; frame <= to; frame += 1) shots.push(...movesTo(script, frame, words));
  const left = Math.max(REST_MS, readingMs(text) - sumOf(shots, narration));
  return [...shots, { ms: left, frame: to, moves: false, words: narration }];
}

/** How a frame is reached: its transition, as long as the page plays it, and a breath after a fault. */
function movesTo(script: VideoScript, frame: FrameIndex, words: Caption): readonly Cut[] {
  if (frame === 0) return [];
  const { durations, faults } = script;
  const fault = firstIndex(0, faults.length, (place) => (faults[place] ?? 0) >= frame);
  return [
    { ms: durations[frame] ?? 0, frame, moves: true, words },
    { ms: faults[fault] === frame ? BREATH_MS : 0, frame, moves: false, words },
  ];
}

/** How long these words are on screen in the shots. */
function sumOf(shots: readonly Cut[], words: Caption): Ms {
  return shots.filter((shot) => shot.words === words).reduce((sum, { ms }) => sum + ms, 0);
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
