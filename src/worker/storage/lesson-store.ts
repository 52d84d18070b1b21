import { InputError } from '#base/input/input-error';
import type { Scenario } from '#documents/lessons/scenario';
import { loaded } from '#analysis/validation/rejection';
import { Superseded, type KeyValue } from './key-value';
import { LESSON_KEY_PREFIX as PREFIX } from './stored-format';

/** A stored lesson. If its text cannot be read, the text is kept unchanged, `lesson` is null and `problem` says why. */
export interface StoredLesson {
  readonly id: string;
  readonly text: string;
  /** The Markdown that its author typed, which may have mistakes; null if there is none. */
  readonly source: string | null;
  /** The base that `source` has if it names none, unless that is today's. */
  readonly base: string | undefined;
  readonly lesson: Scenario | null;
  readonly problem: string | null;
}

/**
 * The user's lessons and those that came with links. Every read goes to the store, because other tabs write too. A lesson
 * that the browser does not store lasts as long as the tab.
 */
export class LessonStore {
  private readonly parsed = new Map<string, StoredLesson>();
  /** The lessons whose newest text the browser has not stored, each with the text that it has stored instead. */
  private readonly unstored = new Map<string, string | undefined>();

  constructor(private readonly keyValue: () => KeyValue | null) {}

  /** A lesson as this tab last read or wrote it, without going to the store; null if unknown. */
  cached(id: string): Scenario | null {
    return this.parsed.get(id)?.lesson ?? null;
  }

  isStored(id: string): boolean {
    return !this.unstored.has(id);
  }

  async read(id: string): Promise<StoredLesson | null> {
    await this.refresh([id]);
    return this.parsed.get(id) ?? null;
  }

  /** All stored lessons, sorted by title. */
  async list(): Promise<readonly StoredLesson[]> {
    const keys = await this.keyValue()
      ?.keys()
      .catch(() => undefined);
    const ids = (keys ?? []).flatMap((key) =>
      key.startsWith(PREFIX) ? key.slice(PREFIX.length) : [],
    );
    await this.refresh([...new Set([...ids, ...this.parsed.keys()])]);
    const title = ({ id, lesson }: StoredLesson): string => lesson?.title ?? id;
    return [...this.parsed.values()].sort((one, other) => title(one).localeCompare(title(other)));
  }

  /** With `replaces`, nothing is written if the stored text has become another since. Resolves with false only then. */
  async write(id: string, text: string, replaces?: string): Promise<boolean> {
    const key = PREFIX + id;
    const stored = this.unstored.get(id) ?? replaces ?? this.parsed.get(id)?.text;
    const holds = (value: unknown) => typeof value !== 'string' || value === stored;
    const lesson = await parse(id, text);
    const outcome = await this.keyValue()
      ?.write({
        puts: [[key, text]],
        deletes: [],
        ...(replaces !== undefined && { guards: [{ key, holds }] }),
      })
      .then(
        () => 'stored',
        (error: unknown) => (error instanceof Superseded ? 'superseded' : 'failed'),
      );
    if (outcome !== 'superseded') this.parsed.set(id, lesson);
    if (outcome === 'stored' || outcome === 'superseded') this.unstored.delete(id);
    else this.unstored.set(id, stored);
    return outcome !== 'superseded';
  }

  /** Deletes a lesson. If the browser fails, this rejects with the browser's error and the lesson stays. */
  async delete(id: string): Promise<void> {
    await this.keyValue()?.write({ puts: [], deletes: [PREFIX + id] });
    this.parsed.delete(id);
    this.unstored.delete(id);
  }

  /** Reads these lessons from the store again. If the read fails, the cached lessons stay. */
  private async refresh(wanted: readonly string[]): Promise<void> {
    const ids = wanted.filter((id) => this.isStored(id));
    if (ids.length === 0) return;
    const values = await this.keyValue()
      ?.read(ids.map((id) => PREFIX + id))
      .catch(() => undefined);
    for (const [index, id] of values === undefined ? [] : ids.entries()) {
      const value = values?.[index];
      const text = typeof value === 'string' ? value : JSON.stringify(value);
      if (value === undefined) this.parsed.delete(id);
      else if (text !== this.parsed.get(id)?.text) this.parsed.set(id, await parse(id, text));
    }
  }
}

async function parse(id: string, text: string): Promise<StoredLesson> {
  const { lessonOfParts, storedParts } = await loaded(import('#documents/files/stored-lesson'));
  try {
    const parts = storedParts(text);
    const { source, base } = parts;
    let lesson = { ...lessonOfParts(parts), id };
    if (source !== null && parts.needsReading)
      lesson = await (
        await loaded(import('../lessons/read-again'))
      ).readAgain(lesson, source, base);
    return { id, text, source, base, lesson, problem: null };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { id, text, source: null, base: undefined, lesson: null, problem: error.reason };
  }
}
