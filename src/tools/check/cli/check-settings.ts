import { createReadStream, existsSync, statSync } from 'node:fs';
import { CHOICES, parameterOf, parseSetting, readQuery, SETTING_NAMES } from '../link-settings';
import {
  alternativesAfter,
  completed,
  modeOf,
  type Alternatives,
  type CheckSettings,
  type SettingName,
} from '../settings';
import { findSettings, type Finding } from '../settings-text/findings';
import { resolveSettings, type SettingsReading } from '../settings-text/read-settings';
import { warningsAfter, warningText } from '../warnings';
import { isAtLeast } from '#sim/models/kafka/versions';
import { InputError } from '#base/input/input-error';
import { decodeText } from '#documents/files/decode';
import { linkRouteOf } from '#documents/files/link-route';
import { oneLine } from '#base/i18n/user-text';
import { wrongLinkError } from '#hosts/cli/link-advice';
import { bytesOf } from '#hosts/cli/sources';
import { CliError, UsageError, type Context } from '#hosts/cli/subcommand';

export const SETTING_OPTIONS = {
  replicas: { type: 'string' },
  zones: { type: 'string' },
  'min-isr': { type: 'string' },
  acks: { type: 'string' },
  idempotence: { type: 'string' },
  unclean: { type: 'string' },
  elr: { type: 'string' },
  mode: { type: 'string' },
  controllers: { type: 'string' },
  voters: { type: 'string' },
  kafka: { type: 'string' },
  topic: { type: 'string' },
  producer: { type: 'string' },
} as const;

type Values = Partial<Record<keyof typeof SETTING_OPTIONS, string>>;

/** `--unclean` and `--elr` mean true unless a value follows. Node's parser has no optional values. */
export function withSwitchValues(args: readonly string[]): readonly string[] {
  return args.map((arg, index) =>
    /^--(unclean|elr)$/.test(arg) && parseSetting('elr', args[index + 1] ?? '') === null
      ? `${arg}=true`
      : arg,
  );
}

export interface ChosenSettings {
  readonly settings: CheckSettings;
  readonly alternatives: Alternatives;
  /** Null without a file. */
  readonly reading: SettingsReading | null;
}

/** The settings of files, a link or the defaults, overridden by the options. Throws CliError. */
export async function settingsFrom(
  files: readonly string[],
  values: Values,
  context: Context,
): Promise<ChosenSettings> {
  const given = optionSettings(values);
  const { topic, producer } = values;
  const [file, ...others] = files;
  const link = file === undefined || others.length > 0 ? null : linkRouteOf(file);
  if (file === undefined || link?.page === 'check') {
    if ((topic ?? producer) !== undefined)
      throw new UsageError('--topic and --producer choose among those of a file. Name the file.');
    const linked = readLink(link?.id ?? '');
    const { settings, alternatives } = completed(
      { ...linked.given, ...given },
      alternativesAfter(linked.alternatives, given),
    );
    for (const warning of warningsAfter(linked.warnings, given))
      context.warn(`isrscope: ${warningText(warning)}`);
    return { settings: checked(settings, given), alternatives, reading: null };
  }
  if (link !== null && !existsSync(file)) throw wrongLinkError(link);
  // With several files, each message names its own.
  const isAlone = others.length === 0;
  const prefix = isAlone ? `${labelOf(file)}: ` : '';
  const findings: Finding[] = [];
  for (const each of new Set(files))
    findings.push(...findSettings(await textOf(each, context), isAlone ? null : labelOf(each)));
  const reading = resolveSettings(findings, {
    given,
    ...(topic !== undefined && { topic }),
    ...(producer !== undefined && { producer }),
  });
  const errors = reading.problems.filter(({ severity }) => severity === 'error');
  if (errors.length > 0) {
    throw new CliError(
      errors.map(({ message }) => `${prefix}${oneLine(message)}`).join('\nisrscope: '),
    );
  }
  for (const { message } of reading.problems)
    context.warn(`isrscope: ${prefix}${oneLine(message)}`);
  return {
    settings: checked(reading.settings, given),
    alternatives: reading.alternatives,
    reading,
  };
}

/** Rejects an option that cannot take effect. */
function checked(settings: CheckSettings, given: Partial<CheckSettings>): CheckSettings {
  if (given.idempotence === true && settings.acks !== 'all') {
    throw new CliError(
      `A producer does not start with enable.idempotence=true and acks=${settings.acks}. Use --acks all or --idempotence false.`,
    );
  }
  if (given.elr === true && !isAtLeast(settings.kafka, '4.0')) {
    throw new CliError(
      `Kafka ${settings.kafka} has no Eligible Leader Replicas. Use --kafka 4.0 or newer, or leave out --elr.`,
    );
  }
  if (given.mode !== undefined && given.mode !== modeOf(settings)) {
    throw new CliError(
      `Kafka ${settings.kafka} with ${settings.controllers} controllers cannot have --mode ${given.mode}. KRaft needs Kafka 2.8 or newer. ZooKeeper needs a version before 4.0, and --controllers dedicated.`,
    );
  }
  return settings;
}

function labelOf(file: string): string {
  return file === '-' ? 'the standard input' : oneLine(file);
}

async function textOf(file: string, context: Context): Promise<string> {
  const label = labelOf(file);
  if (!existsSync(file) && linkRouteOf(file) !== null)
    throw new UsageError('Give either one link or files.');
  if (file !== '-' && !existsSync(file)) throw new CliError(`There is no file “${label}”.`);
  if (file !== '-' && statSync(file).isDirectory()) {
    throw new CliError(`“${label}” is a folder. Name a file with Kafka’s settings.`);
  }
  try {
    const bytes = await bytesOf(file === '-' ? context.stdin : createReadStream(file), label);
    return decodeText(bytes);
  } catch (error) {
    throw error instanceof InputError
      ? new CliError(`Cannot read ${label}: ${error.reason}`)
      : error;
  }
}

/** The page falls back on a default, but a script must not check other settings than it asked for. */
function readLink(query: string): ReturnType<typeof readQuery> {
  const linked = readQuery(query);
  if (linked.rejected[0] === undefined) return linked;
  const { parameter, text, name } = linked.rejected[0];
  throw new CliError(
    name === undefined
      ? `The link has an unknown parameter, “${oneLine(parameter)}”.`
      : `In the link, ${parameter} is “${oneLine(text)}”, but must be ${expectedOf(name)}.`,
  );
}

function optionSettings(values: Values): Partial<CheckSettings> {
  return SETTING_NAMES.reduce((given, name) => {
    const option = parameterOf(name);
    const text = values[option];
    if (text === undefined) return given;
    const parsed = parseSetting(name, text);
    if (parsed !== null) return { ...given, ...parsed };
    throw new UsageError(`--${option} is “${oneLine(text)}”, but must be ${expectedOf(name)}.`);
  }, {});
}

function expectedOf(name: SettingName): string {
  if (name === 'kafka') return 'a version from 0.10 on, such as 3.9';
  const last = CHOICES[name].at(-1);
  return typeof last === 'number'
    ? `a whole number from 1 to ${last}`
    : `one of ${CHOICES[name].map(String).sort().join(', ')}`;
}
