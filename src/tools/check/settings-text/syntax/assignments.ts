// The log reader streams its lines through this file too, so it must not import a parser of whole documents.

export interface Assignment {
  readonly key: string;
  readonly value: string;
  /** Where the key starts in the line. */
  readonly start: number;
}

/** A word that can be a key. One that directly follows `=` or `/` is part of a value. */
const WORD =
  /(?<=^|[\s,;{[("'`|>:?*+]|\w&|\\n|(?:^|[\s)])\.|--|\s-[DX]|(?:config|override|property|env|set)=)%?[A-Za-z][\w.-]{0,200}(?:\[[\w.-]{1,80}\][\w.-]{0,80})?/g;
const SEPARATOR =
  /^(?:" value(?==)|\\?["']\]?|[`*]{1,3}| \{ get;(?: \w+;)? \})?\s*(?:=>|->|:=|=(?!=)|:(?!:)|(?<=\s)to\s(?="|\d|true|false))\s*/;
/** As in `put("acks", "all")`. */
const ARGUMENT_SEPARATOR = /^["']?\s*,\s*/;
const CAST =
  /^(?:\((?:short|int)\)\s*|(?:String\.valueOf|\w+\.toString|int(?:16)?|\w+\.RequiredAcks)\()/;
const VALUE =
  /^(?:\\?"([^"\\]*)\\?"|'([^']*)'|(\[(?:[^[\]]|\[\d+\])*\]|\$\{[^}]*\}|\{\{[^}]*\}\}|![A-Z]\w+ \w+|(?:broker|controller)(?: *, *(?:broker|controller))+|(?:[\w@.${}-]{1,200}:\d+,\s*)+[\w@.${}-]{1,200}:\d+|\d+,\d+|[^\s,;&"'`\\)\]}]*))/;
const EXPRESSION = /^ +(?:if .* else |[-+*/] *\d|\? |\|\| )/;
/** How many characters after a key are looked at. */
const REACH = 2000;

/** A key in Kafka's spelling: `MIN_INSYNC_REPLICAS` and `minInSyncReplicas` are `min.insync.replicas`. */
export function kafkaKey(word: string): string {
  return word
    .replace(/^\w+\[([\w.]+_CONFIG)\]$/, '$1')
    .replace(/^(?:[\w.]*Config\.)?([A-Z_]+)_CONFIG$/, (_, key: string) =>
      key.replace('IN_SYNC', 'INSYNC'),
    )
    .replace(/InSync/, 'Insync')
    .replace(/([a-z])(?=[A-Z])/g, '$1.')
    .replace(/[_[-]/g, '.')
    .replace(/^\.|\]/g, '')
    .toLowerCase();
}

/** The assignments to wanted keys in one line of configuration, shell or source code. */
export function assignmentsIn(
  text: string,
  isWanted: (key: string, start: number) => boolean,
): Assignment[] {
  const found: Assignment[] = [];
  let end = 0;
  for (const { 0: key, index: start } of text.matchAll(WORD)) {
    if (start < end || !isWanted(key, start)) continue;
    const before = text.slice(Math.max(0, start - 80), start);
    if (before.endsWith('${')) continue;
    const value = valueAfter(before, key, text.slice(start + key.length, start + REACH));
    if (value === undefined) continue;
    found.push({ key, value, start });
    // The constant in `Acks = Acks.Leader` is no key.
    if (/^[\w.]+\(?$/.test(value) && /acks$/i.test(key))
      end = text.indexOf(value, start + key.length) + 1;
  }
  return found;
}

/** The value that a text starts with, without its quotes. A calculation is returned as a variable. */
export function leadingValue(written: string): string {
  const text = written.replace(CAST, '').replace(/^&\w+ /, '');
  const [whole = '', ...forms] = VALUE.exec(text) ?? [];
  if (EXPRESSION.test(text.slice(whole.length))) return '${}';
  return (forms.find(Boolean) ?? '').trim().replace(/\.$/, '');
}

/** `${NAME:-2}` and `{{ name | default(2) }}` count as their fallback. */
export function withFallbacks(value: string): string {
  if (!value.includes('{')) return value;
  return value
    .replace(/\$\{(?:[\w.-]{1,200}?:(?!\?)[-=]?|[A-Z_]{1,200}-)([^${}]{1,200})\}/g, '$1')
    .replace(/^\{\{ ?[\w.]+ ?\| ?default[( ]["']?([\w.-]+)["']?\)? ?\}\}$/, '$1');
}

/** Undefined if the key is only mentioned. */
function valueAfter(before: string, key: string, after: string): string | undefined {
  const isArgument = /[({,]\s*["']$/.test(before) || key.endsWith('_CONFIG');
  const separator = SEPARATOR.exec(after) ?? (isArgument ? ARGUMENT_SEPARATOR.exec(after) : null);
  if (separator !== null) {
    const isProse = separator[0].trim() === ':' && /[a-z] $/.test(before);
    const value = leadingValue(after.slice(separator[0].length));
    return isProse && !/^(?:-?[\d.]+|all|true|false)$/.test(value) ? undefined : value;
  }
  if (/^\([^)]/.test(after)) return leadingValue(after.slice(1));
  const cell = /^`? *\| *`?([\w-]+)`? *(?:\||$)/.exec(after)?.[1];
  if (cell !== undefined) return cell;
  // Flags, Dockerfiles, tables and properties files may leave the separator out.
  const isFlag = before.endsWith('--') && /^\s/.test(after);
  const isPair = /^\s*(?:ENV\s+)?$/.test(before) && /^\s+\S+(?:$|\s+\w+_CONFIG$)/.test(after);
  return isFlag || isPair ? leadingValue(after.trimStart()) : undefined;
}
