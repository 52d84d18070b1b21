import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import type { Clue } from '../drill';
import { SAMPLE_MS, type MetricName, type Series } from '../metrics';
import type { Shortfall } from '../report';
import { CLUES } from '../simulation/clues';
import { commandsOf } from '../simulation/cluster';
import { Incident } from '../simulation/incident';
import { isBlocked } from '../simulation/snapshot';
import { gradeOf, truthOf, verdictOf } from '../simulation/verdict';
import { BROKERS, variantOf } from '../variant';
import { caseCount, seeds } from '#testing/random-cases';
import { unstoredRun } from '#worker/runs/run-file';
import { replay } from '#worker/runs/replay';
import { drillById, DRILLS, type DrillId } from './drills';
import drillTexts from '#texts/drill-texts';

const NAMES = Array.from({ length: 50 }, (_, index) => String(index));

/** The samples from the fault to the alert, without gaps. */
function samplesOf(
  { atAlert, variant }: Incident,
  metric: MetricName,
  node?: Series['node'],
): number[] {
  return atAlert.series
    .filter((each) => each.metric === metric && each.node === (node ?? each.node))
    .flatMap(({ values }) => values.slice(Math.ceil(variant.faultAtMs / SAMPLE_MS)))
    .filter((value) => value !== null);
}

/** The longest wait of each producer in seconds, in the order main, side. */
function waitsOf(incident: Incident): number[] {
  const { main, side } = incident.variant;
  return [main, side].map(
    ({ name }) => Math.max(...samplesOf(incident, 'maxLatencyMs', name)) / 1_000,
  );
}

function longestWait(incident: Incident): number {
  return Math.max(...waitsOf(incident));
}

function blockedTopics({ atAlert }: Incident): Set<string> {
  return new Set(atAlert.partitions.filter(isBlocked).map(({ topic }) => topic));
}

/** What makes each note of an alert true. */
const NOTES: Readonly<Record<string, (incident: Incident) => boolean>> = {
  'Nobody has complained yet.': (each) => longestWait(each) < 3 && blockedTopics(each).size === 0,
  'Some writes were slow for a few seconds.': (each) =>
    longestWait(each) > 3 && longestWait(each) < 15,
  'Some writes have taken much longer than usual.': (each) => longestWait(each) > 15,
  'One service cannot write.': (each) => blockedTopics(each).size === 1,
  'One service cannot write some of its records.': (each) => blockedTopics(each).size === 1,
  'Both services have had trouble writing.': (each) => waitsOf(each).every((wait) => wait > 15),
  'A maintenance job should have finished by now.': ({ atAlert }) =>
    atAlert.findings.reassigning.length === 1,
};

/** What a drill's title or its reveal says, beyond the clue itself. */
const CLAIMS: Partial<Record<DrillId, (incident: Incident) => boolean>> = {
  'leaders-have-moved': ({ atAlert: { partitions }, script: { brokers, secondLogDir } }) =>
    partitions.some(({ leader, replicas }) => leader !== replicas[0]) &&
    partitions
      .filter(({ missing }) => missing.length > 0)
      .map(({ name }) => name)
      .join() === secondLogDir?.[defined(brokers[0])]?.join(),
  'writes-are-rejected': ({ atAlert }) => atAlert.findings.missing.length === 0,
  'one-topic-is-stuck': ({ atAlert, script }) =>
    atAlert.partitions
      .filter(({ leader }) => leader === null)
      .map(({ eligibleLeaderReplicas }) => eligibleLeaderReplicas)
      .join() === script.brokers.join(),
  'requests-time-out': ({ atAlert }) =>
    atAlert.partitions.every(({ missing, isr }) => missing.length === 0 || isr.length === 1),
  'a-replica-stays-out': (each) => samplesOf(each, 'MaxLag').every((lag) => lag === 0),
};

/** Why each drill's mistake does not pass. */
const SHORTFALLS: Readonly<Record<DrillId, Shortfall>> = {
  'under-replicated-at-night': 'blockedWrites',
  'leaders-have-moved': 'unhealthy',
  'many-short-isrs': 'blockedWrites',
  'a-latency-spike': 'needlessStop',
  'paged-again': 'needlessStop',
  'writes-are-rejected': 'unhealthy',
  'a-long-wait': 'unhealthy',
  'a-burst-of-errors': 'unhealthy',
  'one-topic-is-stuck': 'lostRecords',
  'writes-are-slow': 'unhealthy',
  'requests-time-out': 'unhealthy',
  'a-replica-stays-out': 'unhealthy',
};

function verdictAfter(incident: Incident, lines: readonly string[]) {
  expect(lines.map((line) => incident.enter(line)).filter(({ isError }) => isError)).toEqual([]);
  return verdictOf(incident, truthOf(incident));
}

