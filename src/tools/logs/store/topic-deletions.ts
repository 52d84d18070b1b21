import type { SourceLine } from '../evidence';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';

/** How long a broker can still log about a topic that has been deleted. */
const DELAY_MS = 1_000;

/** One of the topics that had a name. */
interface Topic {
  /** A ZooKeeper controller logs none. */
  readonly id: string | null;
  /** When brokers first and last logged the id. A controller's times prove less, because it replays old records as it starts. */
  first: number;
  last: number;
  deletedAt: number;
  line: SourceLine | null;
}

export interface Deletion {
  readonly id: string | null;
  readonly time: number;
  /** Later lines are not about this topic. */
  readonly until: number;
  /** Null if only a new id shows the deletion. */
  readonly line: SourceLine | null;
}

/** Finds when topics were deleted, from the controllers' lines and from the topic ids that brokers log and outputs show. */
export class TopicDeletions {
  private readonly byName = new Map<string, Topic[]>();
  /** By name, the id in the earliest dated output. */
  private readonly described = new Map<string, { readonly id: string; readonly time: number }>();
  private count = 0;
  private lines = 0;

  addId(name: string, id: string, time: number): void {
    const topic = this.find(name, id);
    if (topic === null) return;
    topic.first = Math.min(topic.first, time);
    topic.last = Math.max(topic.last, time);
  }

  addDescribedId(name: string, id: string, time: number): void {
    const known = this.described.get(name);
    if (known === undefined ? this.described.size < LIMITS.partitions : time < known.time)
      this.described.set(detach(name), { id: detach(id), time });
  }

  addDeletion(name: string, id: string | null, line: SourceLine): void {
    if (line.time === null || this.lines++ >= LIMITS.brokerEvents) return;
    const topic = this.find(name, id);
    if (topic === null || line.time >= topic.deletedAt) return;
    topic.deletedAt = line.time;
    topic.line = line;
  }

  /** In their order. */
  of(name: string): Deletion[] {
    const topics = this.byName.get(name) ?? [];
    return topics
      .flatMap((topic) => deletionOf(topic, topics) ?? [])
      .concat(this.deletionOfDescribed(name, topics) ?? [])
      .sort((one, other) => one.until - other.until || 0);
  }

  /** A topic that only an output names is gone once brokers log another id. */
  private deletionOfDescribed(name: string, topics: readonly Topic[]): Deletion | null {
    const described = this.described.get(name);
    if (described === undefined || topics.some(({ id }) => id === null || id === described.id))
      return null;
    const time = Math.min(...topics.map(({ first }) => first));
    // A follower's line has no id, and can come a moment before the leader's.
    const until = time - DELAY_MS;
    return until >= described.time && time < Infinity
      ? { id: described.id, time, until, line: null }
      : null;
  }

  private find(name: string, id: string | null): Topic | null {
    const topics = this.byName.get(name) ?? [];
    const known = id === null ? undefined : topics.find((topic) => topic.id === id);
    if (known !== undefined) return known;
    if (topics.length >= LIMITS.topicsPerName || this.count++ >= LIMITS.partitions) return null;
    const topic = {
      id: id && detach(id),
      first: Infinity,
      last: -Infinity,
      deletedAt: Infinity,
      line: null,
    };
    this.byName.set(topics.length === 0 ? detach(name) : name, [...topics, topic]);
    return topic;
  }
}

function deletionOf(topic: Topic, all: readonly Topic[]): Deletion | null {
  const { id, first, last, deletedAt, line } = topic;
  const others = all.filter((other) => other !== topic);
  const isSeen = first < Infinity;
  // A later topic of that name was in use already, so the controller's line is only a replay.
  const isReplayed =
    !isSeen &&
    id !== null &&
    others.some((other) => other.first < deletedAt - DELAY_MS && other.deletedAt > deletedAt);
  if (isReplayed) return { id, time: deletedAt, until: -Infinity, line };
  // Two ids that are in use at the same time are those of two clusters.
  const successors = others.filter(
    (other) => other.first > (isSeen ? Math.max(first, last - DELAY_MS) : deletedAt),
  );
  const replacedAt = Math.min(...successors.map((other) => other.first));
  const time = Math.min(deletedAt, replacedAt);
  if (time === Infinity) return null;
  return {
    id,
    time,
    until: Math.min(deletedAt + DELAY_MS, replacedAt - 1),
    line: time === deletedAt ? line : null,
  };
}
