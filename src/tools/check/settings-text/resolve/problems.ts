import { rulesOf } from '#sim/models/kafka/versions';
import { SETTING_MAX, type SettingName } from '../../settings';
import { warningText, type Warning } from '../../warnings';
import { OFFSETS_KEY, type Fact, type Finding, type Statement } from '../facts';
import { groupBy } from '#sim/core/group-by';
import t from '#texts/settings-text';
import { placementsIn } from './candidates';
import { allRead, placeText, possible, statementsOn, type Values } from './value';
import { number } from '#base/i18n/format';
import { SETTINGS_LIMITS } from '../limits';

export interface SettingsProblem {
  /** After an `error` the settings must not be used. A `warning` says what was chosen, and why. */
  readonly severity: 'error' | 'warning';
  /** Null if the problem is with the whole text. */
  readonly setting: SettingName | null;
  /** Whole sentences in the chosen language, which quote nothing but valid values of known keys. */
  readonly message: string;
  /** A warning's message as data. */
  readonly warning?: Warning;
}

/** For each setting and severity. */
const PROBLEMS_MAX = 5;

const CHECKED: Partial<
  Record<Fact, readonly [SettingName, (key: string, place: string) => string]>
> = {
  kafka: ['kafka', (key, place) => t().invalidVersion(key, place)],
  protocol: ['kafka', (key, place) => t().invalidVersion(key, place)],
  replicas: ['replicas', (key, place) => t().invalidCount(key, place, SETTING_MAX.replicas)],
  minIsr: ['minIsr', (key, place) => t().invalidCount(key, place, SETTING_MAX.minIsr)],
  rack: ['zones', (key, place) => t().variable(key, place)],
  roles: ['controllers', (key, place) => t().invalidRoles(key, place)],
  voters: ['voters', (key, place) => t().invalidVoters(key, place, SETTING_MAX.voters)],
  acks: ['acks', (_key, place) => t().invalidAcks(place)],
  idempotence: ['idempotence', (key, place) => t().invalidFlag(key, place)],
  unclean: ['unclean', (key, place) => t().invalidFlag(key, place)],
};

export function textError(message: string): SettingsProblem {
  return { severity: 'error', setting: null, message };
}

export function warn(
  kind: Warning['kind'],
  setting: SettingName | null,
  ...parameters: Warning['parameters']
): SettingsProblem {
  const warning = { kind, setting, parameters };
  return { severity: 'warning', setting, message: warningText(warning), warning };
}

/** What is wrong with the text itself. */
export function problemsIn(findings: readonly Finding[]): SettingsProblem[] {
  if (findings.some(({ scope }) => scope === 'unreadable')) {
    const { lines, keys, units, depth, expandedCharacters: expanded } = SETTINGS_LIMITS;
    return [
      textError(
        t().unreadable(number(lines), number(keys), number(units), depth, number(expanded)),
      ),
    ];
  }
  const saysSomething = ({ scope, statements, isFile, product }: Finding) =>
    statements.some(({ fact }) => fact !== 'fewRetries') ||
    scope === 'producer' ||
    (scope === 'node' && isFile === false) ||
    (scope === 'shared' && product !== undefined);
  if (!findings.some(saysSomething)) return [textError(t().nothingFound)];
  const all = findings.flatMap((finding) => [
    ...finding.statements.flatMap((statement) => flawProblem(statement, finding.file)),
    ...repetitions(finding),
    ...(['ephemeral', 'unconfigured', 'fewRetries'] as const).flatMap((fact) =>
      statementsOn(finding, fact).map(({ line }) => warn(fact, null, { file: finding.file, line })),
    ),
  ]);
  // A description has one such statement for each partition.
  const [placement] = placementsIn(findings);
  if (placement !== undefined) all.push(warn('placement', 'replicas', placement));
  const unique = [...new Map(all.map((problem) => [problem.message, problem])).values()];
  return [...groupBy(unique, ({ severity, setting }) => `${severity} ${setting}`).values()].flatMap(
    (group) => group.slice(0, PROBLEMS_MAX),
  );
}

/** The topic has the brokers' minimum unless it sets its own, and coordinators write to it with acks=all. */
export function offsetsWarning(
  findings: readonly Finding[],
  { kafka, replicas, minIsr }: Values,
): SettingsProblem[] {
  const all = allRead(findings, 'offsetsReplicas');
  // The brokers' key only applies when the topic is created.
  const ofTopic = all.filter(({ origin }) => origin.kind === 'read' && origin.key !== OFFSETS_KEY);
  const [fewest] = (ofTopic.length > 0 ? ofTopic : all).toSorted((a, b) => a.value - b.value);
  if (fewest?.origin.kind !== 'read') return [];
  const { place } = fewest.origin;
  const minimum = (allRead(findings, 'offsetsMinIsr').at(-1) ?? minIsr).value;
  if (fewest.value < minimum && possible(kafka).some((version) => rulesOf(version).uncappedMinIsr))
    return [warn('consumersBlocked', null, place, fewest.value, minimum)];
  return fewest.value === 1 && Math.max(replicas.value, minimum) > 1
    ? [warn('oneOffsetsReplica', null, place)]
    : [];
}

function flawProblem({ fact, key, line, flaw }: Statement, file: string | null): SettingsProblem[] {
  const checked = CHECKED[fact];
  if (checked === undefined) return [];
  const [setting, invalid] = checked;
  if (flaw === 'misspelled' || flaw === 'ignored')
    return [warn(flaw, setting, key, { file, line })];
  if (flaw !== 'invalid' && flaw !== 'comment') return [];
  const explain = flaw === 'comment' ? t().commentAfterValue : invalid;
  return [{ severity: 'error', setting, message: explain(key, placeText({ file, line })) }];
}

function repetitions(finding: Finding): SettingsProblem[] {
  return (['replicas', 'minIsr', 'unclean', 'acks', 'idempotence'] as const).flatMap((setting) => {
    const statements = statementsOn(finding, setting);
    const last = statements.at(-1);
    const other = statements.find(({ value }) => value !== undefined && value !== last?.value);
    if (last?.value === undefined || other === undefined) return [];
    const at = ({ line }: Statement) => ({ file: finding.file, line });
    return warn(
      'repeated',
      setting,
      last.key,
      last.value,
      at(last),
      String(other.value),
      at(other),
    );
  });
}
