import { parameterOf, SETTING_NAMES } from '../link-settings';
import {
  effective,
  needsEveryReplica,
  withSpareReplica,
  rejectsEveryWrite,
  type CheckSettings,
  type SettingName,
} from '../settings';
import settingsText from '#texts/settings-text';
import { placeText, type Origin, type SettingsReading } from '../settings-text/read-settings';
import { reasonWithoutText, SETTLING_COMMANDS, uncertainNames } from '../uncertainty';
import { oneLine } from '#base/i18n/user-text';
import { aligned } from '#hosts/cli/aligned';
import type { ChosenSettings } from './check-settings';

const LABELS: Readonly<Record<SettingName, string>> = {
  kafka: 'kafka',
  replicas: 'replicas',
  zones: 'zones',
  mode: 'mode',
  controllers: 'controllers',
  voters: 'voters',
  minIsr: 'min.insync.replicas',
  acks: 'acks',
  idempotence: 'enable.idempotence',
  unclean: 'unclean.leader.election.enable',
  elr: 'elr',
};
const NAMES_LISTED = 20;

/** Such as "replicas=4 and acks=all". */
export function changeText(change: Partial<CheckSettings>): string {
  return Object.entries(change)
    .map(([name, value]) => `${LABELS[name as SettingName]}=${String(value)}`)
    .join(' and ');
}

export function settingsJson({ settings, alternatives }: ChosenSettings) {
  const shown = effective(settings);
  return {
    /**
     * `kafka` (major and minor version), `replicas`, `zones`, `mode`, `controllers`, `voters`, `minIsr`, `acks`,
     * `idempotence`, `unclean` and `elr`.
     */
    settings: Object.fromEntries(SETTING_NAMES.map((name) => [name, shown[name]])),
    /** The names of the settings whose value is only assumed. */
    uncertain: SETTING_NAMES.filter((name) => alternatives[name] !== undefined),
  };
}

/** What makes these settings' verdicts mean less than they seem to. */
export function caveatsOf(settings: CheckSettings): readonly string[] {
  const { minIsr, replicas, kafka } = settings;
  const noWrite = `No write can succeed: min.insync.replicas is ${minIsr} and the replication factor is ${replicas}, so Kafka ${kafka} rejects every write with acks=all. Add replicas or lower the minimum.`;
  return [
    ...(rejectsEveryWrite(settings) ? [noWrite] : []),
    ...(needsEveryReplica(settings)
      ? [settingsText().needsEveryReplica(...withSpareReplica(settings))]
      : []),
  ];
}

export function settingLines(chosen: ChosenSettings): readonly string[] {
  const { settings, alternatives, reading } = chosen;
  const shown = effective(settings);
  return [
    ...caveatsOf(settings).flatMap((caveat) => [caveat, '']),
    ...aligned(
      SETTING_NAMES.map((name) => [
        LABELS[name],
        String(shown[name]),
        name in alternatives ? 'UNCERTAIN' : originText(reading?.origins[name]),
      ]),
    ),
    ...(reading === null ? [] : scopeLines(reading)),
    ...questionLines(chosen),
  ];
}

function originText(origin: Origin | undefined): string {
  if (origin?.kind === 'read') return oneLine(placeText(origin.place));
  if (origin?.kind === 'default') return `${origin.of}’s default`;
  return origin?.kind === 'given' ? 'option' : '';
}

/** What of the text was checked, and what was not. */
function scopeLines({ topics, producers, skipped }: SettingsReading): readonly string[] {
  const lines = Object.entries({ topic: topics, producer: producers }).flatMap(
    ([kind, { names, chosen }]) => {
      if (chosen === null || names.length < 2) return [];
      const others = names.filter((name) => name !== chosen);
      const rank = chosen === names[0] ? ', the least safe' : '';
      return `This is the ${kind} “${oneLine(chosen)}”${rank}. --${kind} chooses another: ${nameList(others)}`;
    },
  );
  if (skipped.length > 0) lines.push(`Skipped keys: ${nameList(skipped)}`);
  return lines.length === 0 ? [] : ['', ...lines];
}

function nameList(names: readonly string[]): string {
  const more = names.length - NAMES_LISTED;
  return oneLine(names.slice(0, NAMES_LISTED).join(', ')) + (more > 0 ? ` and ${more} more` : '');
}

function questionLines({ settings, alternatives, reading }: ChosenSettings): readonly string[] {
  return uncertainNames(alternatives).flatMap((name) => {
    const origin = reading?.origins[name];
    const reason = origin?.kind === 'uncertain' ? origin.reason : reasonWithoutText(settings, name);
    const options = [settings[name], ...(alternatives[name] ?? [])].map(
      (value) => `--${parameterOf(name)} ${String(value)}`,
    );
    return [
      '',
      `The setting “${LABELS[name]}” is uncertain. ${oneLine(reason)}`,
      `  To find out: ${SETTLING_COMMANDS[name](settings.kafka)}`,
      `  Then pass the value, as in ${options.join(' or ')}.`,
    ];
  });
}
