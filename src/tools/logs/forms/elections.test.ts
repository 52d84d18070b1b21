import { expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { factsIn, leads } from '../testing/short-states';

const change = (fields: string) =>
  `UNCLEAN partition change for t-0: isr: [1] -> [4], addingReplicas: [4] -> [], ${fields}, partitionEpoch: 7 -> 8`;

test.each([
  [false, change('leader: 1 -> 4')],
  [true, change('leader: -1 -> 4')],
  [true, change('leader: 1 -> 4, leaderRecoveryState: RECOVERED -> RECOVERING')],
  [true, 'No broker in ISR is alive for [t,0]. Elect leader 4 from live brokers 4,5.'],
])('unclean is %s for %s', (unclean, line) => {
  expect(readEvidence(line).partitions[0]?.states.at(-1)).toMatchObject({ leader: 4, unclean });
});

test.each([
  [4, 't-0', true],
  [4, 't-1', null],
  [5, 't-0', null],
])(
  'after broker %i marks %s as recovering, broker 4’s first start is unclean: %s',
  (broker, name, unclean) => {
    const mark = `[Broker id=${broker}] The topic partition ${name} was marked as RECOVERING. Marking the topic partition as RECOVERED.`;
    const { partitions } = readEvidence(
      [mark, leads(4, 7, 11, '4'), leads(4, 8, 12, '4')].join('\n'),
    );
    expect(partitions[0]?.states.map((state) => state.unclean)).toEqual([unclean, null]);
  },
);

test('an old controller’s failed election is read', () => {
  const line =
    'Controller 0 epoch 3 encountered error while electing leader for partition [t,0] due to: x';
  expect(factsIn(line)).toMatchObject([{ kind: 'failedElection' }]);
});
