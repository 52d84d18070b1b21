import { expect, test } from 'vitest';
import { readEvidence } from '../../read-evidence';
import { at, described } from '../../testing/short-states';
import { storyIn } from '../../testing/story-of';

const offline = (topic: string, last: number) =>
  described(`${last}`, topic).replace('Leader: 1', 'Leader: none');
const storyOf = (...texts: string[]) =>
  storyIn(readEvidence(texts.map((text, index) => ({ name: `${index}.txt`, text }))));
const output = (time: string, ...topics: string[]) => `2025-03-04 ${time}:00\n${topics.join('')}`;
const KEPT = described('1,2,3', 'kept');

test.each([
  ['much later', '10:37', [KEPT]],
  ['a minute later', '10:01', [KEPT]],
  ['a minute later, and has a new topic instead', '10:01', [KEPT, described('1,2,3', 'new')]],
])('an offline topic may be gone if an output lacks it that is taken %s', (_, time, topics) => {
  const story = storyOf(output('10:00', KEPT, offline('t', 2)), output(time, ...topics));
  expect(story.headline).toBe('1 partition may still be offline');
  expect(story.caveats.join()).toContain('may have changed or been deleted since');
  expect(story.findings[0]?.details.join()).toContain('waits for broker 2, last seen in sync');
  expect(story.findings[0]?.details.join()).not.toContain('Bring back');
});

test('an offline topic that the later output has too is offline now', () => {
  const topics = [described('1,3', 'kept'), offline('t', 2)];
  const story = storyOf(output('10:00', ...topics), output('10:01', ...topics));
  expect(story.headline).toBe('1 partition is offline now');
  expect(story.caveats).toEqual([]);
  expect(story.findings[0]?.details.join()).toContain('Bring back broker 2');
});

test('the headline counts all that went offline between two outputs', () => {
  const story = storyOf(
    output('10:00', described('1', 'a'), described('2', 'b').replace('Leader: 1', 'Leader: 2')),
    output('10:20', offline('a', 1), offline('b', 2)),
  );
  expect(story.headline).toMatch(/^2 partitions are offline now/);
});

test.each([
  ['older', [offline('t', 2)], '10:00', '2 partitions ·', true],
  ['newer', [], '11:00', '1 partition, plus 1 deleted ·', false],
])(
  'a logged deletion is told apart from an output that is %s',
  (_, topics, time, scope, isNoted) => {
    const log = [
      at(1, '[Partition t-0 broker=1] ISR updated to 1  and version updated to 9'),
      at(
        20,
        `[QuorumController id=9] Replayed RemoveTopicRecord for topic t with ID ${'x'.repeat(22)}.`,
      ),
    ];
    const story = storyOf(`${log.join('\n')}\n`, output(time, KEPT, ...topics));
    expect(story.scope).toContain(scope);
    expect(story.caveats.join().includes('The logs show the deletion of t-0')).toBe(isNoted);
  },
);
