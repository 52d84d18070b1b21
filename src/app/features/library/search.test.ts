import { expect, test } from 'vitest';
import { scenarios } from '../../../content/catalogue';
import { libraryEntryOf } from '../../../worker/library/library';
import { search, searchIndexOf } from './search';

const entries = scenarios.map(libraryEntryOf);
const index = searchIndexOf(entries);
const found = (query: string) => search(index, query).map(({ entry }) => entry.id);

test.each([
  ['under-replicated', 'follower-leaves-the-isr'],
  ['data loss', 'unclean-leader-election'],
  ['FENCED_LEADER_EPOCH', 'deposed-leader-is-fenced'],
  ['min.insync.replicas', 'acks-and-min-isr'],
  ['KIP-101', 'cut-to-high-watermark'],
  ['what happens when the leader crashes', 'leader-failover'],
  ['truncating', 'log-truncation'],
  ['K2.2', 'slow-follower'],
  ['数据丢失', 'unclean-leader-election'],
  ['日志为什么截断', 'log-truncation'],
])('“%s” finds %s among the first three', (query, id) => {
  expect(found(query).slice(0, 3)).toContain(id);
});

test.each([
  ['KIP-101', ['KIP 101', 'kip101', ' kip_101 ', 'ＫＩＰ－１０１']],
  ['under-replicated', ['Under Replicated', 'underreplicated']],
  ['FENCED_LEADER_EPOCH', ['fenced-leader-epoch', 'FencedLeaderEpochException']],
  ['min.insync.replicas', ['MIN_INSYNC_REPLICAS', 'min.in.sync.replicas']],
])('other spellings of %s find the same scenarios', (query, spellings) => {
  expect(found(query)).not.toEqual([]);
  for (const spelling of spellings)
    expect(found(spelling), spelling).toEqual(expect.arrayContaining(found(query)));
});

test.each(['KIP-10', 'KIP-1011', 'leader zookeeperish', '.*', '([\\', '的'])(
  '“%s” finds nothing',
  (query) => {
    expect(found(query)).toEqual([]);
  },
);

test('a title ranks above a caption, and only the caption is quoted', () => {
  const [first, second] = entries.filter(({ group }) => group === 'kafka');
  if (first === undefined || second === undefined) throw new Error('The library is empty.');
  const results = search(
    searchIndexOf([
      { ...first, texts: ['Nothing happens. A walrus appears.'] },
      { ...second, title: 'The walrus' },
    ]),
    'walrus',
  );
  expect(results.map(({ entry, excerpt }) => [entry.id, excerpt])).toEqual([
    [second.id, null],
    [first.id, 'A walrus appears.'],
  ]);
});
