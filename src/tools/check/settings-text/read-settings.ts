// A setting is uncertain if its variable has no value in the text, if a similar key was not understood, or if it may
// be in a missing file, such as an env_file. ${MIN_ISR:-2} is assumed to be 2, and is uncertain too. So are the KAFKA_
// variables of a container that runs kafka-server-start.sh itself, and acks under a key that Spring or Quarkus does
// not read. A chart's values are assumed, as uncertain. An invalid value is an error that names its line.

import { effective, type Alternatives, type CheckSettings, type SettingName } from '../settings';
import type { Warning } from '../warnings';
import type { Finding } from './facts';
import t from '#texts/settings-text';
import { inheritedValue } from './resolve/brokers';
import { producersOf, topicsOf, withPlacement } from './resolve/candidates';
import { withChartValue, withPlaceholdersFilled } from './resolve/charts';
import { elrOf, managedZonesOf, rackZonesOf, versionOf, withUnknownRules } from './resolve/cluster';
import {
  offsetsWarning,
  problemsIn,
  textError,
  warn,
  type SettingsProblem,
} from './resolve/problems';
import { assumedVoters, controllersOf, modeIn, statedVoters } from './resolve/quorum';
import {
  allRead,
  asGiven,
  byDefault,
  doubted,
  fewAlternatives,
  lastOfEach,
  leastSafe,
  orWeakerDefault,
  placeText,
  possible,
  unknown,
  USUAL,
  type Origin,
  type Value,
  type Values,
} from './resolve/value';

export { placeText, type Origin };

export interface Choices {
  /** Options and answers. They win over the text, and what depends on them is worked out again. */
  readonly given?: Partial<CheckSettings>;
  readonly topic?: string;
  readonly producer?: string;
}

interface Candidates {
  /** Unique, and the least safe first. */
  readonly names: readonly string[];
  readonly chosen: string | null;
}

export interface SettingsReading {
  /** As they take effect. */
  readonly settings: CheckSettings;
  readonly origins: Readonly<Record<SettingName, Origin>>;
  /** Of the settings, it has exactly the uncertain ones. */
  readonly alternatives: Alternatives;
  readonly problems: readonly SettingsProblem[];
  /** The problems that are warnings, as a link carries them. */
  readonly warnings: readonly Warning[];
  readonly topics: Candidates;
  readonly producers: Candidates;
  /** The names of keys that were not read. Those that resemble a checked key come first. */
  readonly skipped: readonly string[];
}

const SKIPPED_MAX = 200;

