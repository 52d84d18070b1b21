import { kafkaVersionOf } from '#models/kafka/versions';
import {
  ACKS,
  CONTROLLER_PLACEMENTS,
  DEFAULT_SETTINGS,
  KAFKA_VERSIONS,
  SETTING_MAX,
  withChange,
  type Alternatives,
  type CheckSettings,
  type SettingName,
} from './settings';

const upTo = (max: number) => Array.from({ length: max }, (_, index) => index + 1);

/** The values of each setting. Both are in the order of the page. */
export const CHOICES: { readonly [Name in SettingName]: readonly CheckSettings[Name][] } = {
  kafka: KAFKA_VERSIONS.toReversed(),
  replicas: upTo(SETTING_MAX.replicas),
  zones: upTo(SETTING_MAX.zones),
  controllers: CONTROLLER_PLACEMENTS,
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
      ? kafkaVersionOf(typed)
      : (CHOICES[name].find((choice) => String(choice) === canonical) ?? null);
  return value === null ? null : { [name]: value };
}

/** In a link, it says that a replaced pod loses its disk. */
export const EPHEMERAL_STORAGE = 'storage=ephemeral';

interface RejectedParameter {
  readonly parameter: string;
  readonly text: string;
  /** Undefined if no setting has this parameter. */
  readonly name: SettingName | undefined;
}

/** The settings in a link's query, for the page and the command line. A missing or rejected value is the default. */
export function readQuery(query: string): {
  settings: CheckSettings;
  given: Partial<CheckSettings>;
  storage: Alternatives;
  rejected: RejectedParameter[];
} {
  let given: Partial<CheckSettings> = {};
  let storage: Alternatives = {};
  const rejected: RejectedParameter[] = [];
  for (const [parameter, text] of new URLSearchParams(query)) {
    const name = SETTING_NAMES.find((each) => parameterOf(each) === parameter.toLowerCase());
    const changed = name === undefined ? null : parseSetting(name, text);
    if (`${parameter}=${text}`.toLowerCase() === EPHEMERAL_STORAGE) storage = { isEphemeral: true };
    else if (changed === null) rejected.push({ parameter, text, name });
    else given = { ...given, ...changed };
  }
  return { settings: withChange(DEFAULT_SETTINGS, given), given, storage, rejected };
}
