/** Seeded `kafka-topics --describe` output of a healthy cluster of any size. */

export interface ClusterShape {
  /** How many, with ids from 1, or their ids. */
  readonly brokers: number | readonly number[];
  readonly partitions: number;
  /** 50 if absent. The last topic has what remains. */
  readonly partitionsPerTopic?: number;
  /** 3 if absent. */
  readonly replicationFactor?: number;
  /** 2 if absent. With null, the headers do not give it. */
  readonly minIsr?: number | null;
  /** How many zones of equal size, or the size of each. Brokers are dealt to them at random. None if absent. */
  readonly zones?: number | readonly number[];
  /** StripedReplicaPlacer (if absent), ZooKeeper's AdminUtils, or any brokers whatever their zones. */
  readonly placement?: 'striped' | 'adminUtils' | 'random';
  readonly seed?: number;
}

export interface Row {
  readonly replicas: readonly number[];
  /** All replicas if absent. */
  readonly isr?: readonly number[];
  /** The first of the ISR if absent. */
  readonly leader?: number | null;
  /** Empty if absent. With null, the row has no such column. */
  readonly elr?: readonly number[] | null;
}

type Random = (bound: number) => number;
type Racks = readonly (readonly number[])[];

/** The lines of the output, without line ends. */
function* clusterLines(shape: ClusterShape): Generator<string> {
  let number = 0;
  for (const topic of placedTopics(shape)) {
    const rows = topic.map((replicas) => ({ replicas }));
    yield* topicLines(`topic-${number}`, shape.minIsr === undefined ? 2 : shape.minIsr, rows);
    number += 1;
  }
}

export function clusterText(shape: ClusterShape): string {
  return `${[...clusterLines(shape)].join('\n')}\n`;
}

/** The output for one topic in any state. */
export function topicText(name: string, minIsr: number | null, rows: readonly Row[]): string {
  return `${[...topicLines(name, minIsr, rows)].join('\n')}\n`;
}

/** The zone of each broker, which describe output does not show. */
export function zonesOf(shape: ClusterShape): ReadonlyMap<number, string> {
  if (shape.zones === undefined) return new Map();
  return new Map(racksOf(shape).flatMap((ids, rack) => ids.map((id) => [id, `rack-${rack}`])));
}

/** For each topic, the replicas of its partitions. */
export function* placedTopics(shape: ClusterShape): Generator<readonly (readonly number[])[]> {
  const { partitions, partitionsPerTopic = 50, replicationFactor = 3, seed = 1 } = shape;
  const racks = racksOf(shape);
  if (replicationFactor > racks.flat().length) throw new RangeError('too few brokers');
  const random = seededRandom(seed);
  const placer = { striped, adminUtils, random: anywhere }[shape.placement ?? 'striped'];
  for (let placed = 0; placed < partitions; placed += partitionsPerTopic) {
    const place = placer(racks, replicationFactor, random);
    const length = Math.min(partitionsPerTopic, partitions - placed);
    yield Array.from({ length }, (_, partition) => place(partition));
  }
}

/** Whole numbers from 0 to `bound` (exclusive), by Mulberry32. */
export function seededRandom(seed: number): Random {
  let state = seed;
  return (bound) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * bound);
  };
}

function* topicLines(name: string, minIsr: number | null, rows: readonly Row[]): Generator<string> {
  const configs = minIsr === null ? '' : `min.insync.replicas=${minIsr}`;
  yield `Topic: ${name}\tPartitionCount: ${rows.length}\tReplicationFactor: ${rows[0]?.replicas.length ?? 0}\tConfigs: ${configs}`;
  for (const [partition, row] of rows.entries()) {
    const { replicas, isr = replicas, leader = isr[0], elr = [] } = row;
    const ending = elr === null ? '' : `\tElr: ${elr.join()}\tLastKnownElr: `;
    yield `\tTopic: ${name}\tPartition: ${partition}\tLeader: ${leader ?? 'none'}\tReplicas: ${replicas.join()}\tIsr: ${isr.join()}${ending}`;
  }
}

/** Without zones, all brokers are in one rack. */
function racksOf({ brokers, zones = 1, seed = 1 }: ClusterShape): Racks {
  const ids =
    typeof brokers === 'number' ? Array.from({ length: brokers }, (_, at) => at + 1) : brokers;
  const sizes =
    typeof zones === 'number'
      ? Array.from({ length: zones }, (_, zone) => Math.ceil((ids.length - zone) / zones))
      : zones;
  if (sizes.includes(0) || sizes.reduce((sum, size) => sum + size, 0) !== ids.length)
    throw new RangeError('the zones do not fit the brokers');
  const left = shuffled(ids, seededRandom(~seed));
  return sizes.map((size) => left.splice(0, size).sort((one, other) => one - other));
}

/** MP-1 and MP-2, as the model places replicas, but at a cost that does not grow with the number of brokers. */
function striped(racks: Racks, replicationFactor: number, random: Random) {
  const brokers = racks.flat().length;
  let rings = racks.map((ids) => ({ ids, offset: random(ids.length) }));
  let first = random(rings.length);
  return (partition: number): number[] => {
    if (partition > 0 && partition % brokers === 0)
      rings = shuffled(rings, random).map(({ ids }) => ({ ids: shuffled(ids, random), offset: 0 }));
    const replicas: number[] = [];
    for (let turn = 0; replicas.length < replicationFactor; turn += 1) {
      const { ids, offset } = around(rings, first + turn);
      const round = Math.floor(turn / rings.length);
      if (round < ids.length) replicas.push(around(ids, offset + round));
    }
    for (let turn = 0; turn < Math.min(replicationFactor, rings.length); turn += 1)
      around(rings, first + turn).offset += 1;
    first += 1;
    return replicas;
  };
}

/** AdminUtils.assignReplicasToBrokersRackAware: followers are at a distance from the leader that grows with each round. */
function adminUtils(racks: Racks, replicationFactor: number, random: Random) {
  const rounds = Math.max(...racks.map(({ length }) => length));
  const alternated = Array.from({ length: rounds }, (_, round) =>
    racks.flatMap((ids, rack) => ids.slice(round, round + 1).map((id) => ({ id, rack }))),
  ).flat();
  const { length } = alternated;
  const start = random(length);
  const firstShift = random(length);
  return (partition: number): number[] => {
    const shift = (firstShift + Math.floor(partition / length)) * racks.length;
    const replicas = [around(alternated, start + partition)];
    for (let tried = 0; replicas.length < replicationFactor; tried += 1) {
      const next = around(alternated, start + partition + 1 + ((shift + tried) % (length - 1)));
      const used = new Set(replicas.map(({ rack }) => rack));
      if (!replicas.includes(next) && (!used.has(next.rack) || used.size === racks.length))
        replicas.push(next);
    }
    return replicas.map(({ id }) => id);
  };
}

function anywhere(racks: Racks, replicationFactor: number, random: Random) {
  const ids = racks.flat();
  return (): number[] => {
    const replicas = new Set<number>();
    while (replicas.size < replicationFactor) replicas.add(around(ids, random(ids.length)));
    return [...replicas];
  };
}

function around<Item>(ring: readonly Item[], position: number): Item {
  const item = ring[position % ring.length];
  if (item === undefined) throw new RangeError('the ring is empty');
  return item;
}

function shuffled<Item>(items: readonly Item[], random: Random): Item[] {
  const left = [...items];
  return items.flatMap(() => left.splice(random(left.length), 1));
}