/** Works out the settings in force from the findings of one or more texts. */
export function resolveSettings(
  written: readonly Finding[],
  choices: Choices = {},
): SettingsReading {
  const findings = withPlaceholdersFilled(written);
  const { given = {} } = choices;
  const settle = <Name extends SettingName>(name: Name, value: Value<CheckSettings[Name]>) =>
    asGiven<CheckSettings[Name]>(given[name]) ??
    withSimilarKeys(findings, name, withChartValue(findings, name, value));

  const kafka = withUnknownRules(settle('kafka', versionOf(findings)));
  const elr = settle('elr', elrOf(findings, kafka.value));
  const zones = asGiven(given.zones) ?? managedZonesOf(findings);
  const cluster = { kafka, elr, zones };
  const ofApplications = lastOfEach(
    findings.filter(({ scope }) => scope === 'topics'),
    'replicas',
  );
  const inherited = {
    replicas: orWeakerDefault(
      'replicas',
      leastSafe('replicas', ofApplications),
      inheritedValue(findings, 'replicas', cluster),
    ),
    minIsr: inheritedValue(findings, 'minIsr', cluster),
    unclean: inheritedValue(findings, 'unclean', cluster),
  };
  const [topic = inherited, topics] = choose(topicsOf(findings, inherited, given), choices.topic);
  const [producer, producers] = choose(producersOf(findings), choices.producer);
  const replicas = settle('replicas', withPlacement(findings, topic.replicas));
  const acks = settle('acks', producer?.acks ?? unknown('acks', t().noProducer('acks')));
  const idempotence = settle(
    'idempotence',
    producer?.idempotence ?? unknown('idempotence', t().noProducer('enable.idempotence')),
  );
  const isRuledOut = acks.value !== 'all' || kafka.value === '0.10';
  const voters = asGiven(given.voters) ?? statedVoters(findings);
  const controllers = settle('controllers', controllersOf(findings, kafka.value, voters));
  const mode = settle('mode', modeIn(findings, { kafka, controllers }));
  const values: Values = {
    kafka,
    replicas,
    zones: zones ?? rackZonesOf(findings, Math.max(...possible(replicas))),
    mode,
    controllers,
    voters: voters ?? assumedVoters(findings, { mode, controllers }),
    minIsr: settle('minIsr', topic.minIsr),
    acks,
    idempotence:
      isRuledOut && idempotence.origin.kind === 'uncertain' ? byDefault(false) : idempotence,
    unclean: settle('unclean', topic.unclean),
    elr,
  };

  const problems = [
    ...problemsIn(written),
    ...offsetsWarning(findings, { ...values, minIsr: inherited.minIsr }),
    ...warningsOn(values),
  ].filter(({ setting }) => setting === null || given[setting] === undefined);
  if (choices.topic !== undefined && topics.chosen !== choices.topic)
    problems.push(textError(t().unknownTopic(choices.topic)));
  if (choices.producer !== undefined && producers.chosen !== choices.producer)
    problems.push(textError(t().unknownProducer(choices.producer)));

  const names = Object.keys(values) as SettingName[];
  const uncertain = names.filter((name) => values[name].origin.kind === 'uncertain');
  return {
    settings: effective(
      Object.fromEntries(names.map((name) => [name, values[name].value])) as CheckSettings,
    ),
    origins: Object.fromEntries(
      names.map((name) => [name, values[name].origin]),
    ) as SettingsReading['origins'],
    alternatives: {
      ...Object.fromEntries(uncertain.map((name) => [name, fewAlternatives(name, values[name])])),
      ...(allRead(findings, 'ephemeral').length > 0 && { isEphemeral: true }),
    },
    problems,
    warnings: problems.flatMap(({ warning }) => warning ?? []),
    topics,
    producers,
    skipped: skippedKeys(findings),
  };
}

function choose<Item extends { name: string }>(
  items: readonly Item[],
  wanted: string | undefined,
): [Item | undefined, Candidates] {
  const item = items.find(({ name }) => name === wanted) ?? items[0];
  return [item, { names: items.map(({ name }) => name), chosen: item?.name ?? null }];
}

function withSimilarKeys<Name extends SettingName>(
  findings: readonly Finding[],
  name: Name,
  value: Value<CheckSettings[Name]>,
): Value<CheckSettings[Name]> {
  for (const { statements, file } of findings) {
    const similar = statements.find(
      ({ fact, flaw }) => fact === name && (flaw === 'similar' || flaw === 'misspelled'),
    );
    if (similar === undefined) continue;
    const others = USUAL[name].filter((usual) => usual !== value.value).slice(0, 1);
    return doubted(
      value,
      others,
      t().similar(similar.key, placeText({ file, line: similar.line })),
    );
  }
  return value;
}

function warningsOn({ replicas, acks, idempotence }: Values): SettingsProblem[] {
  const warnings: SettingsProblem[] = [];
  if (replicas.origin.kind === 'default' && replicas.value === 1)
    warnings.push(warn('noReplicationFactor', 'replicas'));
  if (idempotence.origin.kind === 'read' && idempotence.value && acks.value !== 'all')
    warnings.push(warn('idempotenceNeedsAcksAll', 'idempotence', acks.value));
  return warnings;
}

function skippedKeys(findings: readonly Finding[]): string[] {
  const keys = findings
    .flatMap(({ skipped = [] }) => skipped)
    .sort((a, b) => Number(b.isSimilar) - Number(a.isSimilar));
  return [...new Set(keys.map(({ key }) => key))].slice(0, SKIPPED_MAX);
}
