import { describe, expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { filesOfSample } from '../testing/sample-files';
import {
  at,
  factsIn,
  leads,
  on,
  record,
  row,
  shrinking,
  statesIn,
  updated,
} from '../testing/short-states';

const staleVersion = (broker: number) =>
  on(broker, 'Cached zkVersion 7 not equal to that in zookeeper, skip updating ISR');
const follows = (epoch: number) =>
  `[Broker id=3] Follower t-0 starts at leader epoch ${epoch} from offset 9 with high watermark 8.`;

test.each([
  [
    'a rejected proposal gives the first state',
    [shrinking(1, '1,3', '1'), staleVersion(1)],
    '1/?/1,3',
  ],
  [
    'but no later one',
    [row(1, '1'), on(1, 'Expanding ISR from 1,2 to 1,2,3'), staleVersion(1)],
    '1/?/1',
  ],
  [
    'another broker’s line answers no proposal',
    [on(1, 'Expanding ISR from 1 to 1,2'), staleVersion(2)],
    '1/?/1 1/?/1,2',
  ],
  [
    'a committed proposal proves a new leader',
    [row(2, '2'), shrinking(1, '1,3', '1'), updated(1, '1', 5)],
    '2/?/2 1/?/1,3 1/?/1',
  ],
  [
    'a proposal that another ISR follows is a belief',
    [row(2, '2'), shrinking(1, '1,3', '1'), updated(1, '1,2', 5)],
    '2/?/2 1/?/1,2',
  ],
  [
    'a belief is dropped while there is no leader',
    [row('none', ''), shrinking(1, '1,3', '1')],
    '-1/?/',
  ],
  ['a belief joins an unknown leader', [follows(4), shrinking(1, '1,3', '1')], '?/4/? 1/?/1,3'],
  ['an older leader epoch is dropped', [leads(2, 5, 9, '2'), follows(4)], '2/5/2'],
  ['an older partition epoch is dropped', [leads(2, 5, 9, '2'), updated(1, '1', 8)], '2/5/2'],
  [
    'an update takes its leader’s epoch',
    [leads(1, 4, 7, '1,2'), updated(1, '1', 8)],
    '1/4/1,2 1/4/1',
  ],
  ['but not another leader’s', [leads(1, 4, 7, '1,2'), updated(2, '2', 8)], '1/4/1,2 2/?/2'],
  ['a line without an ISR merges by its epoch', [follows(4), leads(1, 4, 7, '1')], '1/4/1'],
  [
    'and not by its leader',
    [row(1, '1'), on(1, 't-0 starts at Leader Epoch 4 from offset 9.')],
    '1/?/1 1/4/?',
  ],
  ['lines are sorted by time', [at(2, row(2, '2')), at(1, row(1, '1'))], '1/?/1 2/?/2'],
])('%s', (_title, lines, states) => {
  expect(statesIn(...lines)).toBe(`t-0: ${states}`);
});

test('topics are sorted by code point, and partitions by number', () => {
  const rows = ['a 10', 'a 9', '_ 0', 'Z 0', 'a-1 0'].map((name) =>
    row(1, '1').replace('t\tPartition: 0', name.replace(' ', ' Partition: ')),
  );
  expect(statesIn(...rows).replaceAll(': 1/?/1', '')).toBe('Z-0; _-0; a-9; a-10; a-1-0');
});

describe('facts', () => {
  test('dropped observations are kept with the reason', () => {
    expect(factsIn(leads(2, 5, 9, '2'), follows(4), shrinking(1, '1,3', '1'))).toMatchObject([
      { kind: 'stale', reason: 'olderLeaderEpoch', observed: { leaderEpoch: 4 } },
      { kind: 'stale', reason: 'deposedLeader' },
      { kind: 'proposal', answer: 'unanswered' },
    ]);
  });

  test('skipped epochs are gaps, unless a state without a number can account for them', () => {
    expect(factsIn(leads(1, 4, 7, '1'), leads(2, 7, 12, '2'), updated(2, '1,2', 15))).toMatchObject(
      [
        { kind: 'gap', counter: 'leaderEpoch', from: 4, to: 7, afterState: 0 },
        { kind: 'gap', counter: 'partitionEpoch', from: 12, to: 15, afterState: 1 },
      ],
    );
    expect(factsIn(updated(1, '1', 7), row(1, '1,2'), updated(1, '1', 9))).toEqual([]);
  });

  test.each([
    ['twoLeadersInEpoch', [leads(1, 4, 7, '1,2'), leads(2, 4, 8, '1,2')]],
    ['twoIsrsInPartitionEpoch', [updated(1, '1', 7), updated(1, '1,2', 7)]],
    ['leaderOutsideIsr', [row(1, '2')]],
    ['isrOutsideReplicas', [row(1, '1,4')]],
  ])('%s is a contradiction', (reason, lines) => {
    expect(factsIn(...lines)).toMatchObject([
      { kind: 'contradiction', reason, lineCount: lines.length },
    ]);
  });
});

describe('a metadata dump', () => {
  const partition = { partitionId: 0, topicId: 'id' };
  const topic = record(0, 'TOPIC', { name: 't', topicId: 'id' });
  const whole = { replicas: [1, 2], isr: [2, 1], leader: 1, leaderEpoch: 4, partitionEpoch: 7 };
  const created = record(1, 'PARTITION', { ...partition, ...whole });
  const change = (offset: number, data: object) =>
    record(offset, 'PARTITION_CHANGE', { ...partition, ...data });

  test.each([
    ['-2 and null are unchanged', [change(2, { leader: -2, isr: [1], replicas: null })], '1/4/1'],
    [
      'any leader raises the epoch',
      [change(2, { leader: 1 }), change(3, { leader: -1 })],
      '1/5/1,2 -1/6/1,2',
    ],
    [
      'a repeated record is skipped',
      [change(2, { leader: 2 }), created, change(2, { leader: 2 })],
      '2/5/1,2',
    ],
    ['the same offset alone is no repeat', [change(1, { leader: 2 })], '2/5/1,2'],
    [
      'nor is the same payload without an offset',
      [2, 2].map((offset) => change(offset, { leader: 2 }).replace(/.*(?= payload)/, '')),
      '2/5/1,2 2/6/1,2',
    ],
    [
      'a record that is cut off is ignored',
      [change(2, { leader: 2 }).slice(0, -1), change(3, { isr: [] })],
      '1/4/',
    ],
    ['other lines add no state', [row(3, '3'), change(2, { isr: [1] })], '1/4/1'],
  ])('%s', (_title, lines, states) => {
    expect(statesIn(created, ...lines, topic)).toBe(`t-0: 1/4/1,2 ${states}`);
  });

  test('a record without leader, epoch and ISR still silences the other lines', () => {
    expect(statesIn(topic, change(2, { replicas: [1] }), row(1, '1'))).toBe('');
  });

  test('gives unclean elections, changes of the ELR and the deletion', () => {
    const lines = [
      topic,
      created,
      change(2, { isr: [3], leader: 3, replicas: [1, 2, 3], leaderRecoveryState: 1 }),
      change(3, { eligibleLeaderReplicas: [2] }),
      record(4, 'CLEAR_ELR', { topicName: 't' }),
      record(5, 'REMOVE_TOPIC', { topicId: 'id' }),
    ];
    expect(readEvidence(lines.join('\n')).partitions[0]?.states[1]).toMatchObject({
      unclean: true,
      partitionEpoch: 8,
      elr: [],
      time: 1741083302000,
    });
    expect(factsIn(...lines)).toMatchObject([
      { kind: 'detailsChanged', elr: [2] },
      { kind: 'detailsChanged', elr: [] },
      { kind: 'topicDeleted' },
    ]);
  });

  test('a new incarnation is a restart, and -1 unfences', () => {
    const register = (offset: number, incarnationId: string) =>
      record(offset, 'REGISTER_BROKER', { brokerId: 1, incarnationId });
    const fenced = (offset: number, value: number) =>
      record(offset, 'BROKER_REGISTRATION_CHANGE', { brokerId: 1, fenced: value });
    const lines = [
      register(1, 'a'),
      fenced(2, -1),
      register(3, 'a'),
      fenced(4, 1),
      register(5, 'b'),
    ];
    expect(readEvidence(lines.join('\n')).brokerEvents.map(({ kind }) => kind)).toEqual([
      'registered',
      'unfenced',
      'fenced',
      'restarted',
    ]);
  });

  test('takes offsets and proposals from logs whose clock is in another zone', () => {
    const files = filesOfSample('clusters/lag-shrink').map(({ name, text }) => ({
      name,
      text: text.replaceAll('[2026-11-30 03:', '[2026-11-30 09:'),
    }));
    const [evidence] = readEvidence(files).partitions;
    expect(evidence?.states[0]?.offsets).toHaveLength(3);
    expect(evidence?.facts.filter(({ kind }) => kind === 'proposal')).toMatchObject([
      { afterState: 0, answer: 'committed', to: [1, 2], outOfSync: [{ broker: 3, endOffset: 2 }] },
    ]);
  });
});

test('an ISR that only a later output shows is not dated from a follower’s start', () => {
  const lines = [at(1, `${follows(4)} Current leader is 1.`), '2025-03-04 16:00:00', row(1, '1')];
  const states = readEvidence(lines.join('\n')).partitions[0]?.states ?? [];
  expect(states.map(({ isr }) => isr)).toEqual([null, [1]]);
  expect(states[1]?.time).toBe(Date.UTC(2025, 2, 4, 16));
});

test('a late line about the state before an inferred shrink is not a second expansion', () => {
  const lines = [
    leads(1, 2, 3, '1,3'),
    shrinking(1, '1,3', '1'),
    leads(1, 2, 3, '1,3'),
    leads(1, 2, 4, '1'),
    updated(1, '1,3', 5),
  ];
  expect(statesIn(...lines.map((line, second) => at(second, line)))).toBe(
    't-0: 1/2/1,3 1/2/1 1/2/1,3',
  );
});

test.each([
  [5, '1/2/1,3 1/2/1 1/2/1,3'],
  [7, '1/2/1,3'],
])('a shrink is inferred only if it explains partition epoch %i', (partitionEpoch, states) => {
  const lines = [
    leads(1, 2, 3, '1,3'),
    shrinking(1, '1,3', '1'),
    updated(1, '1,3', partitionEpoch),
  ];
  expect(statesIn(...lines.map((line, second) => at(second, line)))).toBe(`t-0: ${states}`);
});
