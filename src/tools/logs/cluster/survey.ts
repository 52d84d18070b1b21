/** One pass over all partitions, which keeps what the views of the whole cluster need and none of the partitions. */
import { sum } from 'd3';
import type { BrokerEvent, PartitionEvidence } from '../evidence';
import { deletionTime, incarnationsOf } from '../explain/incarnations';
import { hadOtherMinIsr, partitionName } from '../explain/partition';
import { isOffline, type Change } from '../history/change';
import { PartitionHistory } from '../history/changes';
import { sourcesOf, type ClusterFacts, type Sources } from '../history/sources';
import type { Outage, Outages } from '../history/outages';
import { truncationsIn } from '../history/truncations';
import { byEffect, impactsOfFacts, impactsOfStates } from './history/effects';
import { shortened, type ClusterHistory } from './history/episode';
import { EpisodeBuilder } from './history/episode-builder';
import { loggedEventsOf } from './history/broker-events';
import { addHarms, noHarms } from './history/harms';
import { SeriesBuilder } from './history/series';
import { StateChangeWriters } from './history/writers';
import { LayoutBuilder, type Layout, type LayoutPartition, type PartitionSink } from './layout';

/** Episodes that may lose records do not count towards this limit. */
const EPISODES_MAX = 300;

/** Plain data that a worker can post. */
export interface Survey {
  readonly layout: Layout;
  readonly history: ClusterHistory;
}

export function surveyOf(evidence: Iterable<PartitionEvidence>, cluster: ClusterFacts): Survey {
  const partitions: LayoutPartition[] = [];
  const builder = new SurveyBuilder(partitions, cluster);
  for (const whole of evidence) builder.add(whole);
  const { layout, history } = builder.finish();
  return { layout: { partitions, ...layout }, history };
}

export class SurveyBuilder {
  private readonly sources: Sources;
  private readonly layout: LayoutBuilder;
  private readonly episodes: EpisodeBuilder;
  private readonly series: SeriesBuilder;
  private readonly writers = new StateChangeWriters();
  private readonly harms = noHarms();
  private readonly recovered = new Set<Outage>();
  private readonly counts = { shortAtStart: 0, undatedOffline: 0, underOtherMinIsr: 0 };
  private count = 0;
  private isShortened = false;

  /** The layout's partitions go to `sink`. */
  constructor(sink: PartitionSink, cluster: ClusterFacts) {
    this.sources = sourcesOf(cluster);
    this.episodes = new EpisodeBuilder(this.sources.outages.all.flatMap(loggedEventsOf));
    this.series = new SeriesBuilder(cluster.mode === 'zookeeper');
    this.layout = new LayoutBuilder(sink);
  }

  add(whole: PartitionEvidence): void {
    const { sources, episodes, counts } = this;
    this.isShortened ||= whole.omittedStates > 0;
    this.writers.add(whole);
    const incarnations = incarnationsOf(whole);
    if (incarnations.some(({ partition }) => hadOtherMinIsr(partition)))
      counts.underOtherMinIsr += 1;
    const position = this.count++;

    for (const { partition, firstState } of incarnations) {
      const history = new PartitionHistory(partition, sources);
      const { changes } = history;
      if (partition === incarnations.at(-1)?.partition) this.layout.add(partition, history);
      const truncations = truncationsIn(partition);
      const impacts = [
        ...impactsOfStates(history),
        ...impactsOfFacts(partition, changes.at(-1), truncations),
      ];
      for (const impact of impacts) {
        const stateIndex = firstState + impact.stateIndex;
        episodes.add(partition, position, firstState === 0 ? impact : { ...impact, stateIndex });
      }
      addHarms(this.harms, partition, changes, truncations);
      this.series.add(history, deletionTime(partition));
      noteRecovered(this.recovered, changes, sources.outages);
      const [first] = changes;
      if (first?.source === 'log' && first.before.isUnderReplicated) counts.shortAtStart += 1;
      if (changes.some(isUndatedOffline)) counts.undatedOffline += 1;
    }
  }

  finish(): { layout: Omit<Layout, 'partitions'>; history: ClusterHistory } {
    const { series, recovered } = this;
    const all = this.episodes.finish();
    const episodes = shortened(all, EPISODES_MAX);
    for (const { time } of episodes) if (time !== null) series.cover(time);
    const layout = this.layout.finish();
    const takenAt = layout.oldestOutput?.takenAt ?? null;
    if (takenAt !== null) series.holdUntil(takenAt);
    return {
      layout,
      history: {
        episodes,
        omittedEpisodes: all.length - episodes.length,
        isShortened: this.isShortened,
        harms: this.harms,
        totals: byEffect((effect) => sum(all, ({ counts }) => counts[effect])),
        ...this.counts,
        loggingBrokers: this.writers.finish(),
        series: series.finish(),
        lastEvents: lastEventsOf(this.sources.outages, recovered),
      },
    };
  }
}

function isUndatedOffline({ source, time, before, after }: Change): boolean {
  return (
    source === 'log' &&
    isOffline(after) &&
    !isOffline(before) &&
    time !== null &&
    time.earliest < time.latest
  );
}

/** Adds the outages after which a line shows the broker in this partition's ISR. */
function noteRecovered(recovered: Set<Outage>, changes: readonly Change[], outages: Outages): void {
  if (outages.all.length === 0) return;
  const shown = changes.filter(({ source }) => source !== 'inferred');
  // A leader that has not heard of the outage still lists the broker, so a line must also show that it left.
  const unseen = changes.flatMap(({ source, left }) => (source === 'inferred' ? left : []));
  for (const { joined } of shown)
    for (const { reason, outage } of joined)
      if (reason === 'outage' && !unseen.some((each) => each.outage === outage))
        recovered.add(outage);
  const { after, state } = shown.at(-1) ?? {};
  for (const broker of after?.isr ?? [])
    for (const outage of outages.of(broker).slice(-1))
      if (outage.ended.earliest <= (state?.time ?? -Infinity)) recovered.add(outage);
}

function lastEventsOf(outages: Outages, recovered: ReadonlySet<Outage>): BrokerEvent[] {
  const latest = new Map<number, BrokerEvent | null>();
  for (const outage of outages.all) {
    const { broker, leaving, start, unfencing, hasFailedDirectory } = outage;
    const event = unfencing ?? start ?? leaving.at(hasFailedDirectory ? -1 : 0);
    if (event !== undefined) latest.set(broker, recovered.has(outage) ? null : event);
  }
  return [...latest.values()].filter((event) => event !== null);
}

/** The partitions that the first episodes open, which must keep their whole history. */
export function featuredIn({ history }: Pick<Survey, 'history'>): Set<string> {
  return new Set(
    history.episodes
      .slice(0, 2 * EPISODES_MAX)
      .flatMap(({ typical }) => (typical ? partitionName(typical) : [])),
  );
}
