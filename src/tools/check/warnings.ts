/** A warning about a pasted text is data, so that the check's URL can carry it. */
import t from '#texts/settings-text';
import type { SettingName } from './settings';
import type { Place } from './settings-text/facts';
import { placeText } from './settings-text/resolve/value';

/** The key of each warning's text, and how many parameters that text has. */
const PARAMETER_COUNTS = {
  misspelled: 2,
  ignored: 2,
  repeated: 5,
  ephemeral: 1,
  unconfigured: 1,
  fewRetries: 1,
  consumersBlocked: 3,
  oneOffsetsReplica: 1,
  placement: 1,
  noReplicationFactor: 0,
  idempotenceNeedsAcksAll: 1,
} as const;

type Kind = keyof typeof PARAMETER_COUNTS;

export interface Warning {
  readonly kind: Kind;
  /** The setting whose value, once it is given, ends the warning. Null if the warning is about the whole text. */
  readonly setting: SettingName | null;
  /** Places, our own names of keys, and valid values. Nothing else of the text is quoted. */
  readonly parameters: readonly (Place | string | number | boolean)[];
}

export function warningText({ kind, parameters }: Warning): string {
  const text: string | ((...words: string[]) => string) = t()[kind];
  if (typeof text === 'string') return text;
  return text(...parameters.map((one) => (typeof one === 'object' ? placeText(one) : String(one))));
}

/** The warnings that still hold after these settings were given. */
export function warningsAfter(warnings: readonly Warning[], given: object): readonly Warning[] {
  return warnings.filter(({ setting }) => setting === null || !(setting in given));
}

/** Such as `acks:misspelled,acks,line-3`. The names of files stay out of it. */
export function writeWarning({ kind, setting, parameters }: Warning): string {
  const words = parameters.map((one) => (typeof one === 'object' ? `line-${one.line}` : one));
  return [setting === null ? kind : `${setting}:${kind}`, ...words].join();
}

/** Null if the text is no warning. A parameter is one word, so that a link cannot put a sentence on the page. */
export function readWarning(text: string, settings: readonly SettingName[]): Warning | null {
  const [, name, kind = '', rest = ''] = /^(?:(\w+):)?(\w+)((?:,[\w.-]{1,60})*)$/.exec(text) ?? [];
  const words = rest.split(',').slice(1);
  const setting = name === undefined ? null : settings.find((each) => each === name);
  if (!isKind(kind) || setting === undefined || PARAMETER_COUNTS[kind] !== words.length)
    return null;
  const parameters = words.map((word) => {
    const line = /^line-(\d+)$/.exec(word)?.[1];
    return line === undefined ? word : { file: null, line: Number(line) };
  });
  return { kind, setting, parameters };
}

function isKind(kind: string): kind is Kind {
  return Object.hasOwn(PARAMETER_COUNTS, kind);
}
