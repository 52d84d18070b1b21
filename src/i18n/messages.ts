import type { LessonTexts } from './lesson-texts';
import { isolate } from './user-text';

/** The languages there are; English is the one in which every text is written first. */
export type Language = 'en' | 'zh';

/** A message: the text itself, or a function that puts values into it. */
export type Message = string | ((...values: never[]) => string);

/** The messages of an area by name. */
export type Area = Readonly<Record<string, Message>>;

/** What stands where a message has a place: numbers are written as they are, or by `number` of format.ts. */
export type Value = string | number;

/** A language and what it says, by area and name; no tables for English, which is compiled in. */
export interface Chosen {
  readonly language: Language;
  readonly tables: Readonly<Record<string, Area>> | null;
  /** What it says of the lessons; null for English and on the page, which gets them from the worker. */
  readonly lessons: LessonTexts | null;
}

/** English, with which everything begins. */
export const ENGLISH: Chosen = { language: 'en', tables: null, lessons: null };

let current = ENGLISH;
let onRead: (() => unknown) | undefined;

/** The language in which texts are written now. */
export function chosen(): Chosen {
  onRead?.();
  return current;
}

/** This redraws nothing, so the page calls `pageLanguage.show` instead. */
export function choose(language: Chosen): void {
  current = language;
}

/** Tells the page whenever a text depends on the language, so that what is shown can follow a change. */
export function watchReadsOfChosen(listener: () => unknown): void {
  onRead = listener;
}

/** The messages of English with their kinds, but not their wording. */
type Kinds<English extends Area> = {
  readonly [Name in keyof English]: English[Name] extends string ? string : English[Name];
};

/** Gives the messages of an area in the chosen language. */
export interface Messages<English extends Area> {
  (): English;
  readonly area: string;
}

/** What another language says of an area of English: the same names with the same places, each may be missing. */
export type Translation<English extends () => Area> = Partial<ReturnType<English>>;

/**
 * Declares the messages of an area in English. Answers a function that gives them in the language that is chosen
 * when it is called; what that language lacks is given in English. Called while something is drawn or derived, it
 * lets that follow the language.
 */
export function messages<English extends Area>(
  area: string,
  english: English,
): Messages<Kinds<English>> {
  let known: Chosen | null = null;
  let given = english as Kinds<English>;
  const inChosenLanguage = (): Kinds<English> => {
    const now = chosen();
    if (now !== known) {
      known = now;
      given = withIsolatedValues({ ...english, ...now.tables?.[area] }) as Kinds<English>;
    }
    return given;
  };
  inChosenLanguage.area = area;
  return inChosenLanguage;
}

/** Makes every message isolate its string values, since any of them may be a user's text. */
function withIsolatedValues(area: Area): Area {
  const entries = Object.entries(area).map(([name, message]): [string, Message] => {
    if (typeof message === 'string') return [name, message];
    const format = (...values: unknown[]): string =>
      message(...(values.map((one) => (typeof one === 'string' ? isolate(one) : one)) as never[]));
    return [name, Object.defineProperty(format, 'length', { value: message.length })];
  });
  return Object.fromEntries(entries);
}

/** A number within a name: another language has one entry for all of them, with `#` in its place. */
const ID = /\b(broker|leader|write|record) (-?\d+)/;

/**
 * A short name, such as that of a number or a field, in the language that is chosen. In English it is what the program
 * calls it, so that there is no table; what `area` of another language lacks stays as it is.
 */
export function nameIn(area: string, name: string): string {
  const names = chosen().tables?.[area];
  if (names === undefined) return name;
  const localized = names[name.replace(ID, '$1 #')];
  return typeof localized === 'string' ? localized.replace('#', ID.exec(name)?.[2] ?? '') : name;
}
