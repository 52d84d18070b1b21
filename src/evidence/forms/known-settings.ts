import { SETTING_NAMES, type SettingKey } from '../store/settings';

const KEYS = ['minIsr', 'uncleanElection', 'lagTimeMs'] as const;
export const KNOWN_NAMES = KEYS.map((key) => SETTING_NAMES[key]);

const PAIR = new RegExp(
  String.raw`(?<![\w.])(${KNOWN_NAMES.join('|')})(?:=| -> | to )"?(\w{1,20})`,
  'g',
);

/** Takes a property's name, or that of its environment variable without the prefix. */
export function keyOfSetting(name: string): SettingKey | null {
  const property = name.toLowerCase().replaceAll('_', '.');
  return KEYS.find((key) => SETTING_NAMES[key] === property) ?? null;
}

/** The known settings in a list of settings. The others may be passwords, so they are never looked at. */
export function settingsIn(text: string): [SettingKey, string][] {
  return Array.from(text.matchAll(PAIR)).flatMap(([, name = '', value = '']) => {
    const key = keyOfSetting(name);
    return key === null ? [] : [[key, value]];
  });
}
