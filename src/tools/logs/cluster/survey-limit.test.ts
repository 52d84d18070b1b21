import { expect, onTestFinished, test } from 'vitest';
import { partitionName } from '../explain/partition';
import { LIMITS } from '../limits';
import { Reading } from '../reading';
import { IncidentText } from '../testing/incident-text';
import { featuredIn, surveyOf } from './survey';

test('the story covers every change, although partitions keep only their latest states', () => {
  const { states } = LIMITS;
  onTestFinished(() => {
    Object.assign(LIMITS, { states });
  });
  Object.assign(LIMITS, { states: 6_000 });
  // Each round adds two states to about 200 partitions.
  const rounds = Math.ceil(LIMITS.states / 380);
  const text = new IncidentText({ brokers: 3, partitions: 300 }).begin(0);
  const followed = text.partitions.filter(({ leader }) => leader !== 1).length;
  for (let at = 10; at <= 10 * rounds; at += 10) text.lag(at, 1).rejoin([at + 1, at + 2], 1);
  const reading = new Reading();
  reading.addText('server.log', text.log);
  const survey = surveyOf(reading.wholePartitions(), reading.cluster());
  expect(survey.history).toMatchObject({
    isShortened: false,
    episodes: [
      {
        kind: 'lag',
        time: Date.UTC(2025, 2, 4, 10, 0, 10),
        until: Date.UTC(2025, 2, 4, 10, 0, 10 * rounds),
        counts: { lostReplica: followed },
      },
      { kind: 'rejoin' },
    ],
  });

  const featured = featuredIn(survey);
  const kept = [...reading.partitions()];
  const named = [...reading.named(featured)];
  expect(named.map(([, whole]) => [partitionName(whole), whole.omittedStates])).toEqual(
    [...featured].map((name) => [name, 0]),
  );
  expect(
    named.map(([position]) => kept.slice(position, position + 1).map(partitionName)).flat(),
  ).toEqual([...featured]);
  expect(surveyOf(kept, reading.cluster()).history.isShortened).toBe(true);
});
