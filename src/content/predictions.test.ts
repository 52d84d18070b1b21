import { expect, test } from 'vitest';
import { openTrack } from '#models/load';
import { scenarios } from './catalogue';
import { stepOfLabel } from '#lessons/check';
import { probeStep, sameValue, valuesOf } from '#lessons/probe';
import type { Probe } from '#lessons/scenario';

/** Questions whose answer is the value on the stage, because the lesson is that it does not change. By reason. */
const UNCHANGED_ON_PURPOSE: Record<string, readonly string[]> = {
  'A follower’s fetch alone, or its having the record, does not move a high watermark': [
    'K1.1 stored',
    'K1.1 counted',
    'K4.4 ack b',
  ],
  'acks=all and the high watermark wait for the whole ISR, not for min.insync.replicas': [
    '12 follower',
    'K1.2 alone',
    'K1.2 two of 3',
    'K2.2 waits',
    'K4.2 waits',
    'K4.7 two leaders',
    'K5.5 b waits',
    'K6.4 ack a',
  ],
  'Below min.insync.replicas the high watermark stops, and waiting requests keep waiting': [
    'K1.3 proposed',
    'K1.4 frozen',
    'K2.6 frozen',
    'K4.5 alone',
    'K5.4 ISR {1}',
    'K6.1 shrunk',
    'K6.1 silence',
    'K6.2 asked',
  ],
  'Lowering min.insync.replicas does not release a waiting request': ['K1.5 still 1'],
  'A rejected or duplicate batch is not appended': [
    '6.3 before',
    '6.5 refused',
    'K1.3 refused',
    'K6.3 tries',
    'K6.8 known',
    'K6.11 known',
  ],
  'A follower that is idle or only briefly behind stays in the ISR': [
    '6.2 near',
    'K2.1 no shrink',
    'K2.3 12 s later',
    'K2.8 burst',
  ],
  'A proposed ISR change has no effect until it is confirmed': [
    'K2.2 proposed',
    'K2.2 catches up',
    'K2.4 asked',
    'K2.4 pending',
    'K2.5 waits',
    'K2.10 no request',
    'K3.3 waits',
  ],
  'A follower that looks ready is still kept out of the ISR': [
    '6.2 uncovered',
    'K2.1 unfenced',
    'K3.1 not yet',
    'K3.2 kept out',
    'K3.4 complete',
  ],
  'The controller rejects the proposed ISR': ['K3.4 refused', 'K3.5 refused', 'K4.11 rejected'],
  'Only an election raises the leader epoch': [
    'K2.1 fenced',
    'K2.9 back',
    'K4.5 ISR {1, 2}',
    'K6.8 taken',
  ],
  'An election neither truncates a log nor advances the high watermark': [
    '6.6 promote',
    'K3.2 elected',
    'K4.1 leads',
    'K4.3 leads',
  ],
  'The preferred leader does not take over when it returns': [
    '14 returns',
    'K3.7 whole',
    'K4.6 back',
  ],
  'A repaired log directory stays offline until its broker restarts': ['15 repaired'],
  'A live broker is not necessarily electable': [
    'K5.1 3 is back',
    'K5.2 two back',
    'K5.3 1 is back',
    'K5.6 still',
    'K5.7 3 is back',
    'K5.9 2 is back',
    'K5.11 two back',
  ],
  'Without eligible leader replicas, the last member stays in the ISR': ['K5.2 nobody'],
  'Retention deletes nothing from a segment that the high watermark has not passed': ['K9.6 kept'],
  'A MiniKafka restart recomputes the value, which here gives the same result': [
    '6.9 harmless',
    '6.12 restart',
  ],
  'A fetch round that fails halfway never reaches the last follower': ['6.13 half done'],
  'without a controller quorum, the high watermark stays where it is': ['K4.13 timeout'],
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
    const track = await openTrack(scenario.modelId, scenario.config);
    return scenario.steps.flatMap(({ command, beat, question }) => {
      const from = track.frameCount;
      track.perform(command);
      if (question === undefined) return [];
      const name = `${scenario.number} ${beat?.label ?? ''}`;
      const frames = track.frames({ from, to: track.frameCount });
      return {
        name,
        question,
        shown: track.frame(from - 1),
        frames,
        stepOf: stepOfLabel(scenario),
      };
    });
  }),
).then((lists) => lists.flat());

test('no answer can be read off the stage, unless the point is that nothing changes', () => {
  const unchanged = asked.filter(
    ({ question: { about }, shown, frames, stepOf }) =>
      !EVENT_PROBES.includes(about.of) &&
      sameValue(probeStep(about, [shown], stepOf), probeStep(about, frames, stepOf)),
  );
  expect(unchanged.map(({ name }) => name).toSorted()).toEqual(
    Object.values(UNCHANGED_ON_PURPOSE).flat().toSorted(),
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
