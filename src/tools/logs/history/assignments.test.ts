import { describe, expect, test } from 'vitest';
import { explainEvents } from '../explain/events';
import { healthOf, presentOf } from '../explain/present';
import { readEvidence } from '../read-evidence';
import { at, described, leads, updated } from '../testing/short-states';
import { storyIn } from '../testing/story-of';

const textOf = (lines: string[]) =>
  `${lines.map((line, index) => at(10 * index, line)).join('\n')}\n`;
const storyOf = (...lines: string[]) => storyIn(readEvidence(textOf(lines)));
const missingIn = ({ cluster }: ReturnType<typeof storyIn>) =>
  cluster.layout.partitions.map(({ missing }) => missing);
const peakOf = ({ series }: ReturnType<typeof storyIn>) =>
  Math.max(0, ...series.map(({ underReplicated }) => underReplicated));

/** With KRaft, a reassignment begins in the same leader epoch. */
const begins = (replicas: string, isr: string, adding: string, removing: string) =>
  `[Broker id=1] Skipped the become-leader state change for t-0 with topic id Some(id), partition registration PartitionRegistration(replicas=[${replicas}], isr=[${isr}], removingReplicas=[${removing}], addingReplicas=[${adding}], elr=[], lastKnownElr=[], leader=1, leaderRecoveryState=RECOVERED, leaderEpoch=0, partitionEpoch=1) and isNew=false since it is already the leader with leader epoch 0.`;
const zooKeeperLeads = (epoch: number, isr: string, adding = '', removing = '') =>
  `[Broker id=1] Leader t-0 starts at leader epoch ${epoch} from offset 9 with high watermark 9 ISR [${isr}] addingReplicas [${adding}] removingReplicas [${removing}]. Previous leader epoch was 0.`;

describe('without a list of replicas', () => {
  test.each([
    ['one left and another one joined', [2], [updated(3, '3', 9), updated(3, '1,3', 10)]],
    ['a version is missing', [2], [updated(3, '1,3', 10)]],
    ['a reassignment swapped them', [], [updated(3, '1,3', 9)]],
  ])('if %s, the missing ones are %j', (_, missing, later) => {
    const lines = [updated(3, '2,3', 8), ...later].map((line, index) => at(10 * index, line));
    const { cluster } = storyIn(readEvidence(`${lines.join('\n')}\n`));
    expect(cluster.layout.partitions.map((each) => each.missing)).toEqual([missing]);
  });

  test('a leader that was lost before a partition’s first line is missing from its ISR', () => {
    const fencing = '[QuorumController id=9] Fencing broker 7 because its session has timed out.';
    const lines = [at(1, fencing), at(2, leads(2, 2, 3, '2,3'))];
    const { cluster } = storyIn(readEvidence(`${lines.join('\n')}\n`));
    expect(cluster.layout.partitions.map((each) => each.missing)).toEqual([[7]]);
  });

  test('a leader is missing although the first line has no ISR', () => {
    const follows =
      '[Broker id=2] Follower t-0 starts at leader epoch 1 from offset 5 with partition epoch 2 and high watermark 5. Current leader is 7.';
    const fencing = '[QuorumController id=9] Fencing broker 7 because its session has timed out.';
    expect(missingIn(storyOf(follows, fencing, leads(2, 2, 3, '2')))).toEqual([[7]]);
  });
});

