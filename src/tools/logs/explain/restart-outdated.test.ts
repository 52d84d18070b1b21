import { describe, expect, test } from 'vitest';
import type { OutputOrder } from '../evidence';
import { readEvidence } from '../read-evidence';
import { at, described, leads } from '../testing/short-states';
import { storyIn } from '../testing/story-of';

const dated = (time: string, ...texts: string[]) => `2025-03-04 ${time}\n${texts.join('')}`;
const log = (...messages: string[]) =>
  messages.map((message, index) => `${at(10 * index, message)}\n`).join('');
const read = (texts: string[], order?: OutputOrder) =>
  readEvidence(
    texts.map((text, index) => ({ name: `${index}`, text })),
    order,
  );
const HEALTHY = described('1,2,3');

describe('an older output with a topic that has been deleted', () => {
  const KEPT = described('1,2,3', 'kept');
  const withId = (id: string) =>
    HEALTHY.replace('PartitionCount', `TopicId: ${id.repeat(22)} PartitionCount`);
  const BEFORE = dated('10:00:00', KEPT, withId('a'));
  const DELETION = `[QuorumController id=9] Replayed RemoveTopicRecord for topic t with ID ${'a'.repeat(22)}.`;
  const CREATION = leads(1, 0, 0, '1,2,3').replace('a-_b', 'b'.repeat(22));
  const AFTER = dated('11:00:00', KEPT);
  const RECREATED = dated('11:00:00', KEPT, withId('b'));

  test.each<[string, string[], object[]]>([
    ['a logged deletion', [log(DELETION), AFTER], []],
    ['a logged deletion and a new topic', [log(DELETION, CREATION), RECREATED], []],
    ['no logged deletion', [log('Something happened'), AFTER], [{ kind: 'partlyOutdated' }]],
    [
      'a new topic that no output has',
      [log(DELETION, CREATION), AFTER],
      [{ kind: 'partlyOutdated' }],
    ],
    ['a new id alone', [RECREATED], [{ kind: 'severalIds', topic: 't' }]],
  ])('with %s', (_, texts, doubts) => {
    for (const all of [
      [BEFORE, ...texts],
      [...texts, BEFORE],
    ]) {
      const { cluster } = storyIn(read(all));
      expect([cluster.evidence.doubts, cluster.isInDoubt]).toEqual([doubts, doubts.length > 0]);
    }
  });
});

describe('a directory that kafka-log-dirs lists as failed', () => {
  const logDirs = [{ partitions: [], error: 'KafkaStorageException', logDir: '/b' }];
  const FAILED = `${JSON.stringify({ brokers: [{ broker: 3, logDirs }], version: 1 })}\n`;
  const FAILURE = '[ReplicaManager broker=3] Stopping serving replicas in dir /b';
  const START = '[KafkaServer id=3] started';
  const AFTER = dated('11:00:00', HEALTHY);
  const OFFLINE = described('3', 'u').replace('Leader: 1', 'Leader: -1').replace('1,2,3', '3');

  test.each<[string, boolean, string[], OutputOrder?]>([
    ['a later date', true, [dated('10:15:00', FAILED), AFTER]],
    ['the user’s order', true, [FAILED, HEALTHY], 'asGiven'],
    ['logs of the failure and a restart', true, [AFTER, FAILED, log(FAILURE, START)]],
    ['no order', false, [FAILED, AFTER]],
    ['the other order', false, [HEALTHY, FAILED], 'asGiven'],
    ['an earlier date', false, [dated('11:05:00', FAILED), AFTER, log(FAILURE, START)]],
    ['a date just before', false, [dated('10:59:55', FAILED), AFTER]],
    ['a place below the output', false, [AFTER + FAILED, log(FAILURE, START)]],
    ['no restart', false, [FAILED, log(FAILURE), AFTER]],
    ['logs of another directory', false, [FAILED, log(`${FAILURE}2`, START), AFTER]],
    ['an output before the logs', false, [FAILED, log(FAILURE, START), dated('10:00:00', HEALTHY)]],
    ['a missing replica', false, [dated('10:15:00', FAILED), AFTER + described('1,2', 'u')]],
    ['an offline replica', false, [dated('10:15:00', FAILED), AFTER + OFFLINE]],
  ])('with %s, it is repaired: %s', (_, isRepaired, texts, order) => {
    const evidence = read(texts, order);
    expect(evidence.doubts.some(({ kind }) => kind === 'failedDirectory')).toBe(!isRepaired);
    expect(evidence.failedDirectories).toHaveLength(isRepaired ? 0 : 1);
    if (isRepaired) expect(storyIn(evidence).brokers[2]?.status).toBe('inSync');
  });
});
