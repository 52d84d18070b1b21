import * as v from 'valibot';
import {
  checkSettingsSchema,
  DEFAULT_SETTINGS,
  kafkaVersionOf,
  type CheckSettings,
} from '../../../check/settings';
import type { SettingName } from '../../../check/settings-text/read-settings';
import { inQuotes, series } from '../../../i18n/words';
import { formatContentRoute } from '../../ui/routes/content-route';
import { checkPage as t } from './messages/check-page';
import { CHOICES, SETTING_NAMES } from './setting-choices';

/** Characters of a parameter that a message repeats. */
const SHOWN_MAX = 30;

/** Parameters are named as the options of `isrscope check` are. */
function parameterOf(name: SettingName): string {
  return name === 'minIsr' ? 'min-isr' : name;
}

/** Every setting is written, so that a link does not depend on the page's defaults. */
export function queryOf(settings: CheckSettings): string {
  return SETTING_NAMES.map((name) => `${parameterOf(name)}=${settings[name]}`).join('&');
}

export function checkHash(query: string): string {
  return formatContentRoute({ page: 'check', id: null, at: null, query });
}

/** The settings with one of them changed to a value in text form. Null if the setting has no such value. */
export function withSetting(
  settings: CheckSettings,
  name: SettingName,
  text: string,
): CheckSettings | null {
  const typed = text.trim().toLowerCase();
  const canonical =
    name === 'kafka' ? kafkaVersionOf(typed) : name === 'acks' && typed === '-1' ? 'all' : typed;
  const value = CHOICES[name].find((choice) => String(choice) === canonical);
  return value === undefined ? null : v.parse(checkSettingsSchema, { ...settings, [name]: value });
}

/** The settings in a URL's query. A value that is missing or invalid is the page's default. */
export function parseQuery(query: string): { settings: CheckSettings; problems: string[] } {
  let settings = DEFAULT_SETTINGS;
  const problems: string[] = [];
  const shown = (text: string) => inQuotes(text.slice(0, SHOWN_MAX));
  for (const [parameter, text] of new URLSearchParams(query)) {
    const name = SETTING_NAMES.find((each) => parameterOf(each) === parameter);
    if (name === undefined) {
      problems.push(t().unknownParameter(shown(parameter), series(SETTING_NAMES.map(parameterOf))));
      continue;
    }
    const changed = withSetting(settings, name, text);
    if (changed === null) {
      const choices = series(CHOICES[name].map(String));
      problems.push(t().invalidParameter(parameter, shown(text), choices, String(settings[name])));
    } else settings = changed;
  }
  return { settings, problems };
}
