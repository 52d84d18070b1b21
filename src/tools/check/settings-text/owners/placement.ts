/** Confluent's replica placement, in a broker's or a topic's settings, and the observers in a topic's description. */
import { SETTING_MAX } from '../../settings';
import type { Owner } from '../facts';
import type { Line } from '../syntax/entry';

/** The key with a value, which may begin on the next line. A listing of all settings has the key without one. */
const PLACEMENT =
  /placement[._]constraints["']?\s*[=:]\s*(?!null|sensitive|["']{2}|,)["'{|>$\\]|--replica-placement\b/i;
const OBSERVERS = /\bReplicas: ([\d,]+)\s.{0,300}\bObservers: (\d[\d,]*)/;
/** How many lines a placement's JSON may take. */
const JSON_LINES_MAX = 60;

export function placementsOf(lines: readonly Line[]): Owner[] {
  return lines.flatMap(({ text, number: line }, index): Owner[] => {
    const [, replicas, observers] = OBSERVERS.exec(text) ?? [];
    if (replicas === undefined && (!PLACEMENT.test(text) || /^\s*[#!]/.test(text))) return [];
    const count =
      replicas === undefined || observers === undefined
        ? countIn(lines.slice(index, index + JSON_LINES_MAX))
        : replicas.split(',').length - observers.split(',').length;
    const value = count > 0 ? { value: Math.min(count, SETTING_MAX.replicas) } : {};
    return [
      {
        scope: 'general',
        line,
        statements: [{ fact: 'placement', key: 'placement', line, ...value }],
      },
    ];
  });
}

/** The sum of the counts under `replicas`, however the JSON is quoted or escaped; 0 if the lines lack it. */
function countIn(lines: readonly Line[]): number {
  const json = lines.map(({ text }) => text).join('');
  const [, replicas = ''] = /\breplicas\W{1,12}\[([^\]]*)/.exec(json) ?? [];
  return [...replicas.matchAll(/count\W{1,12}(\d+)/g)].reduce(
    (sum, [, count]) => sum + Number(count),
    0,
  );
}
