import { expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { at, described, updated } from '../testing/short-states';
import { storyIn } from '../testing/story-of';

const DELETION = '[QuorumController id=9] Replayed RemoveTopicRecord for topic t with ID a-_b.';
const SHRINK = [at(1, updated(1, '1,2', 8)), at(10, updated(1, '1', 9))];

const storyWith = (...lines: string[]) =>
  storyIn(
    readEvidence([
      { name: 'controller.log', text: `${[...SHRINK, ...lines].join('\n')}\n` },
      { name: 'describe.txt', text: `2025-03-04 11:00:00\n${described('1,2,3', 'other')}` },
    ]),
  );
const topicsIn = ({ cluster }: ReturnType<typeof storyIn>) =>
  cluster.layout.partitions.map(({ topic }) => topic);

test.each([DELETION, '[Topic Deletion Manager 1], Deletion of topic t successfully completed'])(
  'a topic is no longer a problem after “%s”',
  (deletion) => {
    const story = storyWith(at(20, deletion));
    expect(topicsIn(story)).toEqual(['other']);
    expect(story.cluster.isInDoubt).toBe(false);
    expect(story.series.at(-1)?.underReplicated).toBe(0);
  },
);

test.each([
  ['no deletion', []],
  ['a deletion before its last line', [at(5, DELETION)]],
  ['the deletion of another topic', [at(20, DELETION.replace('topic t', 'topic t2'))]],
])('with %s, a topic that no output describes may still be in trouble', (_, lines) => {
  const story = storyWith(...lines);
  expect(topicsIn(story)).toEqual(['other', 't']);
  expect(story.cluster.isInDoubt).toBe(true);
  expect(story.headline).toMatch(/may still be under-replicated$/);
});
