import { SETTING_NAMES } from '../link-settings';
import type { CheckSettings, SettingName } from '../settings';
import type { Origin } from '../settings-text/read-settings';
import { capitalized } from '#base/i18n/words';
import t from '#texts/check-settings';

const LABELS: { readonly [Name in SettingName]: (value: CheckSettings[Name]) => string } = {
  kafka: (version) => `Kafka ${version}`,
  replicas: (count) => t().replicaCount(count),
  zones: (count) => t().zoneCount(count),
  mode: (mode) => (mode === 'kraft' ? 'KRaft' : 'ZooKeeper'),
  controllers: (placement) => t()[`${placement}Controllers`],
  voters: (count) => t().voterCount(count),
  minIsr: (count) => `min.insync.replicas=${count}`,
  acks: (acks) => `acks=${acks}`,
  idempotence: (isOn) => (isOn ? t().idempotenceOn : t().idempotenceOff),
  unclean: (isOn) => (isOn ? t().uncleanOn : t().uncleanOff),
  elr: (isOn) => (isOn ? t().elrOn : t().elrOff),
};

/** A value with the name of its setting, as it appears inside a sentence: "3 replicas", "acks=all". */
function choiceLabel<Name extends SettingName>(name: Name, value: CheckSettings[Name]): string {
  return LABELS[name](value);
}

/** A value as it stands alone. Kafka's own keys stay in lower case. */
export function choiceTitle<Name extends SettingName>(
  name: Name,
  value: CheckSettings[Name],
): string {
  const label = choiceLabel(name, value);
  return label.includes('=') ? label : capitalized(label);
}

export function labelsOf(settings: Partial<CheckSettings>): string[] {
  return SETTING_NAMES.flatMap((name) => {
    const value = settings[name];
    return value === undefined ? [] : choiceLabel(name, value);
  });
}

export function originText(origin: Origin): string {
  return origin.kind === 'default' ? t().defaultOrigin(origin.of) : t()[`${origin.kind}Origin`];
}
