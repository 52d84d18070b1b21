import { InputError } from '#core/model';
import type { Scenario } from '#lessons/scenario';
import { loaded } from '../validation/rejection';
import type { KeyValue } from './key-value';
import { LESSON_KEY_PREFIX as PREFIX } from './stored-format';

/** A stored lesson. If its text cannot be read, the text is kept unchanged, `lesson` is null and `problem` says why. */
export interface StoredLesson {
  readonly id: string;
  readonly text: string;
  /** The Markdown that its author typed, which may have mistakes; null if there is none. */
  readonly source: string | null;
  readonly lesson: Scenario | null;
  readonly problem: string | null;
}

/**
 * The user's lessons and those that came with links. Every read goes to the store, because other tabs write too. A lesson
 * that the browser does not store lasts as long as the tab.
 */
export class LessonStore {
  private readonly parsed = new Map<string, StoredLesson>();
  private readonly unstored = new Set<string>();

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

  async write(id: string, text: string): Promise<void> {
    this.parsed.set(id, await parse(id, text));
    const isStored = await this.keyValue()
      ?.write({ puts: [[PREFIX + id, text]], deletes: [] })
      .then(
        () => true,
        () => false,
      );
    if (isStored === true) this.unstored.delete(id);
    else this.unstored.add(id);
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
  const [{ readAs }, { storedParts }] = await loaded(
    Promise.all([import('#files/read-file'), import('#files/stored-lesson')]),
  );
  try {
    const { source, lessonText } = storedParts(text);
    const lesson = { ...readAs('lesson', { text: lessonText, name: null }), id };
    return { id, text, source, lesson, problem: null };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { id, text, source: null, lesson: null, problem: error.reason };
  }
}
