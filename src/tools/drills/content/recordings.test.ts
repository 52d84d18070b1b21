/** Compares the metrics of drills with those of incidents on a real cluster. One function reads both as `metrics.csv`. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { memoize } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { groupBy } from '#sim/core/group-by';
import type { BrokerId } from '#base/ids';
import { defined } from '#sim/core/testing/defined';
import { METRIC_NAMES, METRICS, SAMPLE_MS } from '../metrics';
import { columnOf, filesOf } from '../simulation/files';
import { Incident } from '../simulation/incident';
import { BROKERS } from '../variant';
import { INCIDENTS, pathOfIncident, type IncidentName } from '../../logs/testing/oracle/recorded';
import { seeds } from '#testing/random-cases';
import { drillById, type DrillId } from './drills';

type Row = Readonly<Record<string, string | undefined>>;
/** The brokers that have a role of their own. The rest share the role `others`. */
type Roles = Readonly<Record<string, BrokerId | undefined>>;

/** Kafka's gauge also counts completed requests until it purges them, so it moves on a healthy broker. */
const PURGATORY = 'ProducePurgatorySize';

/** The producers' metrics are not in `metrics.csv`. */
const COLUMNS = METRIC_NAMES.filter((metric) => METRICS[metric] !== 'producer')
  .map(columnOf)
  .filter((column) => column !== PURGATORY);

interface Match {
  readonly drill: DrillId;
  /** What the operator in the recording did. */
  readonly lines: 'fix' | 'mistake';
  readonly recordedRoles: Roles;
  readonly rolesIn: (incident: Incident) => Roles;
}

const culprit = ({ script }: Incident): Roles => ({ culprit: script.brokers[0] });

const MATCHES: Readonly<Record<IncidentName, Match>> = {
  'broken-link': {
    drill: 'a-replica-stays-out',
    lines: 'fix',
    recordedRoles: { leader: 2, follower: 3 },
    rolesIn: ({ script: { brokers } }) => ({ leader: brokers[0], follower: brokers[1] }),
  },
  'long-pause': {
    drill: 'a-latency-spike',
    lines: 'fix',
    recordedRoles: { culprit: 2 },
    rolesIn: culprit,
  },
  'failed-disk': {
    drill: 'leaders-have-moved',
    lines: 'fix',
    recordedRoles: { culprit: 3 },
    rolesIn: culprit,
  },
  'hasty-roll': {
    drill: 'a-burst-of-errors',
    lines: 'fix',
    recordedRoles: { first: 1, second: 2, third: 3, last: 4 },
    rolesIn: ({
      script: {
        brokers: [first, second, third, last],
      },
    }) => ({ first, second, third, last }),
  },
  'unclean-election': {
    drill: 'one-topic-is-stuck',
    lines: 'mistake',
    recordedRoles: { leader: 2, follower: 3 },
    rolesIn: ({ variant: { roles, coin } }) =>
      coin ? { leader: roles.a, follower: roles.b } : { leader: roles.d, follower: roles.c },
  },
};

function rowsOf(csv: string): Row[] {
  const [header = [], ...lines] = csv
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(','));
  return lines.map((cells) => Object.fromEntries(header.map((name, at) => [name, cells[at]])));
}

const recorded = memoize((name: IncidentName): readonly Row[] =>
  rowsOf(String(gunzipSync(readFileSync(`${pathOfIncident(name)}.metrics.csv.gz`)))),
);

/** From the last sample before the fault, which leaves out the distraction, until the cluster has recovered. */
function simulated({ drill, lines, rolesIn }: Match, variant: string) {
  const incident = new Incident(defined(drillById(drill)), variant);
  for (const line of [...incident.script[lines], 'sleep 36']) incident.enter(line);
  const rows = rowsOf(defined(filesOf(incident).get('metrics.csv'))).filter(
    ({ seconds }) => 1_000 * Number(seconds) >= incident.variant.faultAtMs - SAMPLE_MS,
  );
  return movesIn(rows, rolesIn(incident));
}

