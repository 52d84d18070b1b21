import { KAFKA_VERSIONS } from '#sim/models/kafka/versions';
import {
  ACKS,
  checkedVersionOf,
  completed,
  CONTROLLER_PLACEMENTS,
  MODES,
  SETTING_MAX,
  type Alternatives,
  type CheckSettings,
  type SettingName,
} from './settings';
import { readWarning, writeWarning, type Warning } from './warnings';

const upTo = (max: number) => Array.from({ length: max }, (_, index) => index + 1);

/** The values of each setting. Both are in the order of the page. */
export const CHOICES: { readonly [Name in SettingName]: readonly CheckSettings[Name][] } = {
  kafka: KAFKA_VERSIONS.toReversed(),
  replicas: upTo(SETTING_MAX.replicas),
  zones: upTo(SETTING_MAX.zones),
  mode: MODES,
  controllers: CONTROLLER_PLACEMENTS,
  voters: upTo(SETTING_MAX.voters),
  minIsr: upTo(SETTING_MAX.minIsr),
  acks: ACKS.toReversed(),
  idempotence: [true, false],
  unclean: [false, true],
  elr: [true, false],
};

export const SETTING_NAMES = Object.keys(CHOICES) as SettingName[];

/** Parameters are named as the options of `isrscope check` are. */
export function parameterOf(name: SettingName): Exclude<SettingName, 'minIsr'> | 'min-isr' {
  return name === 'minIsr' ? 'min-isr' : name;
}

const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['-1', 'all'],
  ['on', 'true'],
  ['off', 'false'],
]);

/** One setting with a value that is given as a text. Null if the setting has no such value. */
export function parseSetting(name: SettingName, text: string): Partial<CheckSettings> | null {
  const typed = text.trim().toLowerCase();
  const canonical = SYNONYMS.get(typed) ?? typed;
  const value =
    name === 'kafka'
      ? checkedVersionOf(typed)
      : (CHOICES[name].find((choice) => String(choice) === canonical) ?? null);
  return value === null ? null : { [name]: value };
}

/** In a link, it says that a replaced pod loses its disk. */
const EPHEMERAL_STORAGE = 'storage=ephemeral';

/** What is not certain about the settings. A link carries all of it. */
export interface Doubts {
  readonly alternatives: Alternatives;
  readonly warnings: readonly Warning[];
}

/**
 * Every setting is written, so that a link does not depend on the page's defaults. An uncertain one lists its other
 * values after the assumed one, as in `elr=true,false`.
 */
export function queryOf(
  settings: CheckSettings,
  { alternatives = {}, warnings = [] }: Partial<Doubts> = {},
): string {
  return [
    ...SETTING_NAMES.map(
      (name) => `${parameterOf(name)}=${[settings[name], ...(alternatives[name] ?? [])].join()}`,
    ),
    ...(alternatives.isEphemeral ? [EPHEMERAL_STORAGE] : []),
    ...warnings.map((warning) => `warning=${writeWarning(warning)}`),
  ].join('&');
}

interface RejectedParameter {
  readonly parameter: string;
  readonly text: string;
  /** Undefined if no setting has this parameter. */
  readonly name: SettingName | undefined;
}

/** The settings in a link's query, for the page and the command line. A missing or rejected value is the default. */
export function readQuery(query: string): Doubts & {
  settings: CheckSettings;
  given: Partial<CheckSettings>;
  rejected: RejectedParameter[];
} {
  let given: Partial<CheckSettings> = {};
  let alternatives: Alternatives = {};
  const warnings: Warning[] = [];
  const rejected: RejectedParameter[] = [];
  for (const [parameter, text] of new URLSearchParams(query)) {
    const name = SETTING_NAMES.find((each) => parameterOf(each) === parameter.toLowerCase());
    const [value, ...others] = name === undefined ? [] : valuesIn(name, text);
    const warning = parameter === 'warning' ? readWarning(text, SETTING_NAMES) : null;
    if (`${parameter}=${text}`.toLowerCase() === EPHEMERAL_STORAGE)
      alternatives = { ...alternatives, isEphemeral: true };
    else if (warning !== null) warnings.push(warning);
    else if (name === undefined || value === undefined) rejected.push({ parameter, text, name });
    else {
      given = { ...given, [name]: value };
      if (others.length > 0) alternatives = { ...alternatives, [name]: others };
    }
  }
  return { ...completed(given, alternatives), given, warnings, rejected };
}

/** The different values in a list such as `true,false`. None if any of them is invalid. */
function valuesIn(name: SettingName, text: string): readonly CheckSettings[SettingName][] {
  const values = text.split(',').map((each) => parseSetting(name, each)?.[name]);
  return values.every((value) => value !== undefined) ? [...new Set(values)] : [];
}
