// A chart keeps its values in one file and their keys in another, and templates are not executed. So the stated values are
// assumed, and stay uncertain.

import type { CheckSettings, SettingName } from '../../settings';
import type { Finding, Statement } from '../facts';
import t from '#texts/settings-text';
import { doubted, leastSafe, placeText, possible, safety, unknown, type Value } from './value';

const FILLED = ['replicas', 'minIsr', 'unclean', 'acks', 'idempotence'] as const;

/** Gives each placeholder the least safe value that any of the texts states for its setting. */
export function withPlaceholdersFilled(findings: readonly Finding[]): Finding[] {
  const all = findings.flatMap(({ statements }) => statements);
  const stated = new Map<string, Statement['value']>(
    FILLED.map((name) => [
      name,
      all
        .flatMap(({ fact, value, isPlaceholder }) =>
          fact === name && value !== undefined && !isPlaceholder ? value : [],
        )
        .sort((a, b) => safety(name, a) - safety(name, b))[0],
    ]),
  );
  const filled = (statement: Statement): Statement => {
    const { fact, flaw = 'variable', isPlaceholder } = statement;
    const value = stated.get(fact);
    return isPlaceholder && flaw === 'variable' && value !== undefined
      ? { ...statement, value, flaw }
      : statement;
  };
  return findings.map((finding) => ({ ...finding, statements: finding.statements.map(filled) }));
}

/** A chart's value replaces a mere guess, but never a less safe value that the texts show to be in force. */
export function withChartValue<Name extends SettingName>(
  findings: readonly Finding[],
  name: Name,
  inForce: Value<CheckSettings[Name]>,
): Value<CheckSettings[Name]> {
  const values = findings.flatMap(({ statements, file }) =>
    statements.flatMap(({ fact, flaw, key, line, value }) =>
      fact === name && flaw === 'chart'
        ? unknown(
            name,
            t().chartValue(key, placeText({ file, line })),
            value as CheckSettings[Name] | undefined,
          )
        : [],
    ),
  );
  const isShown = findings.some(
    ({ scope, statements }) =>
      scope === 'node' ||
      statements.some(({ fact, flaw = 'variable' }) => fact === name && flaw === 'variable'),
  );
  const ofChart = leastSafe(name, values);
  if (ofChart?.origin.kind !== 'uncertain') return inForce;
  const isWeaker = safety(name, ofChart.value) < safety(name, inForce.value);
  return isShown && !isWeaker
    ? doubted(inForce, [ofChart.value], ofChart.origin.reason)
    : doubted(ofChart, possible(inForce), ofChart.origin.reason);
}
