import { versionRank } from '#sim/models/kafka/versions';
import { ACKS, type CheckSettings, type SettingName } from '../../settings';
import type { Fact, Facts, Finding, Place, Statement } from '../facts';
import t from '#texts/settings-text';

export type Origin =
  | { readonly kind: 'read'; readonly key: string; readonly place: Place }
  /** The text does not set it, so the default of Kafka or of the named product is in force. */
  | { readonly kind: 'default'; readonly of: string }
  | { readonly kind: 'uncertain'; readonly reason: string }
  /** An option or an answer. */
  | { readonly kind: 'given' };

/** A value with where it comes from. It has alternatives exactly if it is uncertain. */
export interface Value<Type> {
  readonly value: Type;
  readonly origin: Origin;
  readonly alternatives: readonly Type[];
}
export type Values = { readonly [Name in SettingName]: Value<CheckSettings[Name]> };

/** Every combination of alternatives is searched. The least safe ones are kept. */
const ALTERNATIVES_MAX = 2;

/** The two usual values of each setting, for when the text gives none. The first is assumed. */
export const USUAL: {
  readonly [Name in SettingName]: readonly [CheckSettings[Name], CheckSettings[Name]];
} = {
  kafka: ['4.4', '3.6'],
  replicas: [1, 3],
  zones: [3, 2],
  mode: ['kraft', 'zookeeper'],
  controllers: ['dedicated', 'combined'],
  voters: [3, 1],
  minIsr: [1, 2],
  acks: ['all', '1'],
  idempotence: [true, false],
  unclean: [false, true],
  elr: [true, false],
};

/** Higher is safer. */
export function safety(name: SettingName, value: string | number | boolean): number {
  if (name === 'kafka') return versionRank(String(value));
  if (name === 'acks') return ACKS.findIndex((acks) => acks === value);
  return name === 'unclean' ? -Number(value) : Number(value);
}

/** A place inside a sentence: "line 3", or "line 3 of server.properties". */
export function placeText({ file, line }: Place): string {
  return file === null ? t().line(line) : t().lineOfFile(line, file);
}

export function byDefault<Type>(value: Type, of = 'Kafka'): Value<Type> {
  return { value, origin: { kind: 'default', of }, alternatives: [] };
}

export function asGiven<Type>(value: Type | undefined): Value<Type> | undefined {
  return value === undefined ? undefined : { value, origin: { kind: 'given' }, alternatives: [] };
}

export function possible<Type>({ value, alternatives }: Value<Type>): Type[] {
  return [value, ...alternatives];
}

/** Makes a value uncertain, unless the others add nothing to it. */
export function doubted<Type>(
  base: Value<Type>,
  others: readonly Type[],
  reason: string,
): Value<Type> {
  const alternatives = [...new Set([...base.alternatives, ...others])].filter(
    (other) => other !== base.value,
  );
  if (alternatives.length === base.alternatives.length) return base;
  return { value: base.value, origin: { kind: 'uncertain', reason }, alternatives };
}

export function unknown<Name extends SettingName>(
  name: Name,
  reason: string,
  assumed: CheckSettings[Name] = USUAL[name][0],
): Value<CheckSettings[Name]> {
  return doubted(byDefault(assumed), USUAL[name], reason);
}

export function fewAlternatives(
  name: SettingName,
  { alternatives }: Value<string | number | boolean>,
) {
  return alternatives
    .toSorted((a, b) => safety(name, a) - safety(name, b))
    .slice(0, ALTERNATIVES_MAX);
}

/** The statements of a finding that set a fact, if only to a variable. */
export function statementsOn<Name extends Fact>(
  { statements }: Finding,
  fact: Name,
): Statement<Name>[] {
  return statements.filter(
    (each): each is Statement<Name> =>
      each.fact === fact && (each.flaw ?? 'variable') === 'variable',
  );
}

/** Every valid value of a fact. */
export function allRead<Name extends Fact>(
  findings: readonly Finding[],
  fact: Name,
): Value<Facts[Name]>[] {
  return findings.flatMap((finding) =>
    statementsOn(finding, fact).flatMap(({ value, key, line }) =>
      value === undefined
        ? []
        : [
            {
              value,
              origin: { kind: 'read', key, place: { file: finding.file, line } } as const,
              alternatives: [],
            },
          ],
    ),
  );
}

/** The value of each finding that has one. Within a finding, the last value wins. */
export function lastOfEach<Name extends Fact & SettingName>(
  findings: readonly Finding[],
  name: Name,
): Value<CheckSettings[Name]>[] {
  return findings.flatMap((finding) => {
    const last = statementsOn(finding, name).at(-1);
    if (last === undefined) return [];
    const { key, line } = last;
    const place = { file: finding.file, line };
    const value = last.value as CheckSettings[Name] | undefined;
    if (value === undefined || last.flaw === 'variable')
      return unknown(name, t().variable(key, placeText(place)), value);
    const read = { value, origin: { kind: 'read', key, place }, alternatives: [] } as const;
    if (last.reinterpreted) {
      const { by, other } = last.reinterpreted;
      return doubted(read, [other as typeof value], t().reinterpreted(key, placeText(place), by));
    }
    const weaker = USUAL[name].filter((usual) => safety(name, usual) < safety(name, value));
    return doubted(read, last.isFallback ? weaker : [], t().fallback(key, placeText(place)));
  });
}

/** The least safe of values that may each be in force. It is uncertain if they differ. */
export function leastSafe<Type extends string | number | boolean>(
  name: SettingName,
  values: readonly Value<Type>[],
): Value<Type> | undefined {
  const sorted = values.toSorted((a, b) => safety(name, a.value) - safety(name, b.value));
  const [chosen] = sorted;
  const other = sorted.find((each) => possible(each).some((value) => value !== chosen?.value));
  if (chosen === undefined || other === undefined) return chosen;
  return doubted(chosen, sorted.flatMap(possible), conflictText(chosen, other));
}

/** A value that belongs to no named topic may not reach the checked one, so it never overrides a less safe default. */
export function orWeakerDefault<Type extends string | number | boolean>(
  name: SettingName,
  stated: Value<Type> | undefined,
  fallback: Value<Type>,
): Value<Type> {
  if (stated === undefined) return fallback;
  const weaker = possible(fallback).filter(
    (each) => safety(name, each) < safety(name, stated.value),
  );
  const assumed = weaker.includes(fallback.value) ? byDefault(fallback.value) : stated;
  const { origin } = stated;
  const reason =
    origin.kind === 'read'
      ? t().namesNoTopic(origin.key, placeText(origin.place))
      : t().mayHaveDefault;
  return doubted(assumed, [...possible(stated), ...weaker], reason);
}

function conflictText(
  chosen: Value<string | number | boolean>,
  other: Value<string | number | boolean>,
): string {
  const [first, second] = [chosen.origin, other.origin];
  if (second.kind === 'uncertain') return second.reason;
  if (first.kind === 'read' && second.kind === 'read')
    return t().conflict(
      first.key,
      String(chosen.value),
      placeText(first.place),
      String(other.value),
      placeText(second.place),
    );
  const read = [first, second].find((origin) => origin.kind === 'read');
  return read === undefined ? t().noBrokers : t().partlySet(read.key, placeText(read.place));
}
