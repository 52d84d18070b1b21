import {
  assignmentsIn,
  kafkaKey,
  withFallbacks,
} from '../../check/settings-text/syntax/assignments';
import { SETTING_NAMES, type SettingKey } from '../store/settings';

const KEYS = ['minIsr', 'uncleanElection', 'lagTimeMs'] as const;
export const KNOWN_NAMES = KEYS.map((key) => SETTING_NAMES[key]);

/** The last word of each known name. A topic's log lines list dozens of other keys, which this rules out quickly. */
const ENDING = /(?:replicas|enable|max.ms)$/i;

/** Takes the name of a property or of its environment variable. */
export function keyOfSetting(name: string): SettingKey | null {
  if (!ENDING.test(name)) return null;
  const property = name.includes('.') ? name : kafkaKey(name.replace(/^KAFKA_(?:CFG_)?/i, ''));
  return KEYS.find((key) => SETTING_NAMES[key] === property) ?? null;
}

/** The known settings in a line. The others may be passwords, so they are never looked at. */
export function settingsIn(text: string): [SettingKey, string][] {
  const first = text.search(/(?:min.insync|unclean.leader|replica.lag)/i);
  if (first < 0) return [];
  return assignmentsIn(text.slice(text.lastIndexOf(' ', first) + 1), (name) =>
    ENDING.test(name),
  ).flatMap(({ key: name, value }) => {
    const key = keyOfSetting(name);
    return key === null ? [] : [[key, withFallbacks(value)]];
  });
}
