import type { Chain, Findings } from '../store/findings';
import type { Rows } from '../store/rows';
import { sortRows } from './step';

/** Where the rows of one partition are. */
export interface PartitionRows {
  readonly topic: string;
  readonly partition: number;
  /** Set if a dump has the partition. */
  topicId: string | null;
  observed: Chain | null;
  /** More than one if the topic was deleted and created again. */
  dumped: readonly Chain[];
}

const NO_CHAINS: readonly Chain[] = [];

/** Sorted by topic and number. A dump's topic ids are replaced by names where the input has them. */
export function partitionsOf({ observed, dumped, topicNames }: Findings): PartitionRows[] {
  const all: PartitionRows[] = [];
  // The partitions of a topic share one string, which also makes them quick to compare.
  const topics = new Map<string, string>();
  for (const [key, chain] of observed) {
    const [name, partition] = split(key);
    const topic = topics.get(name) ?? name;
    topics.set(topic, topic);
    all.push({ topic, partition, topicId: null, observed: chain, dumped: NO_CHAINS });
  }
  for (const [key, chain] of dumped) {
    const [topicId, partition] = split(key);
    const topic = topicNames.get(topicId) ?? topicId;
    all.push({ topic, partition, topicId, observed: null, dumped: [chain] });
  }
  all.sort((a, b) =>
    a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1,
  );
  let kept: PartitionRows | undefined;
  return all.filter((entry) => {
    if (kept?.topic !== entry.topic || kept.partition !== entry.partition) {
      kept = entry;
      return true;
    }
    kept.topicId = entry.topicId;
    kept.dumped = [...kept.dumped, ...entry.dumped];
    return false;
  });
}

/** The rows of the chains, in the order of the input. */
export function rowsOf(store: Rows, chains: readonly Chain[]): Int32Array {
  const [first] = chains;
  const rows =
    first !== undefined && chains.length === 1
      ? store.chain(first.last, first.count)
      : Int32Array.from(chains.flatMap(({ last, count }) => [...store.chain(last, count)])).sort();
  return store.hasMovedFiles ? sortRows(rows, (row) => store.place(row)) : rows;
}

function split(key: string): [string, number] {
  const at = key.lastIndexOf('-');
  return [key.slice(0, at), Number(key.slice(at + 1))];
}
