import { answersIn, type LineAnswer } from '../cluster/story/answers';
import { isFault } from '../cluster/story/episodes';
import type { Item } from '../cluster/story/item';
import clusterEpisodes from '#texts/cluster-episodes';
import { storyOf } from '../cluster/story/story';
import type { Brokers } from '../evidence';
import { lessonHash } from '../explain/lessons';
import { adviceOn, safeToRestart } from '../explain/restart';
import type { ClusterInput } from './read-cluster';

/** One JSON object, with a line for each state. */
export function* jsonLines(input: ClusterInput): Generator<string> {
  yield '{"partitions": [';
  let isFirst = true;
  for (const { topic, partition, replicas, states } of input.source.summaries()) {
    if (!isFirst) yield '  ]},';
    isFirst = false;
    yield `  {"topic": ${JSON.stringify(topic)}, "partition": ${partition}, "replicas": ${list(replicas)}, "states": [`;
    let previous = '';
    for (const { leader, leaderEpoch, isr } of states) {
      if (previous !== '') yield `${previous},`;
      previous = `    {"leader": ${String(leader)}, "leaderEpoch": ${String(leaderEpoch)}, "isr": ${list(isr)}}`;
    }
    yield previous;
  }
  if (!isFirst) yield '  ]}';
  const { story, brokers } = storyFields(input);
  yield `], "safeToRestart": ${list(safeToRestart(adviceOn(input.cluster)))},`;
  if (input.cluster.dismissed !== null) yield '"ignoredUnknown": true,';
  yield `"messages": ${JSON.stringify(answersIn(input.cluster, input.history).map(messageFields))},`;
  yield `"story": ${JSON.stringify(story)},`;
  yield `"brokers": ${JSON.stringify(brokers)}}`;
}

function storyFields({ cluster, history, zones }: ClusterInput) {
  if (cluster.layout.partitions.length + history.episodes.length === 0)
    return { story: null, brokers: [] };
  const story = storyOf(cluster, history, { zones, episodesMax: Infinity });
  const fault = story.episodes[history.episodes.findIndex(isFault)];
  return {
    /** Null without a partition or an episode. */
    story: {
      headline: story.headline,
      /** The present state, or null if the headline has it. */
      present: story.present,
      /** The totals of harm that the headline does not have. */
      harms: story.harms,
      /** What to do about the present state: a `text`, and a `step` or null. */
      next: story.next,
      /** Its `text` words the first fault that a line shows, which need not have caused anything. Its `step` is that of `next`. */
      cause:
        fault === undefined
          ? null
          : { text: `${fault.title}. ${clusterEpisodes().firstFault}`, step: story.next.step },
      /** The counts of the story's chart over time, as last seen. Where partitions may have recovered, `proven` leaves them out. */
      series: story.series,
      /**
       * Each has a `kind`, `title`, `details`, an `example` partition, `steps`, a `lesson`, and its `time`, `brokers`,
       * `counts`, `lines`, `isLatest`, which says that it may have happened earlier, and `isSeenLater`, which says that
       * an output showed it at an unknown time after `time`. `counts.mayBeOffline` is always 0.
       */
      episodes: history.episodes.map(
        ({ brokers, time, counts, isLatest, isSeenLater, lines }, index) => ({
          ...itemFields(story.episodes[index]),
          time,
          brokers,
          counts: { ...counts, mayBeOffline: 0 },
          isLatest,
          isSeenLater,
          lines: lines.flatMap(({ file, line }) => (file === '' ? [] : { file, line })),
        }),
      ),
      /** Each has the same fields, except the last six. */
      findings: story.findings.map(itemFields),
      caveats: [...story.historyCaveats, ...story.caveats],
    },
    /** Each broker's `id`, `zone`, `status`, `replicas`, `leaders`, `preferredLeaders` and `missingFromIsrs`. */
    brokers: story.brokers.map(({ broker, status, replicas, leaders, ...row }) => ({
      id: broker,
      zone: zones.get(broker) ?? null,
      status,
      replicas,
      leaders,
      preferredLeaders: row.preferredLeaders,
      missingFromIsrs: row.missingFrom.length,
    })),
  };
}

function messageFields({ answer, partitions }: LineAnswer) {
  const { name, meaning, harmless, harm, check, source } = answer;
  return { name, partitions, meaning, harmless, harm, check, source: source.url };
}

function itemFields(item: Item | undefined) {
  if (item === undefined) return {};
  const { kind, title, details, example, steps, lesson } = item;
  return {
    kind,
    title,
    details,
    example: example && { topic: example.topic, partition: example.partition },
    steps,
    lesson: lessonHash(lesson),
  };
}

function list(brokers: Brokers | null): string {
  return brokers === null ? 'null' : `[${brokers.join(', ')}]`;
}
