import type { Line } from './lines';

/** A known key with its value as it was written. */
export interface Assignment<Key extends string = string> {
  readonly key: Key;
  /** Null if the value is filled in elsewhere, as `${MIN_ISR}` is. */
  readonly value: string | null;
  readonly line: Line;
}

/** A word that can be a key. One that directly follows `=` or `/` is part of a value. */
const WORD = /(?<=^|[\s,;{[("'`]|Configs:|--)[A-Za-z][\w.-]*/g;
const SEPARATOR = /^(?:\\?["']\]?)?\s*(?:=>|->|[=:])\s*/;
/** As in `put("acks", "all")`. */
const ARGUMENT_SEPARATOR = /^["']?\s*,\s*(?=["'\dtf])/;
const VALUE =
  /^(?:\\?"([^"\\]*)\\?"|'([^']*)'|\[([^\]]*)\]|(\$\{[^}]*\}|(?:broker|controller)(?: *, *(?:broker|controller))+|\d+,\d+|[^\s,;"'`\\)\]}]*))/;

/**
 * A key in Kafka's spelling: `KAFKA_CFG_MIN_INSYNC_REPLICAS` and `minInsyncReplicas` are `min.insync.replicas`. In an
 * environment variable, `_` stands for a dot, `__` for an underscore and `___` for a dash.
 */
export function kafkaKey(word: string): string {
  const constant = /^ProducerConfig\.(\w+)_CONFIG$/.exec(word)?.[1];
  if (constant === undefined && word.includes('.')) return word.toLowerCase();
  return (constant ?? word)
    .replace(/^KAFKA_(?:CFG_)?/, '')
    .replace(/InSync/, 'Insync')
    .replace(/([a-z])(?=[A-Z])/g, '$1.')
    .replace(/_+|-/g, (run) => ['.', '_', '-'][run.length - 1] ?? run)
    .toLowerCase();
}

/**
 * Every assignment to a key that `recognize` knows, in any of the forms that configuration is written in. The values of
 * other keys are never looked at.
 */
export function assignmentsIn<Key extends string>(
  lines: readonly Line[],
  recognize: (key: string) => Key | null,
): Assignment<Key>[] {
  const keys = new Map<string, Key | null>();
  return lines.flatMap((line, index) =>
    [...line.text.matchAll(WORD)].flatMap(({ 0: word, index: start }) => {
      if (!keys.has(word)) keys.set(word, recognize(kafkaKey(word)));
      const key = keys.get(word) ?? null;
      if (key === null) return [];
      const before = line.text.slice(0, start);
      const after = line.text.slice(start + word.length);
      const previous = lines[index - 1]?.text ?? '';
      const next = lines[index + 1]?.text ?? '';
      const written = /\bname["']?:\s*["']?$/.test(before)
        ? environmentValue(line.text, previous, next)
        : valueAfter(before, after === '=\\' ? `=${next}` : after);
      return written === undefined ? [] : [{ key, value: withoutPlaceholder(written), line }];
    }),
  );
}

/** The value that a text starts with, without its quotes or brackets. */
export function leadingValue(text: string): string {
  const [, ...forms] = VALUE.exec(text) ?? [];
  return (forms.find(Boolean) ?? '').trim().replace(/\.$/, '');
}

/** Undefined if the key is only mentioned. */
function valueAfter(before: string, after: string): string | undefined {
  const isArgument = /\(\s*["']?$/.test(before);
  const separator = SEPARATOR.exec(after) ?? (isArgument ? ARGUMENT_SEPARATOR.exec(after) : null);
  if (separator !== null) {
    const isProse = separator[0].trim() === ':' && /[a-z] $/.test(before);
    const value = leadingValue(after.slice(separator[0].length));
    return isProse && !/^(?:-?\d+|all|true|false)$/.test(value) ? undefined : value;
  }
  // Flags, Dockerfiles, tables and properties files may leave the separator out.
  const isFlag = before.endsWith('--') && /^\s/.test(after);
  const isPair = /^\s*(?:ENV\s+)?$/.test(before) && /^\s+\S+$/.test(after);
  return isFlag || isPair ? leadingValue(after.trimStart()) : undefined;
}

/** The `value` that belongs to a `name` in a Kubernetes `env` list. Null for `valueFrom`. */
function environmentValue(own: string, previous: string, next: string): string | null {
  const startsItem = (text: string) => /^\s*[-{]/.test(text);
  const item = [own, startsItem(next) ? '' : next, startsItem(own) ? '' : previous];
  const value = item.map((text) => /\bvalue["']?:\s*(.*)/.exec(text)?.[1]).find(Boolean);
  return value === undefined ? null : leadingValue(value);
}

/** `${NAME:-2}` counts as its fallback. */
function withoutPlaceholder(value: string | null): string | null {
  if (value === null) return null;
  const fallback = /^\$\{[\w.-]+?:[-=]?([^}]+)\}$/.exec(value)?.[1];
  return fallback ?? (/^(?:\$|\{\{|\*|<)/.test(value) ? null : value);
}