describe('a reassignment', () => {
  const start = leads(1, 0, 0, '1,2,4');
  const moving = begins('1, 2, 3, 4', '1, 2, 4', '3', '4');

  test.each([
    ['moves a replica', [start, moving, leads(1, 1, 2, '1,2,3')]],
    ['ends with a leader’s update', [start, moving, updated(1, '1,2,3', 2)]],
    [
      'adds a replica',
      [leads(1, 0, 0, '1,2'), begins('1, 2, 3', '1, 2', '3', ''), updated(1, '1,2,3', 2)],
    ],
    [
      'moves a replica in ZooKeeper mode',
      [
        zooKeeperLeads(0, '1,2,4'),
        zooKeeperLeads(1, '1,2,4', '3', '4'),
        updated(1, '1,2,3,4', 2),
        zooKeeperLeads(2, '1,2,3'),
      ],
    ],
  ])('that %s is no outage, with or without an output', (_, lines) => {
    for (const output of ['', `2025-03-04 11:00:00\n${described('1,2,3')}`]) {
      const story = storyIn(readEvidence(textOf(lines) + output));
      expect(new Set(story.episodes.map(({ kind }) => kind))).toEqual(new Set(['reassignment']));
      expect(peakOf(story)).toBe(0);
      expect(missingIn(story)).toEqual([[]]);
    }
  });

  test.each([
    ['completed', leads(1, 1, 2, '1,2,3'), [1, 2, 3], 'healthy'],
    ['cancelled', leads(1, 1, 2, '1,2,4'), [1, 2, 4], 'healthy'],
    ['cancelled without an old replica', leads(1, 1, 3, '1,2'), [1, 2, 4], 'underReplicated'],
    ['running without an old replica', updated(1, '1,4', 2), [1, 2, 3, 4], 'underReplicated'],
  ])('that is %s leaves the partition with its true replicas', (_, last, replicas, health) => {
    const { partitions } = readEvidence(textOf([start, moving, last]));
    const presents = partitions.map((partition) => {
      const state = presentOf(partition).last;
      return [state?.replicas, healthOf(state, partition)];
    });
    expect(presents).toEqual([[replicas, health]]);
  });

  test('that is cancelled takes a new replica out of the ISR again', () => {
    const twoNew = begins('1, 3, 5, 2, 4', '1, 2, 4', '3, 5', '2, 4');
    const story = storyOf(start, twoNew, updated(1, '1,2,3,4', 2), leads(1, 1, 3, '1,2,4'));
    expect(new Set(story.episodes.map(({ kind }) => kind))).toEqual(new Set(['reassignment']));
    expect(peakOf(story)).toBe(0);
  });

  test.each([
    ['a broker', at(40, moving.replace('partitionEpoch=1', 'partitionEpoch=2'))],
    [
      'an output',
      '2025-03-04 10:15:40\nTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3,4\tIsr: 1,2,4\tAdding Replicas: 3\tRemoving Replicas: 4',
    ],
  ])('that %s reports later does not begin with the state before it', (_, later) => {
    const evidence = readEvidence(`${at(0, leads(1, 0, 1, '1,2,4'))}\n${later}\n`);
    const events = evidence.partitions.flatMap((each) => explainEvents(each, evidence));
    expect(events.map(({ kind, situation }) => [kind, situation.replicas])).toEqual([
      ['firstState', null],
      ['details', [1, 2, 3, 4]],
    ]);
    expect(events.map(({ situation }) => situation.unprovenReplicas)).toEqual([[3], []]);
    expect(events[1]?.details).toContain('The list of replicas being added is now {3}.');
    expect(missingIn(storyIn(evidence))).toEqual([[]]);
  });

  test('does not hide that the leader which it replaces was lost first', () => {
    const election = leads(1, 1, 0, '1,2');
    const moves = begins('1, 2, 3, 7', '1, 2', '3', '7').replace('leaderEpoch=0', 'leaderEpoch=1');
    const { history } = storyIn(
      readEvidence(
        `${textOf([election, moves, leads(1, 2, 2, '1,2,3')])}2025-03-04 11:00:00\n${described('1,2,3')}`,
      ),
    );
    expect(history.episodes).toMatchObject([
      { kind: 'departure', brokers: [7] },
      { kind: 'leaderMove' },
      { kind: 'reassignment' },
    ]);
  });

  test('that is the first change of a new partition takes no broker out of its ISR', () => {
    const follows =
      '[Broker id=2] Follower t-0 starts at leader epoch 0 from offset 0 with partition epoch 0 and high watermark 0. Current leader is 1.';
    const story = storyOf(follows, moving, leads(1, 1, 2, '1,2,3'));
    expect(new Set(story.episodes.map(({ kind }) => kind))).toEqual(new Set(['reassignment']));
  });

  test('that replaces a broker which is out of sync says so as the new one joins', () => {
    const lines = [begins('1, 2, 3, 4', '1, 2', '3', '4'), leads(1, 1, 2, '1,2,3')];
    const evidence = readEvidence(textOf(lines));
    const events = evidence.partitions.flatMap((each) => explainEvents(each, evidence));
    expect(events.at(-1)?.details.slice(1)).toEqual([
      'A reassignment moves the partition off broker 4.',
      'The replicas are now 1, 2, 3.',
    ]);
  });

  test('that only removes is offered as a cause, if no outage is logged', () => {
    const lines = [start, leads(1, 1, 1, '1,2')];
    const fencing = '[QuorumController id=9] Fencing broker 4 because its session has timed out.';
    expect(storyOf(...lines).text).toContain('lowers the replication factor');
    expect(storyOf(...lines.toSpliced(1, 0, fencing)).text).not.toContain('replication factor');
  });

  test('does not hide an earlier outage of the broker that it drains', () => {
    const fencing = '[QuorumController id=9] Fencing broker 7 because its session has timed out.';
    const lines = [fencing, leads(1, 1, 1, '1,2'), updated(1, '1,2,7', 2), leads(1, 2, 3, '1,2,3')];
    const { history } = storyIn(
      readEvidence(`${textOf(lines)}2025-03-04 11:00:00\n${described('1,2,3')}`),
    );
    expect(history.episodes.slice(0, 2)).toMatchObject([
      { kind: 'fenced' },
      { kind: 'departure', brokers: [7] },
    ]);
  });

  describe('that only a changed list of replicas shows', () => {
    const output = (hour: string, replicas: string) =>
      `2025-03-04 ${hour}:00:00\n${described(replicas).replace('Replicas: 1,2,3', `Replicas: ${replicas}`)}`;
    const evidenceOf = (old: string | null, isrs: string[], now = '1,2,3') =>
      readEvidence([
        ...(old === null ? [] : [{ name: 'old.txt', text: output('09', old) }]),
        ...(isrs.length === 0
          ? []
          : [
              {
                name: 'server.log',
                text: textOf(isrs.map((isr, n) => updated(1, isr, 2 * n + 2))),
              },
            ]),
        { name: 'new.txt', text: output('11', now) },
      ]);

    test.each([
      ['1,2,4', []],
      ['1,2,4', ['1,2,3']],
      ['1,2,4', ['1,2,3,4', '1,2,3']],
      ['1,2', ['1,2,3']],
      [null, ['1,2,4', '1,2,3']],
      [null, ['1,2,4', '1,2,3,4', '1,2,3']],
    ])('is no outage, from the replicas %s with the logged ISRs %j', (old, isrs) => {
      const story = storyIn(evidenceOf(old, isrs));
      expect(new Set(story.episodes.map(({ kind }) => kind))).toEqual(new Set(['reassignment']));
      expect(peakOf(story)).toBe(0);
    });

    test.each(['1,2,4', null])('keeps the loss of the broker that it replaces, from %s', (old) => {
      const story = storyIn(evidenceOf(old, ['1,2,4', '1,2', '1,2,3']));
      expect(story.history.episodes).toMatchObject([
        { kind: 'departure', brokers: [4] },
        { kind: 'reassignment', brokers: [3] },
      ]);
      expect(peakOf(story)).toBe(1);
    });

    test('is not presumed of a follower that only returns', () => {
      const story = storyIn(evidenceOf(null, ['1,2', '1,2,3']));
      expect(story.episodes.map(({ kind }) => kind)).toEqual(['rejoin']);
    });

    test.each(['asGiven', undefined] as const)(
      'lowers the replication factor with an undated output, ordered %s',
      (order) => {
        const lists = (isr: string, version: number) =>
          begins('1, 2, 3', isr, '', '').replace('partitionEpoch=1', `partitionEpoch=${version}`);
        const log = textOf([lists('1, 2', 1), lists('1, 2, 3', 2), leads(1, 1, 3, '1,2')]);
        const undated = output('11', '1,2').replace(/.*\n/, '');
        const evidence = readEvidence(
          [
            { name: 'state-change.log', text: log },
            { name: 'new.txt', text: undated },
          ],
          order,
        );
        const story = storyIn(evidence);
        expect(evidence.partitions.map(({ replicas }) => replicas)).toEqual([[1, 2]]);
        expect(missingIn(story)).toEqual([[]]);
        expect(story.episodes.map(({ kind }) => kind)).toEqual([
          'departure',
          'rejoin',
          'reassignment',
        ]);
        expect(story.series.map(({ underReplicated }) => underReplicated)).toEqual([1, 0, 0]);
        expect(story.cluster.isInDoubt).toBe(order === undefined);
      },
    );

    test('is not read from outputs in an unknown order', () => {
      const undated = ['1,2,4', '1,2,3'].map((replicas) => ({
        name: `${replicas}.txt`,
        text: output('09', replicas).replace(/.*\n/, ''),
      }));
      expect(storyIn(readEvidence(undated)).episodes).toEqual([]);
    });

    test('has a new replica join the ISR on the partition’s timeline, not rejoin it', () => {
      const evidence = evidenceOf('1,2', ['1,2,3']);
      const [last] = evidence.partitions.map((each) => explainEvents(each, evidence).at(-1));
      expect(last?.headline).toBe('Broker 3 joins the ISR.');
    });
  });

  test.each([
    ['has drained', '1,2,4', false],
    ['has drained before the logs, as an output shows,', '1,2,3', true],
    ['may not have drained', '1,2,3', false],
  ])('lists the stop of a broker that it %s', (_, first, hasOutput) => {
    const controller = (message: string) => `[QuorumController id=9] ${message}`;
    const fencing = (id: number) =>
      controller(`Fencing broker ${id} because its session has timed out.`);
    const lines = [
      at(0, leads(1, 0, 1, first)),
      at(0, leads(1, 1, 2, '1,2,3')),
      at(1, fencing(3)),
      at(2, updated(1, '1,2', 3)),
      at(
        20,
        controller(
          'The request from broker 3 to unfence has been granted because it has caught up with the offset of its register broker record 9.',
        ),
      ),
      at(21, updated(1, '1,2,3', 4)),
      at(1, fencing(4)).replace('10:15', '10:30'),
      hasOutput ? `2025-03-04 11:00:00\n${described('1,2,3')}` : '',
    ];
    const { episodes, present } = storyIn(readEvidence(lines.join('\n')));

    expect(episodes.at(-1)?.title).toMatch(/^The controller fences broker 4/);
    expect(present).toMatch(hasOutput ? /fully replicated/ : /unknown/);
  });

  describe('that only a controller logs', () => {
    const controller = (message: string) => `[QuorumController id=9] ${message}`;
    const created = controller(
      'Replayed PartitionRecord for new partition t-0 with topic ID id and PartitionRegistration(replicas=[7], isr=[7], removingReplicas=[], addingReplicas=[], elr=[], lastKnownElr=[], leader=7, leaderRecoveryState=RECOVERED, leaderEpoch=0, partitionEpoch=0).',
    );
    const changed = controller(
      'Replayed partition assignment change PartitionChangeRecord(partitionId=0, topicId=id, isr=null, leader=-2, replicas=[3, 7], removingReplicas=[7], addingReplicas=[3], leaderRecoveryState=-1) for topic t',
    );
    const fencing = controller('Fencing broker 7 because its session has timed out.');

    test('keeps the stop of the old replicas from counting as an outage', () => {
      expect(storyOf(created, fencing).headline).toContain('offline');
      expect(storyOf(created, changed, fencing).text).not.toContain('offline');
    });

    test('does not begin again if it is replayed after the brokers’ lines', () => {
      const story = storyOf(start, moving, leads(1, 1, 2, '1,2,3'), updated(1, '1,2', 3), changed);
      expect(missingIn(story)).toEqual([[3]]);
    });
  });

  test.each([
    ['a follower', [start, moving, leads(1, 1, 2, '1,2,3')], [1, 2, 3]],
    [
      'the leader',
      [start, begins('3, 2, 4, 1', '1, 2, 4', '3', '1'), leads(3, 1, 2, '2,3,4')],
      [2, 3, 4],
    ],
    [
      'a follower in ZooKeeper mode',
      [zooKeeperLeads(1, '1,2,4', '3', '4'), zooKeeperLeads(2, '1,2,3')],
      null,
    ],
  ])('that removes %s is explained as one on the partition’s timeline', (_, lines, replicas) => {
    const evidence = readEvidence(textOf(lines));
    const [last] = evidence.partitions.map((partition) =>
      explainEvents(partition, evidence).at(-1),
    );
    expect(last?.kind).toBe('reassignment');
    expect(last?.situation.replicas?.toSorted() ?? null).toEqual(replicas);
  });

  test('does not excuse an old replica that falls behind, or blame the new one', () => {
    const story = storyOf(start, moving, updated(1, '1,4', 2));
    expect(missingIn(story)).toEqual([[2]]);
    expect(peakOf(story)).toBe(1);
  });
});