/** A gauge moves if it changes, a meter if it counts, and the uptime if it is reset. */
function moves(rows: readonly Row[], column: string): boolean {
  const values = rows.flatMap((row) => (row[column] ? Number(row[column]) : []));
  const steps = values.slice(1).map((value, at) => value - defined(values[at]));
  if (column === 'seconds') return steps.some((step) => step > 3);
  if (column === 'UptimeMs') return steps.some((step) => step < 0);
  return steps.some((step) => (column.endsWith('.Count') ? step > 0 : step !== 0));
}

/** For each role, the columns that move on one of its nodes, and `gap` if samples are missing. */
function movesIn(rows: readonly Row[], roles: Roles): Record<string, string[]> {
  const ofNode = groupBy(rows, ({ node }) => node);
  const roleOf = (id: BrokerId) => Object.keys(roles).find((role) => roles[role] === id);
  const brokers = groupBy(BROKERS, (id) => roleOf(id) ?? 'others');
  const movesOn = (nodes: readonly string[]): string[] =>
    [...COLUMNS, 'seconds']
      .filter((column) => nodes.some((node) => moves(defined(ofNode.get(node)), column)))
      .map((column) => (column === 'seconds' ? 'gap' : column));
  return Object.fromEntries([
    ...Array.from(
      brokers,
      ([role, ids]) => [role, movesOn(ids.map((id) => `broker-${id}`))] as const,
    ),
    ['controller', movesOn(['controller'])],
  ]);
}

function recordedMoves(name: IncidentName) {
  return movesIn(recorded(name), MATCHES[name].recordedRoles);
}

describe.each(INCIDENTS.map((name, index) => [name, index] as const))(
  'the drill that matches %s',
  (name, index) => {
    it.each(seeds(1).map((seed) => String(seed + index)))(
      'moves the same metrics in the same roles, and no others: variant %s',
      (variant) => {
        expect(simulated(MATCHES[name], variant)).toEqual(recordedMoves(name));
      },
    );
  },
);

describe('the recordings, and so the drills that equal them', () => {
  it('have every metric that is compared', () => {
    for (const name of INCIDENTS)
      expect(Object.keys(defined(recorded(name)[0]))).toEqual(expect.arrayContaining(COLUMNS));
  });

  it('leave IsrShrinksPerSec flat when the controller removes a broker', () => {
    const shrinking = INCIDENTS.filter((name) =>
      Object.values(recordedMoves(name)).flat().includes('IsrShrinksPerSec.Count'),
    );
    expect(shrinking).toEqual(['broken-link']);
  });

  it('leave MaxLag and all else flat on a follower that cannot fetch', () => {
    expect(recordedMoves('broken-link')['follower']).toEqual([]);
  });

  it('have a gap for a broker that is paused or down, and reset its uptime only in a restart', () => {
    const paused = recordedMoves('long-pause')['culprit'];
    expect(paused).toContain('gap');
    expect(paused).not.toContain('UptimeMs');
    expect(recordedMoves('unclean-election')['leader']).toEqual(
      expect.arrayContaining(['gap', 'UptimeMs']),
    );
  });
});

describe('the comparison', () => {
  it.each(INCIDENTS)('notices a wrong broker in %s', (name) => {
    const roles = Object.entries(MATCHES[name].recordedRoles);
    const shifted = roles.map(([role, id = 0]) => [role, (id % BROKERS.length) + 1] as const);
    expect(movesIn(recorded(name), Object.fromEntries(shifted))).not.toEqual(recordedMoves(name));
  });

  it('leaves out the purgatory, which moves on every real broker before the fault', () => {
    const before = recorded('broken-link').filter(({ time = '' }) => time < '2026-12-30 00:47:23');
    const ofNode = groupBy(before, ({ node }) => node);
    expect(BROKERS.filter((id) => moves(defined(ofNode.get(`broker-${id}`)), PURGATORY))).toEqual(
      BROKERS,
    );
  });
});
