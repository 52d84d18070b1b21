import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lacksQuorum } from '#sim/core/zone-view';
import { caseCount } from '#testing/random-cases';
import { COMMAND_GROUPS } from './commands/index';
import { kafka } from './model';
import { replicasOn, type Fetcher, type KafkaState } from './state';
import { anyLossyWalk, scoreAfter } from './testing/lost-responses';
import { configOf } from './testing/options';
import { Player } from './testing/player';
import {
  anyOutageWalk,
  anyTopicsWalk,
  anyWalk,
  anyZoneWalk,
  MOVES,
  walk,
  WALK_STEPS,
  type Walk,
} from './testing/walk';
import { roundRobinPlacement } from './zones/placement';

/** Which of `wanted` the walks of a fixed seed never reach. It stops as soon as they have reached all. */
async function unreached<Mark>(
  walks: fc.Arbitrary<Walk>,
  wanted: readonly Mark[],
  marksOf: (drawn: Walk) => readonly Mark[],
): Promise<readonly Mark[]> {
  let left = wanted;
  for (const drawn of await fc.sample(walks, { seed: 1, numRuns: 30 })) {
    const marks = marksOf(drawn);
    left = left.filter((mark) => !marks.includes(mark));
    if (left.length === 0) break;
  }
  return left;
}

describe('any run of Kafka', () => {
  it('breaks no invariant that must hold', async () => {
    await fc.assert(
      fc.property(anyWalk(WALK_STEPS), ({ config, wishes }) => {
        const { unexcused, commands } = walk(config, wishes);
        if (unexcused.length > 0) {
          throw new Error(`${JSON.stringify(unexcused)} after ${JSON.stringify(commands)}`);
        }
      }),
      { numRuns: caseCount(40) },
    );
  });

  it('is the same for the same configuration and commands', async () => {
    await fc.assert(
      fc.property(anyWalk(WALK_STEPS), ({ config, wishes }) => {
        const [one, other] = [walk(config, wishes), walk(config, wishes)];
        expect(JSON.stringify(other.events)).toBe(JSON.stringify(one.events));
        expect(JSON.stringify(other.state)).toBe(JSON.stringify(one.state));
      }),
      { numRuns: caseCount(3) },
    );
  });
});

describe('any run of an idempotent producer that only loses responses', () => {
  const check = async (
    orderedConnections: boolean,
    parameters: { numRuns: number; seed?: number; endOnFailure?: boolean },
  ) => {
    await fc.assert(
      fc.property(anyLossyWalk, (lossy) => {
        const { duplicated, acknowledged } = scoreAfter(lossy, orderedConnections);
        expect(duplicated, 'duplicates').toBe(0);
        expect(acknowledged).toBeGreaterThan(0);
      }),
      {
        ...parameters,
        noDefaultPlugins: true,
        plugins: [fc.defaultReporter({ includeErrorInReport: true })],
      },
    );
  };

  it('writes no duplicate', async () => {
    await check(true, { numRuns: caseCount(15) });
  });

  it('can write one without orderedConnections', async () => {
    await expect(check(false, { numRuns: 20, seed: 1, endOnFailure: true })).rejects.toThrow(
      'duplicates',
    );
  });
});

describe('any run of Kafka with zones and voters', () => {
  it('keeps the invariants, and the controller writes nothing without a majority', async () => {
    await fc.assert(
      fc.property(anyZoneWalk(WALK_STEPS), ({ config, wishes }) => {
        const { unexcused, commands, events, state } = walk(config, wishes);
        expect(unexcused, JSON.stringify(commands)).toEqual([]);
        let hasMajority = true;
        for (const event of events) {
          if (event.type === 'QuorumChanged') hasMajority = event.connected >= event.majority;
          if (!hasMajority)
            expect(event.type).not.toMatch(/^(Partition|BrokerRegistration)Changed/);
        }
        expect(lacksQuorum(kafka.view(state))).toBe(!hasMajority);
      }),
      { numRuns: caseCount(20) },
    );
  });

  it('can fail and partition a zone, and lose and regain the quorum', async () => {
    const changesOf = ({ config, wishes }: Walk) =>
      walk(config, wishes).events.flatMap((event): string[] =>
        /^(Zone|Voter|Quorum)Changed/.test(event.type) && 'change' in event ? [event.change] : [],
      );
    const changes = ['failed', 'partitioned', 'lost', 'regained'];
    expect(await unreached(anyZoneWalk(WALK_STEPS), changes, changesOf)).toEqual([]);
  });
});

