/** Checks the story against what really happened, in simulated runs and in recorded incidents. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { groupBy } from '#sim/core/group-by';
import { defined } from '#sim/core/testing/defined';
import { caseCount, SEED, seeds } from '#testing/random-cases';
import { readEvidence, type NamedText } from '../../read-evidence';
import { contradictions, faultsNamedIn } from '../../testing/oracle/contradictions';
import { partsOf, SKEW_MS } from '../../testing/oracle/partial';
import { partitionContradictions } from '../../testing/oracle/partition-contradictions';
import { filesIn, INCIDENTS, recordedIncident } from '../../testing/oracle/recorded';
import { simulatedIncident } from '../../testing/oracle/simulated';
import { CONDITIONS, longestPeriods, type Truth } from '../../testing/oracle/truth';
import { SAMPLES } from '../../testing/sample-files';
import { storyIn } from '../../testing/story-of';
import type { Harms } from '../history/harms';
import { chartOf } from './chart';
import { textChart } from './text-chart';
import { storyOf as wordedStory } from './story';

/** Two clocks can be off in opposite directions, and a line comes a little after its event. */
const TOLERANCE_MS = 2 * SKEW_MS + 1000;
/** A shorter period can leave no line. */
const NOTICEABLE_MS = 5000;
const HARMS = ['offline', 'belowMinIsr', 'underReplicated'] as const;

const storyOf = (files: readonly NamedText[]) => storyIn(readEvidence(files));
const titlesIn = ({ episodes }: ReturnType<typeof storyOf>) =>
  episodes.map(({ title }) => title).join();
const named = (files: readonly NamedText[], pattern: RegExp) =>
  files.filter(({ name }) => pattern.test(name));

function checked(files: readonly NamedText[], truth: Truth) {
  const evidence = readEvidence(files);
  const story = storyIn(evidence);
  const found = [
    ...contradictions(story.history, truth, TOLERANCE_MS),
    ...partitionContradictions(evidence, truth, TOLERANCE_MS),
  ];
  return { ...story, found };
}

/** Also finds the outputs that lower a count of the logs that they are added to. */
function contradictionsInParts(parts: readonly [string, NamedText[]][], truth: Truth): string[] {
  const known = new Map<string, Harms>();
  return parts.flatMap(([title, files]) => {
    const {
      found,
      history: { harms },
    } = checked(files, truth);
    const alone = known.get(title.replace(/\.log and .*/, '.log')) ?? harms;
    known.set(title, harms);
    const lowered = HARMS.filter((name) => harms[name].count < alone[name].count);
    return [...found, ...lowered.map((name) => `fewer ${name}`)].map((text) => `${title}: ${text}`);
  });
}

function expectTrueStory(files: readonly NamedText[], truth: Truth): void {
  const { history, episodes, found } = checked(files, truth);
  expect(found).toEqual([]);
  expect(history.series.filter(({ proven }) => proven)).toEqual([]);
  expect(faultsNamedIn(history, truth)).toEqual(truth.faults);
  for (const { lines, time } of episodes) expect(lines[0]?.time).toBe(time);
  const noticeable = (name: (typeof HARMS)[number]) =>
    longestPeriods(truth, CONDITIONS[name]).filter((ms) => ms > NOTICEABLE_MS).length;
  for (const name of HARMS)
    expect(history.harms[name].count, name).toBeGreaterThanOrEqual(noticeable(name));
}

test.each(seeds(1))('the story of simulated run %i is true, whatever is missing', (seed) => {
  const { files, truth } = simulatedIncident(seed);
  expectTrueStory(files, truth);
  expect(contradictionsInParts(partsOf(files, truth, seed), truth)).toEqual([]);
});

test('a ZooKeeper controller’s outdated ISR does not count as a removal', () => {
  const { files, truth } = simulatedIncident(234);
  expect(checked(files, truth).found).toEqual([]);
});

