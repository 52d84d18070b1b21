// An input is incomplete if rows have no header, a header counts more partitions or topics, the command above the rows
// has a filter or a pipe, or only a log, --list or kafka-configs has some partition or topic. So is one that was
// damaged or skipped, whose tool failed, or that has an empty file other than a log.

import type { Doubt, Limit } from '../evidence';
import type { Findings } from '../store/findings';

const DOUBTS_PER_KIND = 3;
/** The limits that can hide a partition's latest state. */
const HIDING: readonly Limit[] = [
  'observations',
  'partitions',
  'brokers',
  'brokerEvents',
  'dumpPeriod',
];

/** Why the input may not show the whole cluster, with the first few examples of each kind. */
export function doubtsOf({
  outputs,
  unread,
  skipped,
  limitsReached,
  hasToolError,
  topicNames,
  directories,
  deletions,
  knownLines,
  observed,
}: Findings): Doubt[] {
  const all = outputs.doubts();
  const named = new Set<string>();
  for (const [id, topic] of topicNames) {
    if (deletions.of(topic).some((deletion) => deletion.id === id)) continue;
    if (named.has(topic)) all.push({ kind: 'severalIds', topic });
    named.add(topic);
  }
  // The layout has the partitions that were observed, but a known message alone is no observation.
  // Its words may only look like a partition's name, so the doubt points to the line.
  for (const [topic, { partition, time, position }] of knownLines.lastOfTopic) {
    const isDeleted = deletions.of(topic).some(({ until }) => until >= time);
    if (outputs.lacks(topic) && !observed.has(partition) && !isDeleted)
      all.push({ kind: 'missingTopics', position });
  }
  if (directories.failed.length > 0) all.push({ kind: 'failedDirectory' });
  if (hasToolError) all.push({ kind: 'toolFailed' });
  if ([...unread.damaged.keys()].some((damage) => damage !== 'mayBeCut'))
    all.push({ kind: 'damagedLines' });
  if (
    skipped.some(({ reason }) => reason !== 'binary') ||
    HIDING.some((limit) => limitsReached.has(limit))
  ) {
    all.push({ kind: 'unreadInput' });
  }
  const kept: Doubt[] = [];
  for (const doubt of all) {
    const alike = kept.filter(({ kind }) => kind === doubt.kind);
    if (
      alike.length < DOUBTS_PER_KIND &&
      alike.every((each) => subjectOf(each) !== subjectOf(doubt))
    )
      kept.push(doubt);
  }
  return kept;
}

/** No two lines that suggest a missing topic are about the same one. */
function subjectOf({ kind, topic, position }: Doubt): Doubt['topic' | 'position'] {
  return kind === 'missingTopics' ? (position ?? topic) : topic;
}