/** MP-4: a fetcher that nothing will wake, or one whose broker has a second request outstanding to the same leader. */
function fetcherFaults(state: KafkaState): readonly Fetcher[] {
  return state.brokers.flatMap(({ brokerId }) => {
    const fetchers = replicasOn(state, brokerId).flatMap(({ fetcher }) => fetcher ?? []);
    return fetchers.filter(({ inFlight, dueMs, failed }) =>
      inFlight === null
        ? dueMs === null && !failed
        : fetchers.some(
            (other) => other.inFlight?.to === inFlight.to && other.inFlight.id !== inFlight.id,
          ),
    );
  });
}

describe('any run of Kafka with several partitions', () => {
  it('keeps the invariants of each, and loses no acknowledged record without an excuse', async () => {
    await fc.assert(
      fc.property(anyTopicsWalk(WALK_STEPS), ({ config, wishes }) => {
        const { unexcused, commands, events, watches } = walk(config, wishes, (player) => {
          expect(fetcherFaults(player.state)).toEqual([]);
          return player.unexcused.length > 0;
        });
        expect(unexcused, JSON.stringify(commands)).toEqual([]);
        for (const { type, partition } of events) {
          if (type === 'RecordsLost') expect(watches[partition ?? -1]?.excuse).toBeTruthy();
        }
      }),
      { numRuns: caseCount(8) },
    );
  });

  it('can change the leader of each', async () => {
    const ledOf = ({ config, wishes }: Walk) =>
      walk(config, wishes).events.flatMap(({ type, partition }) =>
        type === 'BecameLeader' ? (partition ?? []) : [],
      );
    expect(await unreached(anyTopicsWalk(WALK_STEPS), [0, 1, 2], ledOf)).toEqual([]);
  });
});

it('any run of Kafka with outages keeps the invariants, and leaves no fetcher stuck', async () => {
  await fc.assert(
    fc.property(anyOutageWalk(WALK_STEPS), ({ config, wishes }) => {
      const { unexcused, commands } = walk(config, wishes, (player) => {
        expect(fetcherFaults(player.state)).toEqual([]);
        return player.unexcused.length > 0;
      });
      expect(unexcused, JSON.stringify(commands)).toEqual([]);
    }),
    { numRuns: caseCount(4) },
  );
});

it('a run of Kafka with outages can have a link that holds its messages', async () => {
  const hasOutage = ({ state }: Player) => state.links.some(({ holds }) => holds === true);
  const outagesOf = ({ config, wishes }: Walk) => [hasOutage(walk(config, wishes, hasOutage))];
  expect(await unreached(anyOutageWalk(WALK_STEPS), [true], outagesOf)).toEqual([]);
});

it('the moves of the walks give every command', () => {
  const brokers = [1, 2, 3, 4];
  const settings = { ...roundRobinPlacement(brokers, 3, 'dedicated'), replicas: [1, 2] };
  const player = new Player(configOf({ brokers, kafka: settings }));
  const states = [player.state];
  for (const command of [
    { type: 'reassign', replicas: [1, 3] },
    { type: 'failZone', zone: 'c' },
    { type: 'advanceClock', ms: 100 },
    { type: 'partitionZone', zone: 'b' },
    { type: 'pause', node: 4 },
    { type: 'slowLogDir', broker: 1, delayMs: 1 },
    { type: 'produce', acks: '1', values: ['a'] },
  ] as const) {
    player.take(command);
    states.push(player.state);
  }
  const dice = [0, 1, 2].map((die) => ({ whom: die, a: die, b: die }));
  const given = Object.values(MOVES).flatMap(({ command }) =>
    states.flatMap((state) => dice.flatMap((each) => command(state, each) ?? [])),
  );
  const types = COMMAND_GROUPS.flatMap(({ commands }) =>
    commands.map(({ schema }): string => schema.entries.type.literal),
  );
  expect(new Set(given.map(({ type }) => type))).toEqual(new Set(types));
});
