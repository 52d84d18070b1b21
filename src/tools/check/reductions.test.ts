import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { GENERATIONS } from '#sim/models/kafka/versions';
import { caseCount } from '#testing/random-cases';
import { brokersOf, Cluster, configOf, openedState } from './cluster';
import type { Options } from './explore';
import { hasFaultsLeft, ROWS, write } from './failures';
import { cannotLose, cannotPause, onlyFinalLeaderAcknowledges } from './outlook';
import { acknowledgedValues, lostValues, recordsOf, waitingSinceMs } from './records';
import { CONTINUE_LIMIT_MS, ROW_IDS, type RowId } from './result';
import { resultOf, searchRow } from './search-row';
import { CONTROLLER_PLACEMENTS, MODES, type CheckSettings } from './settings';
import { runToNextStop } from './timeline';
import { Visited } from './visited';
import { stepsToSettle } from './witness';

/** Leans towards the settings in which a loss is hard to find. */
function anySettings(replicas: number): fc.Arbitrary<CheckSettings> {
  return fc.record({
    kafka: fc.constantFrom(...GENERATIONS, '4.4', '4.4'),
    replicas: fc.constant(replicas),
    zones: fc.integer({ min: 1, max: 3 }),
    controllers: fc.constantFrom(...CONTROLLER_PLACEMENTS),
    mode: fc.constantFrom(...MODES),
    voters: fc.constantFrom(1, 2, 3, 3),
    minIsr: fc.constantFrom(1, 2, 2, 3),
    acks: fc.constantFrom('0', '1', '1', 'all', 'all', 'all', 'all'),
    idempotence: fc.boolean(),
    unclean: fc.constantFrom(false, false, true),
    elr: fc.constantFrom(false, true, true),
  });
}

function verdictsOf(settings: CheckSettings, id: RowId, options: Partial<Options>) {
  const row = resultOf(searchRow(settings, id, options));
  if (row.verdict === 'not-applicable') return row;
  const { verdict, writes, bounds, witness } = row;
  const showsLoss = witness.moments.some((one) => one.kind === 'settled' && one.lost.length > 0);
  return { verdict, writes, bounds, showsLoss };
}

// The plain search of a larger cluster can take minutes.
test.each([
  { replicas: 1, records: 2, usual: 5 },
  { replicas: 2, records: 1, usual: 4 },
  { replicas: 2, records: 2, usual: 1 },
  { replicas: 3, records: 1, usual: 1 },
])(
  'with $replicas replicas and $records records, a row has the verdicts of the plain search',
  async ({ replicas, records, usual }) => {
    await fc.assert(
      fc.property(anySettings(replicas), fc.constantFrom(...ROW_IDS), (settings, id) => {
        const plain = verdictsOf(settings, id, { records, isPlain: true });
        expect(verdictsOf(settings, id, { records })).toEqual(plain);
      }),
      { numRuns: caseCount(usual), plugins: [fc.unbiased()], endOnFailure: true },
    );
  },
);

interface Move {
  /** How many points pass before the action. */
  readonly points: number;
  readonly writes: boolean;
  readonly choice: number;
}

/** Makes the moves and completes the run. Returns the strictest predictions on the way, and what really happened. */
function walk(settings: CheckSettings, id: RowId, moves: readonly Move[]) {
  const cluster = new Cluster(openedState(configOf(settings)));
  const failure = ROWS[id].failure(brokersOf(settings), cluster.state);
  const predicted = { mayBeLost: null as readonly string[] | null, isPrompt: false };
  let waitMs = 0;
  let done = 0;

  function observe<Result>(change: () => Result): Result {
    const sinceMs = waitingSinceMs(cluster.state);
    const result = change();
    const { state } = cluster;
    if (predicted.isPrompt && sinceMs !== null) waitMs = Math.max(waitMs, state.nowMs - sinceMs);
    predict();
    return result;
  }

  function predict(): void {
    const { state } = cluster;
    if (hasFaultsLeft(failure, done) || !onlyFinalLeaderAcknowledges(state)) return;
    predicted.mayBeLost ??= acknowledgedValues(state);
    if (!cannotLose(state)) return;
    predicted.mayBeLost = [];
    predicted.isPrompt ||= cannotPause(state);
  }

  function act(writes: boolean, choice: number): boolean {
    const { state } = cluster;
    const actions = writes ? [write(recordsOf(state).length)] : failure.next(done, state);
    const action = actions[choice % actions.length];
    if (action === undefined) return false;
    done |= action.bit;
    observe(() => {
      cluster.apply(action.commands);
    });
    return true;
  }

  for (const { points, writes, choice } of moves) {
    for (let left = points; left > 0; left -= 1) {
      if (observe(() => runToNextStop(cluster, cluster.state.nowMs)) === 'settled') break;
    }
    act(writes, choice);
  }
  do {
    for (let left = stepsToSettle(cluster.state); left > 0; left -= 1)
      observe(() => cluster.step(Infinity));
  } while (act(false, 0));
  if (predicted.isPrompt && waitingSinceMs(cluster.state) !== null) waitMs = Infinity;
  return { mayBeLost: predicted.mayBeLost, lost: lostValues(cluster.state), waitMs };
}

// A verdict can be right although a prediction is wrong, because many runs lead to a loss.
test('no random run contradicts what was predicted after its last fault', async () => {
  const anyMove = fc.record({
    points: fc.oneof(fc.nat(3), fc.nat(10), fc.nat(30)),
    writes: fc.boolean(),
    choice: fc.nat(11),
  });
  const property = fc.property(
    fc.constantFrom(2, 3, 3, 4, 5).chain(anySettings),
    fc.constantFrom(...ROW_IDS),
    fc.array(anyMove, { minLength: 4, maxLength: 14 }),
    (settings, id, moves) => {
      const { mayBeLost, lost, waitMs } = walk(settings, id, moves);
      expect(lost.filter((value) => mayBeLost?.includes(value) === false)).toEqual([]);
      expect(waitMs).toBeLessThanOrEqual(CONTINUE_LIMIT_MS);
    },
  );
  await fc.assert(property, { plugins: [fc.unbiased()], numRuns: caseCount(25) });
});

test('a visit covers only those that have spent at least the same actions', () => {
  const visited = new Visited();
  visited.add(42, 0b01, 7);
  expect([0b00, 0b01, 0b10, 0b11].filter((spent) => visited.ownerOf(42, spent) === 7)).toEqual([
    0b01, 0b11,
  ]);
  expect(visited.ownerOf(43, 0b01)).toBeUndefined();
});
