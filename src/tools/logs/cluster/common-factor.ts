/**
 * Finds what the followers that are missing from ISRs have in common.
 *
 * Each factor picks out some of the cluster's followers: those on one broker, those of one leader, and so on. The best
 * factor picks out most of the missing followers and few others. So "broker 3" wins if all of its replicas are missing,
 * and "brokers 3 and 5" wins if only those that broker 5 leads are.
 */
import { groupBy } from '../../../core/group-by';
import { NO_LEADER } from '../evidence';
import { isEveryPartitionListed } from './brokers';
import type { Cluster, Zones } from './cluster';
import { holdersOf, type LayoutPartition } from './layout';

export interface Follower {
  readonly partition: LayoutPartition;
  readonly leader: number;
  readonly broker: number;
}

/** From the simplest to the most specific. Of two that fit equally well, the simpler wins. */
const KINDS = ['follower', 'leader', 'zone', 'topic', 'link', 'directory', 'pair'] as const;
type FactorKind = (typeof KINDS)[number];
/** These blame the follower's side. */
const OF_FOLLOWER: readonly FactorKind[] = ['follower', 'zone', 'directory'];

export interface Group {
  /** The rest is `unrelated` if it has nothing in common, and `unsearched` if there were too many groups. */
  readonly kind: FactorKind | 'unrelated' | 'unsearched';
  readonly followers: readonly [Follower, ...Follower[]];
}

const GROUPS_MAX = 3;
/** A factor must pick out this share of the missing followers, or else this share of those that it picks out must be missing. */
const ENOUGH = { ofMissing: 0.8, ofPicked: 0.5 };
/** A topic stands out only if it misses this many times the share of followers that the other topics miss. */
const TOPIC_CONTRAST = 2;

/** The groups with a common factor, the best first, and then the rest. */
export function groupsOf(missing: readonly Follower[], cluster: Cluster, zones: Zones): Group[] {
  const groups: Group[] = [];
  const whole = { count: missing.length, failing: failingFollowers(missing, cluster) };
  let rest = missing;
  while (groups.length < GROUPS_MAX) {
    const group = bestGroup(rest, whole, cluster, zones);
    if (group === null) break;
    groups.push(group);
    const explained = new Set(group.followers);
    rest = rest.filter((follower) => !explained.has(follower));
  }
  const [first, ...others] = rest;
  const kind = groups.length < GROUPS_MAX ? 'unrelated' : 'unsearched';
  return first === undefined ? groups : [...groups, { kind, followers: [first, ...others] }];
}

export function directoryOf({ partition, broker }: Follower): string | undefined {
  return partition.directories.find((each) => each.broker === broker)?.directory;
}

/** The brokers that are missing wherever they follow, under several leaders. No leader, link or topic explains that. */
function failingFollowers(missing: readonly Follower[], cluster: Cluster): Set<number> {
  const failing = new Set<number>();
  // Otherwise the input may list only the partitions in trouble.
  if (!isEveryPartitionListed(cluster) && cluster.layout.oldestOutput !== null) return failing;
  for (const [broker, some] of groupBy(missing, (each) => each.broker)) {
    const followed = cluster
      .partitionsOn(broker)
      .filter(({ leader }) => leader !== broker && leader !== NO_LEADER);
    const hasSeveralLeaders = some.some(({ leader }) => leader !== some[0].leader);
    if (hasSeveralLeaders && some.length >= followed.length) failing.add(broker);
  }
  return failing;
}

/** `whole` is about all missing followers, including those of earlier groups. */
function bestGroup(
  missing: readonly Follower[],
  whole: { readonly count: number; readonly failing: ReadonlySet<number> },
  cluster: Cluster,
  zones: Zones,
): Group | null {
  let best: Group | null = null;
  let bestScore = 0;
  const unexplained = missing.filter(({ broker }) => !whole.failing.has(broker));
  for (const kind of KINDS) {
    const keyOf = keyFor(kind, zones);
    const [first, ...others] = mostCommon(
      OF_FOLLOWER.includes(kind) ? missing : unexplained,
      keyOf,
    );
    if (first === undefined) continue;
    const followers: Group['followers'] = [first, ...others];
    if (!isEvidenceFor(kind, followers)) continue;
    const key = keyOf(first);
    let [picked, passed] = [0, 0];
    for (const follower of candidates(kind, first, cluster)) {
      if (keyOf(follower) === key) picked += 1;
      else passed += 1;
    }
    // The only topic, or the only zone, is common to everything.
    if (passed === 0 && (kind === 'topic' || kind === 'zone')) continue;
    const ofMissing = followers.length / missing.length;
    const ofPicked = followers.length / Math.max(picked, followers.length);
    if (kind === 'topic' && ofPicked < TOPIC_CONTRAST * ((whole.count - followers.length) / passed))
      continue;
    const isEnough =
      ofMissing >= ENOUGH.ofMissing || (ofPicked >= ENOUGH.ofPicked && others.length > 0);
    const score = (ofMissing * ofPicked) / (ofMissing + ofPicked);
    if (isEnough && score > bestScore) [best, bestScore] = [{ kind, followers }, score];
  }
  return best;
}

/** One partition points to no pair, topic or directory, and one follower to no leader or zone. */
function isEvidenceFor(kind: FactorKind, followers: Group['followers']): boolean {
  const [first] = followers;
  if (kind === 'follower') return true;
  if (kind === 'leader' || kind === 'zone')
    return followers.some(({ broker }) => broker !== first.broker);
  return followers.some(({ partition }) => partition !== first.partition);
}

type KeyOf = (follower: Follower) => string | number | undefined;

function keyFor(kind: FactorKind, zones: Zones): KeyOf {
  switch (kind) {
    case 'follower':
      return ({ broker }) => broker;
    case 'leader':
      return ({ leader }) => (leader === NO_LEADER ? undefined : leader);
    case 'zone':
      return ({ broker }) => zones.get(broker);
    case 'topic':
      return ({ partition }) => partition.topic;
    case 'directory':
      return (follower) => {
        const directory = directoryOf(follower);
        return directory === undefined ? undefined : `${follower.broker} ${directory}`;
      };
    case 'link':
      return ({ leader, broker }) => (leader === NO_LEADER ? undefined : `${leader} ${broker}`);
    case 'pair':
      return ({ leader, broker }) =>
        leader === NO_LEADER
          ? undefined
          : `${Math.min(leader, broker)} ${Math.max(leader, broker)}`;
  }
}

function mostCommon(followers: readonly Follower[], keyOf: KeyOf): Follower[] {
  const counts = new Map<ReturnType<KeyOf>, number>();
  let best: ReturnType<KeyOf>;
  for (const follower of followers) {
    const key = keyOf(follower);
    if (key === undefined) continue;
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    if (count > (counts.get(best) ?? 0)) best = key;
  }
  return best === undefined ? [] : followers.filter((follower) => keyOf(follower) === best);
}

/** The followers among which are all that share the factor with `example`. */
function* candidates(kind: FactorKind, example: Follower, cluster: Cluster): Generator<Follower> {
  const partitions =
    kind === 'zone' || kind === 'topic'
      ? cluster.layout.partitions
      : cluster.partitionsOn(kind === 'leader' ? example.leader : example.broker);
  for (const partition of partitions) {
    const leader = partition.leader ?? NO_LEADER;
    for (const broker of holdersOf(partition)) {
      if (broker !== leader) yield { partition, leader, broker };
    }
  }
}
