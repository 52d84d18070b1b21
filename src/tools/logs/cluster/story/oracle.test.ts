/** Checks the story against what really happened, in simulated runs and in recorded incidents. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { groupBy } from '../../../../core/group-by';
import { IS_FULL, sampled } from '../../../../testing/sweep';
import { readEvidence, type NamedText } from '../../read-evidence';
import { contradictions, faultsNamedIn } from '../../testing/oracle/contradictions';
import { partsOf, rotated, SKEW_MS } from '../../testing/oracle/partial';
import { partitionContradictions } from '../../testing/oracle/partition-contradictions';
import { filesIn, INCIDENTS, recordedIncident } from '../../testing/oracle/recorded';
import { simulatedIncident } from '../../testing/oracle/simulated';
import { CONDITIONS, longestPeriods, type Truth } from '../../testing/oracle/truth';
import { SAMPLES } from '../../testing/sample-files';
import { storyIn } from '../../testing/story-of';
import { lastTimeIn } from '../../text/time';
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
const named = (files: readonly NamedText[], pattern: RegExp) =>
  files.filter(({ name }) => pattern.test(name));

/** The documented limits that a run meets with a part of its files. Each is matched against `title: contradiction`. */
const LIMITS_MET: Partial<Record<number, RegExp>> = {
  // A leader with ZooKeeper takes a broker that is shutting down back into the ISR.
  19: /^(skewed|some files, cut|controller|rotated).*: underReplicated at/,
  // A disconnected broker logs old states when it is back.
  24: /^broker-3\/state-change.*: (offline at|orders-\d was not made belowMinIsr)/,
  // A start after a failed directory finds no clean shutdown file either.
  32: /^rotated: outage crash/,
};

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

function expectTrueStories(files: readonly NamedText[], truth: Truth, seed: number): void {
  const { history, episodes, found } = checked(files, truth);
  expect(found).toEqual([]);
  expect(history.series.filter(({ proven }) => proven)).toEqual([]);
  expect(faultsNamedIn(history, truth)).toEqual(truth.faults);
  for (const { details } of episodes) expect(details.length).toBeLessThanOrEqual(2);
  const noticeable = (name: (typeof HARMS)[number]) =>
    longestPeriods(truth, CONDITIONS[name]).filter((ms) => ms > NOTICEABLE_MS).length;
  for (const name of HARMS)
    expect(history.harms[name].count, name).toBeGreaterThanOrEqual(noticeable(name));
  const inParts = contradictionsInParts(partsOf(files, truth, seed), truth);
  expect(inParts.filter((text) => !LIMITS_MET[seed]?.test(text))).toEqual([]);
  expect(inParts.length > 0).toBe(seed in LIMITS_MET);
}

const SEEDS = Array.from({ length: 80 }, (_, index) => index + 1);

test.each(sampled(SEEDS, 27, 1))(
  'the story of simulated run %i is true, whatever is missing',
  (seed) => {
    const { files, truth } = simulatedIncident(seed);
    expect.hasAssertions();
    expectTrueStories(files, truth, seed);
  },
);

test('a ZooKeeper controller’s outdated ISR does not count as a removal', () => {
  const { files, truth } = simulatedIncident(234);
  expect(checked(files, truth).found).toEqual([]);
});

