import { groupBy } from '#sim/core/group-by';
import { kafkaKey, withFallbacks } from './assignments';
import type { Entry } from './entry';

/** An entry whose variables are filled in, as far as the text defines them. */
export interface Field extends Entry {
  /** The key in Kafka's spelling. */
  readonly word: string;
  /** The path and the key in Kafka's spelling, so that nested and dotted keys look alike. */
  readonly name: string;
  /** Another field takes its value from this one. */
  readonly isReferenced: boolean;
}

const REFERENCE =
  /\$\{([\w.-]{1,200})(?::[^{}]{0,200})?\}|\$(\w+)|\{\{ ?([\w.]{1,200})(?: ?\| ?(?:default|quote|int|lower)[^{}]{0,40})? ?\}\}|^((?:var|local)\.\w+)$/g;
const COMPARED_MAX = 50;
const VALUE_MAX = 20_000;

/** The fields of each part of a text. */
export function fieldsOf(parts: readonly (readonly Entry[])[]): Field[][] {
  const folded = parts.map(withPairsFolded);
  const definitions = new Map<string, string | null>();
  for (const entry of folded.flat()) {
    const name = variableOf(entry);
    const isAmbiguous = definitions.has(name) && definitions.get(name) !== entry.value;
    if (!/[${]/.test(entry.value ?? '$')) definitions.set(name, isAmbiguous ? null : entry.value);
  }
  const environment = groupBy(
    folded
      .flat()
      .filter(({ key, value }) => /^[A-Z][A-Z\d_]+$/.test(key) && !/[${]/.test(value ?? '$')),
    ({ key }) => key,
  );
  const referenced = new Set<string>();
  const fill = (whole: string, ...groups: (string | undefined)[]) => {
    const name = (groups.find(Boolean) ?? '').replace(/^(?:var|local|\.Values)\./, '');
    referenced.add(name);
    if (definitions.has(name)) return definitions.get(name)?.slice(0, 200) ?? '${}';
    // A ConfigMap or a container sets it to something else, but the text does not prove that this reaches the reference.
    const set = environment.get(name) ?? [];
    const fallback = withFallbacks(whole);
    if (set.length === 0) return whole;
    return set.length > COMPARED_MAX || set.some(({ value }) => value !== fallback)
      ? '${}'
      : fallback;
  };
  const values = folded.map((entries) =>
    entries.map(({ key, value }) =>
      value === null || value.length > VALUE_MAX || hasAmbiguousFallback(key, value)
        ? null
        : value.replace(REFERENCE, fill).trim(),
    ),
  );
  const words = new Map<string, string>();
  const wordOf = (key: string) => {
    const word = words.get(key) ?? kafkaKey(key);
    words.set(key, word);
    return word;
  };
  return folded.map((entries, part) =>
    entries.map((entry, index) => ({
      path: entry.path,
      key: entry.key,
      line: entry.line,
      target: entry.target,
      isParsed: entry.isParsed,
      hasComment: entry.hasComment,
      isCode: entry.isCode ?? false,
      ...valueOrFallback(values[part]?.[index] ?? null),
      word: wordOf(entry.key),
      name: [...entry.path, entry.key].filter(Boolean).map(wordOf).join('.').slice(-400),
      isReferenced:
        referenced.size > 0 &&
        referenced.has(variableOf(entry)) &&
        definitions.has(variableOf(entry)),
    })),
  );
}

function valueOrFallback(
  text: string | null,
): Pick<Entry, 'value' | 'isFallback' | 'isPlaceholder'> {
  const value = text === null ? null : withFallbacks(text).trim();
  return { value, isFallback: value !== text, isPlaceholder: text?.includes('{{') ?? false };
}

/** `${ACKS:-1}` falls back on -1 in Spring, and on 1 in a shell's environment variable. */
function hasAmbiguousFallback(key: string, value: string): boolean {
  return key.endsWith('cks') && value.endsWith(':-1}');
}

function variableOf({ path, key }: Entry): string {
  return path[0] === 'locals' || path.at(-1) === 'vars'
    ? key
    : [...path, key].join('.').slice(-400);
}

/** Kubernetes spreads one assignment over `name` and `value`, and Terraform over `variable` and `default`. */
function withPairsFolded(entries: readonly Entry[]): Entry[] {
  const blockOf = ({ path }: Entry) => path.join('/');
  const values = groupBy(
    entries.filter(({ key }) => /^(?:config)?value$/i.test(key)),
    blockOf,
  );
  return entries.flatMap((entry) => {
    const { path, key, value } = entry;
    if (path.length === 2 && /^(?:variable|Parameters)$/.test(path[0] ?? ''))
      return /^default$/i.test(key) ? { ...entry, path: [], key: path[1] ?? '' } : [];
    if (value === null || !/^[\w.-]{1,200}$/.test(value)) return entry;
    const isVariable = /^KAFKA_\w+$/.test(value);
    if (key === '' && isVariable) return { ...entry, key: value, value: null };
    if (!/^(?:config)?name$/i.test(key)) return entry;
    const sibling = values.get(blockOf(entry))?.shift();
    const isPair =
      sibling !== undefined || (isVariable && !path.includes('valueFrom')) || path.at(-2) === 'env';
    return isPair ? { ...entry, key: value, value: sibling?.value ?? null } : entry;
  });
}