describe('a recorded incident', () => {
  const RIGHT = {
    'broken-link': [/10 partitions were under-replicated/, /Broker 3 cannot fetch from broker 2/],
    'long-pause': [/were truncated/, /Broker 2 cancels a request long after its timeout/],
    'failed-disk': [/4[89] partitions were under-replicated/, /^A log directory fails on broker 3/],
    'hasty-roll': [
      /were truncated/,
      /^Broker 1 shuts down.*2 shuts down.*3 shuts down.*4 shuts down/,
    ],
    'unclean-election': [
      /At least 310 offsets in 5 partitions were truncated/,
      /truncates records/,
    ],
  } as const;

  test.each(INCIDENTS)('%s has its harm and its events, also from server.log alone', (name) => {
    const { files, truth } = recordedIncident(name);
    const [harm, events] = RIGHT[name];
    for (const given of [files, named(files, /server\.log/)]) {
      const story = checked(given, truth);
      expect(story.headline).toMatch(harm);
      expect(titlesIn(story)).toMatch(events);
      expect(story.text).not.toMatch(
        /likely|points to|would fit|may have been offline|hung|down for/,
      );
      expect(story.found).toEqual([]);
    }
    expectTrueStory(files, truth);
  });

  test.each(INCIDENTS)('%s is not misread from a part of its files', async (name) => {
    const { files, truth } = recordedIncident(name);
    const byLogs = groupBy(partsOf(files, truth, SEED), ([title]) => title.split(' and ')[0]);
    const groups = [...byLogs.values()];
    // All incidents draw the same numbers, so each one shifts its choice.
    const anyGroup = fc
      .noBias(fc.nat())
      .map((drawn) => (drawn + INCIDENTS.indexOf(name)) % groups.length);
    await fc.assert(
      fc.property(anyGroup, (at) => {
        expect(contradictionsInParts(defined(groups[at]), truth)).toEqual([]);
      }),
      { numRuns: caseCount(2), endOnFailure: true },
    );
  });

  test('charts an output’s counts as proven for its moment, and as unproven after it', () => {
    const story = storyOf(named(recordedIncident('hasty-roll').files, /describe-/));
    expect(textChart(story.series)).toEqual([
      expect.stringMatching(/^_+#\?+_ +Under-replicated \(peak: at least 56\)$/),
      expect.stringMatching(/^_+#\?+_ +Offline \(peak: at least 28\)$/),
      expect.stringMatching(/\? +May have recovered$/),
    ]);
    const { offline, unproven } = chartOf(story, { width: 700, height: 100 });
    expect(unproven?.offline).toMatch(/^M/);
    expect(unproven?.offline).not.toBe(offline);
  });

  test('finds a failed directory in the controller’s log, and never blames its harm on the repair', () => {
    const given = named(recordedIncident('failed-disk').files, /controller\.log|describe-during/);
    const filtered = given.map(({ name, text }) => ({
      name,
      text: text.replace(/.*marked offline.*/, ''),
    }));
    expect(titlesIn(storyOf(given))).toMatch(/^A log directory fails on broker 3/);
    expect(storyOf(filtered).history.episodes[0]).toMatchObject({
      kind: 'shutdown',
      counts: { lostReplica: 0 },
    });
  });

  test('does not suspect an election from the ELR that only a follower logs', () => {
    const { text } = storyOf(named(recordedIncident('hasty-roll').files, /broker-3/));
    expect(text).not.toMatch(/had an unclean|outside the last ISR/);
  });

  test('does not say that a broker is back before it is unfenced', () => {
    const logs = named(recordedIncident('hasty-roll').files, /broker-1\/server/).map(
      ({ name, text }) => ({ name, text: text.slice(0, text.indexOf('[2026-12-30 00:53:4')) }),
    );
    expect(storyOf(logs).episodes.at(-1)?.title).toBe('Broker 1 starts or registers again');
  });

  test('counts every shrink that a line confirms, and names its leader', () => {
    const { text } = storyOf(named(recordedIncident('broken-link').files, /\.log$/));
    expect(text).toMatch(/Broker 2 removes broker 3 from the ISR[^]*10 partitions lose/);
  });

  test('says where one broker’s removals are in two events', () => {
    expect(storyOf(named(recordedIncident('hasty-roll').files, /\.log$/)).text).toContain(
      'in addition to the event above',
    );
  });

  test('ends well once a restart has repaired the failed directory', () => {
    const logs = named(
      recordedIncident('failed-disk').files,
      /(server|state-change|controller)\.log/,
    );
    expect(storyOf(logs).present).toMatch(/^The logs end with no partition/);
  });

  test('divides the removals between a failed directory and the restart that repairs it, and has one return', () => {
    const { history } = storyOf(recordedIncident('failed-disk').files);
    expect(
      history.episodes
        .filter(({ kind }) => kind !== 'leaderMove')
        .map(({ kind, counts }) => [kind, counts.lostReplica, counts.rejoined]),
    ).toEqual([
      ['logDirFailed', 0, 0],
      ['departure', 24, 0],
      ['shutdown', 0, 0],
      ['departure', 25, 0],
      ['return', 0, 49],
    ]);
  });

  test.each([/\.log$/, /server\.log$/])(
    'does not take a cluster’s first start for an outage (%s)',
    (pattern) => {
      const files = named(filesIn(join(SAMPLES, 'clusters/elr-election')), pattern);
      const { episodes } = storyOf(files).history;
      expect(episodes[0]?.kind).toBe('shutdown');
    },
  );

  test('dates a change that only a later line shows by that line, at the latest', () => {
    const { files } = recordedIncident('unclean-election');
    const { episodes } = storyOf(named(files, /broker-1\/server|describe-after/));
    expect(episodes.find(({ kind }) => kind === 'rejoin')?.isLatest).toBe(true);

    expect(storyOf(recordedIncident('hasty-roll').files).episodes[0]?.isLatest).toBe(false);
  });

  test('takes an election from the ELR for no unclean one, but still sees a marked one', () => {
    const headlineOf = (name: (typeof INCIDENTS)[number]) =>
      storyOf(named(recordedIncident(name).files, /state-change/)).headline;
    expect(headlineOf('hasty-roll')).toBe('At least 56 partitions were offline');
    expect(headlineOf('unclean-election')).toMatch(/^5 partitions had an unclean election/);
  });

  test('suspects an unclean election whose mark a filter has removed', () => {
    const { files } = recordedIncident('unclean-election');
    const starts = named(files, /state-change/).map(({ name, text }) => ({
      name,
      text: text.replace(/^(?!.*starts at leader epoch).*\n/gm, ''),
    }));
    const { headline } = storyOf([...starts, ...named(files, /describe-after/)]);
    expect(headline).toMatch(/may have had an unclean election/);
  });

  test('contradicts the truth of another', () => {
    const { history } = storyOf(recordedIncident('long-pause').files);
    const { truth } = recordedIncident('broken-link');
    expect(contradictions(history, truth, TOLERANCE_MS).join()).toMatch(
      /49, but really 10.*no such fault/,
    );
    expect(faultsNamedIn(history, truth)).toEqual([]);
    expect(checked(recordedIncident('hasty-roll').files, truth).found.join()).toMatch(
      /offline at.*was not blocked.*was not made offline.*was offline for 0 ms/,
    );
  });
});

describe('a controller’s crash, a pause and a restart with ZooKeeper', () => {
  const files = filesIn(join(SAMPLES, 'incidents/zookeeper'));
  const titlesOf = (pattern: RegExp) => {
    const { cluster, history } = storyOf(named(files, pattern));
    return wordedStory(cluster, history, { episodesMax: Infinity }).episodes.map(
      ({ title }) => title,
    );
  };

  test.each([/./, /server\.log/])('are told from %s, and the first start is not', (pattern) => {
    expect(titlesOf(pattern).join()).toMatch(
      /^[^,]*cannot fetch from broker 1.*Broker 2 [^,]* ZooKeeper.*Broker 3 shuts down/,
    );
  });

  test('a broker that has just started is not blamed for another’s crash', () => {
    expect(titlesOf(/broker-2\/server|after/)[0]).toMatch(/^Broker 2 cannot fetch from broker 1/);
  });

  test('the next controller’s log shows both outages', () => {
    expect(titlesOf(/broker-3\/controller/).slice(0, 4)).toEqual([
      'Broker 1 is missing when a new controller takes over',
      'Broker 1 starts or registers again',
      'Broker 2 disappears from ZooKeeper',
      'Broker 2 starts or registers again',
    ]);
  });
});
