import { expect, test } from 'vitest';
import { scenarios } from './catalogue';
import { COURSE } from './course/order';
import { testDataOf } from './course/testing/lesson-data';
import { commandNumberOfLabel } from '#documents/lessons/check';
import { probeCommand, sameValue, valuesOf } from '#documents/lessons/probe';
import type { Probe } from '#documents/lessons/scenario';
import { replayed } from './testing/replayed';

/** The scenarios' questions whose answer is the value on the stage, because the point is that it does not change. By reason. */
const UNCHANGED_ON_PURPOSE: Record<string, readonly string[]> = {
  'A follower’s fetch alone, or its having the record, does not move a high watermark': [
    'commit-takes-two-fetches/stored',
    'commit-takes-two-fetches/counted',
    'unknown-leader-epoch-after-failover/ack b',
  ],
  'acks=all and the high watermark wait for the whole ISR, not for min.insync.replicas': [
    'acks-all-waits-for-the-isr/alone',
    'acks-all-waits-for-the-isr/two of 3',
    'slow-follower/waits',
    'shortest-log-is-elected/waits',
    'isolated-leader/two leaders',
    'unclean-election/b waits',
    'acks-all-with-min-isr-1/ack a',
  ],
  'Below min.insync.replicas the high watermark stops, and waiting requests keep waiting': [
    'unreadable-below-min-isr/proposed',
    'min-isr-raised/frozen',
    'the-leader-stalls/frozen',
    'watermark-goes-back/alone',
    'failing-leader-shrinks-the-isr/ISR {1}',
    'timed-out-write-is-readable/shrunk',
    'timed-out-write-is-readable/silence',
    'pending-write-succeeds-after-rejoin/asked',
  ],
  'Lowering min.insync.replicas does not release a waiting request': ['min-isr-lowered/still 1'],
  'A rejected or duplicate batch is not appended': [
    'two-ways-acks-all-fails/before',
    'min-insync/refused',
    'unreadable-below-min-isr/refused',
    'not-enough-replicas/tries',
    'sequence-numbers/known',
    'write-during-controlled-shutdown/known',
  ],
  'A follower that is idle or only briefly behind stays in the ISR': [
    'isr-membership-conditions/near',
    'dead-follower/no shrink',
    'frozen-follower-on-idle-partition/12 s later',
    'fetching-follower-leaves-the-isr/burst',
  ],
  'A proposed ISR change has no effect until it is confirmed': [
    'slow-follower/proposed',
    'slow-follower/catches up',
    'shrink-without-controller/asked',
    'shrink-without-controller/pending',
    'lost-alter-partition-response/waits',
    'one-isr-change-in-flight/no request',
    'maximal-isr-during-expansion/waits',
  ],
  'A follower that looks ready is still kept out of the ISR': [
    'isr-membership-conditions/uncovered',
    'dead-follower/unfenced',
    'rejoin-at-high-watermark/not yet',
    'rejoin-at-leader-epoch-start/kept out',
    'fenced-broker-cannot-rejoin/complete',
  ],
  'The controller rejects the proposed ISR': [
    'fenced-broker-cannot-rejoin/refused',
    'alter-partition-with-stale-broker-epoch/refused',
    'stale-alter-partition/rejected',
  ],
  'Only an election raises the leader epoch': [
    'dead-follower/fenced',
    'follower-gc-pause/back',
    'watermark-goes-back/ISR {1, 2}',
    'sequence-numbers/taken',
  ],
  'An election neither truncates a log nor advances the high watermark': [
    'promotion-loses-tail/promote',
    'rejoin-at-leader-epoch-start/elected',
    'leader-crash/leads',
    'saved-by-a-waiting-fetch/leads',
  ],
  'The preferred leader does not take over when it returns': [
    'rolling-restart/whole',
    'preferred-election-loses-record/back',
  ],
  'A live broker is not necessarily electable': [
    'controlled-shutdown-of-every-broker/3 is back',
    'last-isr-member-without-elr/two back',
    'elr-prevents-data-loss/1 is back',
    'enabling-unclean-election/still',
    'last-known-leader/3 is back',
    'min-isr-change-clears-elr/2 is back',
    'power-cut/two back',
  ],
  'Without eligible leader replicas, the last member stays in the ISR': [
    'last-isr-member-without-elr/nobody',
  ],
  'Retention deletes nothing from a segment that the high watermark has not passed': [
    'retention-and-high-watermark/kept',
  ],
  'A MiniKafka restart recomputes the value, which here gives the same result': [
    'restart-lowers-hw/harmless',
    'restart-and-promote/restart',
  ],
  'Truncating to the high watermark keeps a diverged record below it': [
    'divergence-after-two-crashes/diverged',
  ],
  'A fetch round that fails halfway never reaches the last follower': [
    'fetch-error-blocks-replication/half done',
  ],
  'without a controller quorum, the high watermark stays where it is': ['quorum-lost/timeout'],
};

/** These read the events of the step, so they have no value on the stage before it. */
const EVENT_PROBES: readonly Probe['of'][] = [
  'outcome',
  'answer',
  'produceResponse',
  'error',
  'reply',
  'readValues',
];

const asked = await Promise.all(
  scenarios.map(async (scenario) => {
    const track = await replayed(scenario.id);
    return scenario.steps.flatMap(({ beat, question }, at) => {
      if (question === undefined) return [];
      const name = `${scenario.id}/${beat?.label ?? ''}`;
      const from = track.lastFrameOf(at) + 1;
      const frames = track.frames({ from, to: track.lastFrameOf(at + 1) + 1 });
      return {
        name,
        question,
        shown: track.frame(from - 1),
        frames,
        commandNumberOf: commandNumberOfLabel(scenario),
      };
    });
  }),
).then((lists) => lists.flat());

test('no answer can be read off the stage, unless the point is that nothing changes', () => {
  const unchanged = asked.filter(
    ({ question: { about }, shown, frames, commandNumberOf }) =>
      !EVENT_PROBES.includes(about.of) &&
      sameValue(
        probeCommand(about, [shown], commandNumberOf),
        probeCommand(about, frames, commandNumberOf),
      ),
  );
  const inCourse = COURSE.flatMap((id) =>
    Object.keys(testDataOf(id).unchangedOnPurpose ?? {}).map((label) => `${id}/${label}`),
  );
  expect(unchanged.map(({ name }) => name).toSorted()).toEqual(
    [...inCourse, ...Object.values(UNCHANGED_ON_PURPOSE).flat()].toSorted(),
  );
});

test('a broker that a question says has a record has it in the picture', () => {
  // A clause with “once” describes the future.
  const mention = /(?<!once )brokers? (\d)(?: and (\d))? (?:has|have|holds?) “(\w+)”/gi;
  const mentions = asked.flatMap(({ name, question, shown }) =>
    [...question.ask.matchAll(mention)].flatMap(([, one, other = one, value = '']) =>
      [one, other].map((broker) => ({
        name,
        isShown: valuesOf(shown.after.view, Number(broker)).includes(value),
      })),
    ),
  );
  expect(mentions.length).toBeGreaterThan(10);
  expect(mentions.filter(({ isShown }) => !isShown)).toEqual([]);
});