describe('a recorded incident', () => {
  const RIGHT = {
    'broken-link': [
      /acks=all to 10 partitions hung for at least 3\d s/,
      /^Broker 3 cannot fetch from broker 2 .* link/,
    ],
    'long-pause': [/acks=all .*hung for at least (19|20) s/, /^Broker 2 pauses for about 4[56] s/],
    'failed-disk': [
      /^4[89] partitions were under-replicated/,
      /^A log directory with 24 replicas fails on broker 3/,
    ],
    'hasty-roll': [
      /partitions (were|may have been) offline/,
      /^A rolling restart .* 37 s to 44 s each.* 4 brokers are down at once/,
    ],
    'unclean-election': [
      /^At least 310 offsets in 5 partitions were truncated/,
      /unclean election/,
    ],
  } as const;

  test.each(INCIDENTS)(
    '%s leads with its harm and its cause, also from server.log alone',
    (name) => {
      const { files, truth } = recordedIncident(name);
      const [harm, cause] = RIGHT[name];
      for (const given of [files, named(files, /server\.log/)]) {
        const story = checked(given, truth);
        expect(story.headline).toMatch(harm);
        expect(story.cause?.text).toMatch(cause);
        expect(story.cause?.line).not.toBeNull();
        expect(story.found).toEqual([]);
      }
      if (IS_FULL) expectTrueStories(files, truth, 1);
    },
  );

  test.each(INCIDENTS)('%s is not misread from a part of its files', (name) => {
    const { files, truth } = recordedIncident(name);
    const byLogs = groupBy(partsOf(files, truth, 2), ([title]) => title.split(' and ')[0]);
    const parts = sampled([...byLogs.values()], 8, INCIDENTS.indexOf(name)).flat();
    expect(contradictionsInParts(parts, truth)).toEqual([]);
  });

  test.each([
    'server.log and describe-during.txt',
    'server.log and no-elr/describe-during.txt',
    'controller.log and describe-during.txt',
  ])('keeps two crashes in order if the first broker is just back, from %s', (title) => {
    const { files, truth } = recordedIncident('unclean-election');
    const { episodes } = storyOf(new Map(partsOf(files, truth, 1)).get(title) ?? []).history;
    expect(episodes.slice(0, 2)).toMatchObject([
      { brokers: [3], counts: { belowMinIsr: 0, offline: 0 } },
      { brokers: [2], counts: { belowMinIsr: 38, offline: 5 } },
    ]);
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

  test('takes the last member of an ISR from the ELR, if no last known leader is printed', () => {
    const given = named(
      recordedIncident('hasty-roll').files,
      /broker-1\/server|describe-during/,
    ).map(({ name, text }) => ({
      name,
      text: text.replace(/LastKnownElr: .*/g, 'LastKnownElr: '),
    }));
    const blamed = storyOf(given).history.episodes.filter(
      ({ counts }) => counts.offline + counts.mayBeOffline > 0,
    );
    expect(blamed.flatMap(({ brokers }) => brokers).sort()).toEqual([2, 3]);
  });

  test('does not rule out a crash if the controller is too old to log a new process', () => {
    const logs = named(recordedIncident('long-pause').files, /controller\.log/);
    const older = logs.map(({ name, text }) => ({
      name,
      text: text.replace(/ at epoch \d+/g, ''),
    }));
    expect(storyOf(logs).cause?.text).toMatch(/No line shows a new process/);
    expect(storyOf(older).cause?.text).toMatch(/A crash, a long pause or a network fault/);
  });

  test('blames the last member of an ISR for going offline, and not the broker whose log was read', () => {
    const { files } = recordedIncident('hasty-roll');
    const { episodes, series } = storyOf(named(files, /broker-1\/server|describe-during/)).history;
    expect(series[0]).toMatchObject({ underReplicated: 26, offline: 0 });
    expect(
      episodes.flatMap(({ brokers, counts }) => (counts.offline > 0 ? brokers : [])).sort(),
    ).toEqual([2, 3]);
  });

  test('does not let a shutdown account for the harm in an earlier output', () => {
    const { files } = recordedIncident('hasty-roll');
    const { cause } = storyOf(named(files, /broker-4\/server|describe-during/));
    expect(cause?.text).toMatch(/^Broker 4 shuts down.* may have another cause/);
  });

  test('finds a failed directory in the controller’s log, and never blames its harm on the repair', () => {
    const given = named(recordedIncident('failed-disk').files, /controller\.log|describe-during/);
    const filtered = given.map(({ name, text }) => ({
      name,
      text: text.replace(/.*marked offline.*/, ''),
    }));
    expect(storyOf(given).cause?.text).toMatch(/^A log directory fails on broker 3/);
    expect(storyOf(filtered).cause?.text).toMatch(/^Broker 3 shuts down.* before that/);
  });

  test('does not suspect an election from the ELR that only a follower logs', () => {
    const { headline, cause } = storyOf(named(recordedIncident('hasty-roll').files, /broker-3/));
    expect(headline).not.toMatch(/unclean/);
    expect(cause?.text).toMatch(/^Broker 3 shuts down/);
  });

  test('takes neither a time nor a length from the beginning of rotated logs', () => {
    const { files } = recordedIncident('hasty-roll');
    const time = lastTimeIn('2026-12-30 00:53:34') ?? NaN;
    const firstOf = (kind: string, pattern: RegExp) =>
      storyOf(named(files, pattern).flatMap((file) => rotated(file, time))).episodes.find(
        (each) => each.kind === kind,
      );
    expect(firstOf('shutdown', /broker-[34]/)?.title).toMatch(/\(down for at least 40 s\)/);
    expect(firstOf('fenced', /controller|broker-4/)?.time).toBeCloseTo(time + 8_600, -3);
  });

  test('does not say that a broker is back before it is unfenced', () => {
    const logs = named(recordedIncident('hasty-roll').files, /broker-1\/server/).map(
      ({ name, text }) => ({ name, text: text.slice(0, text.indexOf('[2026-12-30 00:53:4')) }),
    );
    expect(storyOf(logs).episodes.at(-1)?.title).toBe('Broker 1 starts again');
  });

  test.each([
    ['failed-disk', '00:51:40', /49 partitions are missing a replica/],
    [
      'hasty-roll',
      '00:53:35',
      /2 and 3 stop responding and are later fenced.*2 and 3 begin to return/,
    ],
  ] as const)('%s from %s on is worded without the times that it lacks', (name, clock, words) => {
    const time = lastTimeIn(`2026-12-30 ${clock}`) ?? NaN;
    const { episodes } = storyOf(
      recordedIncident(name).files.flatMap((file) => rotated(file, time)),
    );
    expect(episodes.map(({ title, details }) => [title, details]).join()).toMatch(words);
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
      history.episodes.map(({ kind, counts }) => [kind, counts.lostReplica, counts.rejoined]),
    ).toEqual([
      ['logDirFailed', 24, 0],
      ['shutdown', 25, 0],
      ['return', 0, 49],
    ]);
  });

  test.each([/\.log$/, /server\.log$/])(
    'does not take a cluster’s first start for an outage (%s)',
    (pattern) => {
      const files = named(filesIn(join(SAMPLES, 'clusters/elr-election')), pattern);
      const { episodes } = storyOf(files).history;
      expect(
        episodes.flatMap(({ kind, outage }) => (kind === 'return' ? [] : outage?.cause)),
      ).toEqual(['shutdown', 'crash']);
    },
  );

  test('dates a removal that only a later line shows by that line, at the latest', () => {
    const { files } = recordedIncident('unclean-election');
    const { episodes } = storyOf(named(files, /broker-1\/server|describe-after/));
    expect(episodes.find(({ kind }) => kind === 'departure')?.isLatest).toBe(true);
    expect(episodes.find(({ kind }) => kind === 'outage')?.isLatest).toBe(true);
    expect(storyOf(recordedIncident('hasty-roll').files).episodes[0]?.isLatest).toBe(false);
  });

  test('takes an election from the ELR for no unclean one, but still sees a marked one', () => {
    const headlineOf = (name: (typeof INCIDENTS)[number]) =>
      storyOf(named(recordedIncident(name).files, /state-change/)).headline;
    expect(headlineOf('hasty-roll')).toBe('56 partitions were offline');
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
    const [crash, ...rest] = titlesOf(pattern);
    expect(crash).toBe('Broker 1 crashes (down for at least 32 s)');
    expect(rest.join()).toMatch(/Broker 2 .* ZooKeeper.* at least 3[02] s.*Broker 3 shuts down/);
    expect(rest.join()).not.toMatch(/go(es)? down|Broker 2 returns after a restart/);
  });

  test('a broker that has just started is not blamed for another’s crash', () => {
    expect(titlesOf(/broker-2\/server|after/)[0]).toMatch(/^Broker 2 cannot fetch from broker 1/);
  });

  test('the next controller’s log shows the crash, and no restart after the pause', () => {
    expect(titlesOf(/broker-3\/controller/).slice(0, 4)).toEqual([
      'Broker 1 is missing when a new controller takes over (down for at least 13 s)',
      'Broker 1 returns',
      'Broker 2 disappears from ZooKeeper (down for at least 15 s)',
      'Broker 2 returns',
    ]);
  });
});
