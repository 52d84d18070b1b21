/**
 * Copies the work that releases up to 0.4 keep in localStorage.
 *
 * The originals stay, because a tab of such a release may still use them. Each copy is stored together with the hash
 * of its original, and an original is copied again only when that hash differs. The migration can therefore be
 * interrupted and repeated at any time, and does not bring back what was changed or deleted since.
 */
import { shortHash } from '#core/short-hash';
import { readSaved, savedNames, writeSaved } from '../local-storage';
import type { Texts } from './database';
import { ANSWERS_KEY, GOALS_KEY, PLAYLIST_START, PROGRESS_KEY, SOLVED_KEY } from './keys';
import { fieldsOf, joinWords } from './parse';

/** The playlists that were copied. This list tells a playlist that an old tab deleted from a cleared localStorage. */
const COPIED_PLAYLISTS = 'isrscope.copied-talks';

type Merge = (stored: string, original: string) => string;

/** The beginnings of the other keys, and what to keep if both releases have written one. */
const MERGES = Object.entries<Merge>({
  [PROGRESS_KEY]: (stored, original) => {
    const ours = fieldsOf(stored);
    const finished = Object.entries(ours).filter(([, progress]) => progress === 'finished');
    return JSON.stringify({ ...ours, ...fieldsOf(original), ...Object.fromEntries(finished) });
  },
  [ANSWERS_KEY]: (stored, original) =>
    JSON.stringify({ ...fieldsOf(original), ...fieldsOf(stored) }),
  [SOLVED_KEY]: joinWords,
  [GOALS_KEY]: joinWords,
  'isrscope.exercise-homework ': joinWords,
  'isrscope.drill/1 ': (stored, original) =>
    (fieldsOf(stored)['solution'] ?? null) === null ? original : stored,
  'isrscope.homework/1 ': (stored, original) =>
    fieldsOf(stored)['isSolved'] === true ? stored : original,
  'isrscope.homework-draft/1': (_, original) => original,
});

export const mergeOf = (key: string) => MERGES.find(([start]) => key.startsWith(start))?.[1];
const hashKey = (key: string): string => `copied ${key}`;

/** The beginnings of the keys that {@link migrate} needs for one key. */
export const startsFor = (key: string): readonly string[] => [key, hashKey(key)];

export function isWorkKey(key: string): boolean {
  return key.startsWith(PLAYLIST_START) || mergeOf(key) !== undefined;
}

export function migrateAll(texts: Texts): void {
  for (const key of savedNames('').filter(isWorkKey)) migrate(texts, key);
  for (const key of readSaved(COPIED_PLAYLISTS)?.split(' ') ?? [])
    if (readSaved(key) === null && isAsCopied(texts, key)) texts.delete(key);
}

export function migrate(texts: Texts, key: string, original = readSaved(key)): void {
  if (original === null) return;
  const hash = shortHash(original);
  if (texts.get(hashKey(key)) === hash) return;
  const [stored, merge] = [texts.get(key), mergeOf(key)];
  if (stored !== undefined && merge !== undefined) texts.set(key, merge(stored, original));
  else if (stored === undefined || isAsCopied(texts, key)) texts.set(key, original);
  // Two edits of a playlist cannot be merged, so both are kept.
  else if (stored !== original) migrate(texts, `${key}-2`, original);
  texts.set(hashKey(key), hash);
}

/** Call this once `migrateAll` has been committed. */
export function noteCopiedPlaylists(): void {
  const keys = savedNames(PLAYLIST_START);
  if (keys.length > 0)
    writeSaved(COPIED_PLAYLISTS, joinWords(readSaved(COPIED_PLAYLISTS), ...keys));
}

function isAsCopied(texts: Texts, key: string): boolean {
  return shortHash(texts.get(key) ?? '') === texts.get(hashKey(key));
}
