// A replica's directory comes from kafka-log-dirs, or else from "Created log" and "Completed load of Log" in a file
// that names only one broker. Without a path, the directory id of a dump or a PartitionRegistration is used. Future
// replicas do not count. A broker that is merely absent from the tool's output goes unnoticed.

import { NO_DIRECTORIES, type Brokers, type ReplicaDirectory } from '../evidence';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';

/** The sources, of which the first two give paths and the others ids. The first of a pair is the stronger. */
const LISTED = 0;
const LOGGED = 1;
const DUMPED = 2;
const REGISTERED = 3;

// The columns of a mention, which is what one source says about one replica.
const NEXT = 0;
const BROKER = 1;
const SOURCE = 2;
const ENTRY = 3;
const COLUMNS = 4;
const NONE = -1;

const MENTIONS_PER_PARTITION = 400;
const FAILED_MAX = 1000;
const LONGEST_PATH = 1000;
/** The first 100 ids are reserved, for example for a replica that is unassigned, lost or migrating. */
const DIRECTORY_ID = /^(?!A{20})[\w-]{22}$/;

interface BrokerDirectories {
  /** The index in `entries`, by directory. */
  readonly indexes: Map<string, number>;
  /** The number of mentions, by source. */
  readonly counts: [number, number, number, number];
}

interface LoggedPath {
  readonly path: string | null;
  readonly time: number;
}

/** The log directory of each replica. Each mention has a rank, so that the order of the input does not matter. */
export class Directories {
  private readonly failures: { entry: ReplicaDirectory; isRepaired: () => boolean }[] = [];
  private readonly entries: ReplicaDirectory[] = [];
  private readonly brokers = new Map<number, BrokerDirectories>();
  /** The first mention, by `topic-partition`, or by `topicId-partition` for a dump. */
  private readonly firstMentions = new Map<string, number>();
  private mentions = new Int32Array(0);
  private ranks = new Float64Array(0);
  private count = 0;
  private readonly dumpedReplicas = new Map<string, Brokers>();
  /** The open file's paths, before and after a line has named their broker, and the brokers that were named. */
  private readonly opened = new Map<string, LoggedPath>();
  private readonly loaded = new Map<string, LoggedPath>();
  private writer: number | 'several' | null = null;

  /** Those that `kafka-log-dirs` lists with an error, and that are not repaired since. */
  get failed(): ReplicaDirectory[] {
    const open = this.failures.filter(({ isRepaired }) => !isRepaired());
    return [
      ...new Map(open.map(({ entry }) => [`${entry.broker} ${entry.directory}`, entry])).values(),
    ];
  }

  /** `isRepaired` is asked once all input is read. */
  addFailed(broker: number, path: string, isRepaired: (entry: ReplicaDirectory) => boolean): void {
    const entry = { broker, directory: detach(path.slice(0, LONGEST_PATH)) };
    // A failure past the limit is not kept, so the last one must stay a doubt.
    const isLast = this.failures.length === FAILED_MAX - 1;
    if (this.failures.length < FAILED_MAX)
      this.failures.push({ entry, isRepaired: () => !isLast && isRepaired(entry) });
  }

  /** From `kafka-log-dirs`. Outputs that disagree leave the directory unknown. */
  addListed(partition: string, broker: number, path: string): void {
    this.add(partition, broker, LISTED, path, 0);
  }

  addRegistered(partition: string, replicas: Brokers, ids: readonly string[], epoch: number): void {
    this.addIds(partition, replicas, ids, REGISTERED, epoch);
  }

  /** A change record leaves out the list that stays the same. */
  addDumped(key: string, replicas: Brokers | null, ids: readonly string[] | null, offset: number) {
    const known = this.dumpedReplicas.get(key);
    if (ids === null && known === undefined) return;
    if (replicas !== null && (known !== undefined || this.dumpedReplicas.size < LIMITS.partitions))
      this.dumpedReplicas.set(detach(key), replicas);
    if (ids !== null) this.addIds(key, replicas ?? known ?? [], ids, DUMPED, offset);
  }

  /** A broker created or loaded a log, in a line that does not name the broker. */
  noteOpened(partition: string, path: string, time: number): void {
    if (this.opened.size < LIMITS.partitions)
      this.opened.set(detach(partition), { path: detach(path), time });
  }

  /** The replica is being moved to another directory, which it may or may not have reached. */
  noteMoving(partition: string, time: number): void {
    this.opened.delete(partition);
    if (this.loaded.size < LIMITS.partitions)
      this.loaded.set(detach(partition), { path: null, time });
  }

  /** The broker names itself when it begins to use the log that it has opened. */
  noteLoaded(partition: string, broker: number): void {
    this.writer = (this.writer ?? broker) === broker ? broker : 'several';
    const logged = this.opened.get(partition);
    if (logged === undefined || this.loaded.size >= LIMITS.partitions) return;
    this.opened.delete(partition);
    this.loaded.set(detach(partition), logged);
  }