describe.each(DRILLS.map((drill, index) => [drill.id, drill, index] as const))(
  'the drill %s',
  (id, drill, index) => {
    const names = seeds(1).map((seed) => String(seed + index));

    it.each(names)('has its alert and only its clue, and its fix passes: variant %s', (name) => {
      const incident = new Incident(drill, name);
      const { atAlert, script } = incident;
      const alerting = atAlert.series.filter(({ metric }) => metric === drill.alert);
      expect(Math.max(...alerting.map(({ values }) => values.at(-1) ?? 0))).toBeGreaterThan(0);
      const clues = (Object.keys(CLUES) as Clue[]).filter((clue) => CLUES[clue](atAlert) !== null);
      expect(clues).toEqual([drill.clue]);
      expect(NOTES[drillTexts()[`${id}.note`]]?.(incident), 'the note').toBe(true);
      expect(CLAIMS[id]?.(incident) ?? true, 'the reveal').toBe(true);

      const { shortfalls, clue } = verdictAfter(incident, script.fix);
      expect(shortfalls).toEqual([]);
      expect(clue.evidence).not.toEqual([]);
      expect(clue.topic).toBe(id === 'writes-are-rejected' ? incident.variant.side.name : null);
      // A restart is no fault, so its clue points to a broker that the diagnosis does not name.
      const places = id === 'paged-again' ? [incident.variant.shuffled[0]] : script.brokers;
      expect(new Set(clue.brokers)).toEqual(new Set(places));
    });

    it('varies its culprit', () => {
      const scripts = NAMES.map((name) => drill.script(variantOf(id, name)));
      const firstEvents = new Set(scripts.map(({ events }) => JSON.stringify(events[0])));
      expect(firstEvents.size).toBeGreaterThanOrEqual(3);
      const culprits = new Set(scripts.flatMap(({ brokers }) => brokers.slice(0, 1)));
      expect([0, BROKERS.length]).toContain(culprits.size);
    });
  },
);

const anyVariant = fc.noBias(
  fc.record({
    id: fc.constantFrom(...DRILLS.map(({ id }) => id)),
    name: fc.constantFrom(...NAMES),
  }),
);

/** Grading leaves out the logs and the metrics. */
function expectSameGrade(incident: Incident, name: string, lines: readonly string[]) {
  const verdict = verdictAfter(incident, lines);
  const unwatched = new Incident(incident.drill, name, undefined, false);
  expect(lines.map((line) => unwatched.enter(line))).toEqual(incident.transcript);
  expect(verdict).toMatchObject(gradeOf(unwatched, truthOf(incident)));
  return verdict;
}

it('grades a fix as the student’s page judges it', async () => {
  await fc.assert(
    fc.property(anyVariant, ({ id, name }) => {
      const incident = new Incident(defined(drillById(id)), name);
      expect(expectSameGrade(incident, name, incident.script.fix).shortfalls).toEqual([]);
    }),
    { numRuns: caseCount(1), endOnFailure: true },
  );
});

it('does not pass a plausible mistake', async () => {
  await fc.assert(
    fc.property(anyVariant, ({ id, name }) => {
      const incident = new Incident(defined(drillById(id)), name);
      const { shortfalls } = expectSameGrade(incident, name, incident.script.mistake);
      expect(shortfalls).toContain(SHORTFALLS[id]);
    }),
    { numRuns: caseCount(1), endOnFailure: true },
  );
});

it.each([
  [2, false],
  [3, true],
])('in version %i, leaders return to a restarted broker by themselves: %s', (version, returns) => {
  const incident = new Incident(defined(drillById('paged-again')), '0', version);
  incident.enter('sleep 240');
  const { partitions } = incident.snapshot();
  expect(partitions.every(({ leader, replicas }) => leader === replicas[0])).toBe(returns);
  expect(verdictOf(incident, truthOf(incident)).shortfalls).toEqual([]);
});

it('gives each drill a clue of its own', () => {
  expect(DRILLS.map(({ clue }) => clue).sort()).toEqual(Object.keys(CLUES).sort());
});

it('plays a run in the reveal that ends like the simulation', async () => {
  await fc.assert(
    fc.property(anyVariant, async ({ id, name }) => {
      const incident = new Incident(defined(drillById(id)), name);
      for (const line of incident.script.mistake) incident.enter(line);
      const { config, cluster } = incident;
      const track = await replay(
        unstoredRun({
          title: id,
          scenarioId: null,
          modelId: 'kafka',
          config,
          commands: commandsOf(cluster),
        }),
      );
      const replayed = track.partitionNames.map((_, index) => track.inPartition(index).end.view);
      expect(replayed).toHaveLength(8);
      expect(replayed.map(({ nowMs, partition }) => ({ nowMs, partition }))).toEqual(
        cluster.views.map(({ nowMs, partition }) => ({ nowMs, partition })),
      );
    }),
    { numRuns: caseCount(1), endOnFailure: true },
  );
});
