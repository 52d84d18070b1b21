/** What a preview adds in a run with several partitions: which others are affected, and which suffer. */
import { healthOf, type PartitionHealth } from '#core/partition-health';
import { OUTAGE_AFTER_MS } from '#core/scoreboard';
import type { ClusterView } from '#core/view';
import type { PreviewedEvent } from '#engine/preview';
import { namedPartitions } from '#i18n/words';
import t from '#messages/preview';
import { losesRecords, timeOf, type Consequence, type HandMade } from './consequences';

/** The sentences that follow the one about `main`. `caused` are all major consequences of the command. */
export function partitionEffects(
  main: Consequence,
  caused: readonly Consequence[],
  events: readonly PreviewedEvent[],
  handMade: HandMade,
): readonly string[] {
  // One batch changes many partitions, some of them before the one of `main`.
  const since = events.filter(({ after }) => after.nowMs >= timeOf(main));
  const losing = since.filter((one) => losesRecords(one, handMade));
  const offline = turning('offline', since);
  const rejecting = turning('belowMinIsr', since);
  const harmed = [...losing, ...offline, ...rejecting].map((one) => one.partitionName);
  const stalling = stallingIn(events).filter((one) => !harmed.includes(one.partitionName));
  const named = [main.cause.partitionName, ...harmed];
  const others = caused.flatMap(({ cause }) => (named.includes(cause.partitionName) ? [] : cause));
  const isSaid = main.cause.after.partition.leader === null && offline.length === 1;
  return [
    ...sentence(t().lostIn, losing),
    ...sentence(t().offlineIn, isSaid ? [] : offline),
    ...sentence(t().rejectedIn, rejecting),
    ...sentence(t().alsoIn, others),
    ...sentence(t().stalledIn, stalling),
  ];
}

/** Where writes stall in one future and not in the other; nothing if nowhere. */
export function newStalls(
  events: readonly PreviewedEvent[],
  otherwise: readonly PreviewedEvent[],
): readonly string[] {
  const anyway = new Set(stallingIn(otherwise).map(({ partitionName }) => partitionName));
  return sentence(
    t().stalledIn,
    stallingIn(events).filter(({ partitionName }) => !anyway.has(partitionName)),
  );
}

/** The same in a run with one partition. */
export function stallsAnew(
  events: readonly PreviewedEvent[],
  otherwise: readonly PreviewedEvent[],
): boolean {
  return stallingIn(events).length > 0 && stallingIn(otherwise).length === 0;
}

function sentence(say: (partitions: string) => string, events: readonly PreviewedEvent[]) {
  const inOrder = events.toSorted((a, b) => (a.event.partition ?? 0) - (b.event.partition ?? 0));
  const names = [...new Set(inOrder.flatMap(({ partitionName }) => partitionName ?? []))];
  return names.length === 0 ? [] : [say(namedPartitions(names))];
}

/** The last event of each partition that comes into this state, and is still in it then. */
function turning(
  health: PartitionHealth,
  events: readonly PreviewedEvent[],
): readonly PreviewedEvent[] {
  const spans = new Map<string, { before: ClusterView; last: PreviewedEvent }>();
  for (const last of events) {
    const { partitionName, before } = last;
    if (partitionName !== undefined)
      spans.set(partitionName, { before: spans.get(partitionName)?.before ?? before, last });
  }
  return [...spans.values()].flatMap(({ before, last }) =>
    healthOf(before) !== health && healthOf(last.after) === health ? last : [],
  );
}

/** The events at which a simulated producer's writes to a partition have stopped, and had not before. */
function stallingIn(events: readonly PreviewedEvent[]): readonly PreviewedEvent[] {
  // A write that is under way at the start has not become an outage yet.
  const fromMs = (events[0]?.before.nowMs ?? 0) - OUTAGE_AFTER_MS;
  return events.filter(
    ({ after }) => (after.clients?.scoreboard.outageSinceMs ?? -Infinity) >= fromMs,
  );
}