  /** In a file with the lines of several brokers, any of them may have written a path. */
  endFile(): void {
    const { writer } = this;
    if (typeof writer === 'number') {
      for (const [partition, { path, time }] of this.loaded)
        this.add(partition, writer, LOGGED, path, time);
    }
    this.opened.clear();
    this.loaded.clear();
    this.writer = null;
  }

  /** Leaves out the brokers that are no longer among `replicas`. */
  of(
    topic: string,
    topicId: string | null,
    partition: number,
    replicas: Brokers | null,
  ): readonly ReplicaDirectory[] {
    if (this.count === 0) return NO_DIRECTORIES;
    const strongest = new Map<number, number>();
    for (const name of topicId === null ? [topic] : [topic, topicId]) {
      let mention = this.firstMentions.get(`${name}-${partition}`) ?? NONE;
      for (; mention !== NONE; mention = this.cell(mention, NEXT)) {
        const broker = this.cell(mention, BROKER);
        const source = this.cell(mention, SOURCE);
        if (replicas?.includes(broker) === false || source <= LOGGED !== this.usesPaths(broker))
          continue;
        const rival = strongest.get(broker);
        if (rival === undefined || source < this.cell(rival, SOURCE))
          strongest.set(broker, mention);
      }
    }
    const found = Array.from(
      strongest.values(),
      (mention) => this.entries[this.cell(mention, ENTRY)],
    )
      .filter((entry) => entry !== undefined)
      .sort((a, b) => a.broker - b.broker);
    // The copy has no spare capacity.
    return found.length === 0 ? NO_DIRECTORIES : found.slice();
  }

  /** Nothing says which id a path has, so a broker gets only paths or only ids. */
  private usesPaths(broker: number): boolean {
    const [listed, logged, dumped, registered] = this.brokers.get(broker)?.counts ?? [0, 0, 0, 0];
    return listed > 0 || logged >= Math.max(dumped, registered);
  }

  private addIds(
    key: string,
    replicas: Brokers,
    ids: readonly string[],
    source: typeof DUMPED | typeof REGISTERED,
    rank: number,
  ): void {
    if (ids.length !== replicas.length) return;
    for (const [at, broker] of replicas.entries()) {
      const id = ids[at] ?? '';
      this.add(key, broker, source, DIRECTORY_ID.test(id) ? id : null, rank);
    }
  }

  /** A higher rank replaces the source's earlier mention. At the same rank, another directory makes it unknown. */
  private add(
    key: string,
    broker: number,
    source: 0 | 1 | 2 | 3,
    directory: string | null,
    rank: number,
  ): void {
    const ofBroker = this.directoriesOf(broker);
    if (ofBroker === null) return;
    const entry = directory === null ? NONE : this.entryOf(ofBroker, broker, directory);
    let last = NONE;
    let length = 0;
    for (let mention = this.firstMentions.get(key) ?? NONE; mention !== NONE; length++) {
      if (this.cell(mention, BROKER) === broker && this.cell(mention, SOURCE) === source) {
        const known = this.ranks[mention] ?? 0;
        if (rank < known) return;
        const isDisputed = rank === known && entry !== this.cell(mention, ENTRY);
        this.mentions[mention * COLUMNS + ENTRY] = isDisputed ? NONE : entry;
        this.ranks[mention] = rank;
        return;
      }
      last = mention;
      mention = this.cell(mention, NEXT);
    }
    if (length >= MENTIONS_PER_PARTITION || this.count >= LIMITS.replicaDirectories) return;
    if (last === NONE && this.firstMentions.size >= 2 * LIMITS.partitions) return;
    if (this.count === this.ranks.length) this.grow();
    const mention = this.count++;
    this.mentions.set([NONE, broker, source, entry], mention * COLUMNS);
    this.ranks[mention] = rank;
    ofBroker.counts[source]++;
    if (last === NONE) this.firstMentions.set(detach(key), mention);
    else this.mentions[last * COLUMNS + NEXT] = mention;
  }

  private directoriesOf(broker: number): BrokerDirectories | null {
    let known = this.brokers.get(broker);
    if (known === undefined && broker === (broker | 0) && this.brokers.size < LIMITS.brokers)
      this.brokers.set(broker, (known = { indexes: new Map(), counts: [0, 0, 0, 0] }));
    return known ?? null;
  }

  private entryOf({ indexes }: BrokerDirectories, broker: number, printed: string): number {
    const known = indexes.get(printed);
    if (known !== undefined) return known;
    if (this.entries.length >= LIMITS.directories || printed.length > LONGEST_PATH) return NONE;
    const directory = detach(printed);
    indexes.set(directory, this.entries.length);
    return this.entries.push({ broker, directory }) - 1;
  }

  private grow(): void {
    const { mentions, ranks } = this;
    this.ranks = new Float64Array(Math.max(1024, 2 * ranks.length));
    this.ranks.set(ranks);
    this.mentions = new Int32Array(this.ranks.length * COLUMNS);
    this.mentions.set(mentions);
  }

  private cell(mention: number, column: number): number {
    return this.mentions[mention * COLUMNS + column] ?? NONE;
  }
}
