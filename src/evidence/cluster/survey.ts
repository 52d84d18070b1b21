/** One pass over all partitions, which keeps what the views of the whole cluster need and none of the partitions. */
import type { ClusterEvidence, PartitionEvidence } from '../evidence';
import { incarnationsOf } from '../explain/incarnations';
import { hadOtherMinIsr, partitionName } from '../explain/partition';
import { Assignments } from './history/assignments';
import { EFFECTS, findChanges } from './history/changes';
import { mostImportant, type ClusterHistory } from './history/episode';
import { EpisodeBuilder } from './history/episode-builder';
import { lastToLead, withOfflinePeriods } from './history/inferred';
import { LateDepartures } from './history/late-departures';
import { Outages } from './history/outages';
import { controllerLogIn } from './history/outside-isr';
import { SeriesBuilder } from './history/series';
import { StateChangeWriters } from './history/writers';
import { LayoutBuilder, type Layout, type LayoutPartition, type PartitionSink } from './layout';

/** The most important episodes that are kept. */
const EPISODES_MAX = 100;

type ClusterFacts = Pick<ClusterEvidence, 'brokerEvents' | 'families'>;

/** Plain data that a worker can post. */
export interface Survey {
  readonly layout: Layout;
  readonly history: ClusterHistory;
}

export function surveyOf(evidence: Iterable<PartitionEvidence>, cluster: ClusterFacts): Survey {
  const partitions: LayoutPartition[] = [];
  const { layout, history } = surveyInto(partitions, evidence, cluster);
  return { layout: { partitions, ...layout }, history };
}

/** The same, but the layout's partitions go to `sink`. */
export function surveyInto(
  sink: PartitionSink,
  partitions: Iterable<PartitionEvidence>,
  { brokerEvents, families }: ClusterFacts,
): { layout: Omit<Layout, 'partitions'>; history: ClusterHistory } {
  const outages = new Outages(brokerEvents);
  const hasBrokerRecords = brokerEvents.some(({ lines }) =>
    lines.some(({ form }) => form === 'brokerRecord'),
  );
  const hasOutputs = families.includes('describe') || families.includes('kcat');
  const sources = { outages, hasBrokerRecords, hasControllerLogAt: controllerLogIn(brokerEvents) };
  const [layout, builder, series] = [
    new LayoutBuilder(sink),
    new EpisodeBuilder(),
    new SeriesBuilder(),
  ];
  const writers = new StateChangeWriters();
  const late = new LateDepartures();
  let unplaced = 0;
  let isShortened = false;
  let shortAtStart = 0;
  let underOtherMinIsr = 0;
  for (const whole of partitions) {
    isShortened ||= whole.omittedStates > 0;
    writers.add(whole);
    const incarnations = incarnationsOf(whole);
    if (incarnations.some(({ partition }) => hadOtherMinIsr(partition))) underOtherMinIsr += 1;
    let position: number | undefined;
    // The last one comes first, because only it has a place in the layout.
    for (const { partition, firstState } of incarnations.reverse()) {
      const steps = withOfflinePeriods(partition, outages, hasOutputs);
      const assignments = new Assignments(partition, outages);
      position ??= layout.add(partition, assignments.last, lastToLead(steps)) ?? --unplaced;
      const place = position;
      series.beginPartition();
      findChanges(partition, { steps, assignments }, sources, {
        change: (change) => {
          const stateIndex = firstState + change.stateIndex;
          const placed = firstState === 0 ? change : { ...change, stateIndex };
          if (!late.add(partition, place, placed)) builder.add(partition, place, placed);
        },
        condition: (condition) => {
          series.add(condition);
        },
        beginsShort: () => {
          shortAtStart += 1;
        },
      });
    }
  }
  let undatedOffline = 0;
  for (const { id, position, change, leftAt } of late.finish()) {
    builder.add(id, position, { ...change, time: leftAt ?? change.time });
    if (change.effects < EFFECTS.offline) continue;
    if (leftAt === null) undatedOffline += 1;
    else series.addOffline(leftAt, change.time ?? leftAt, change.wasShort);
  }
  const all = builder.finish(outages.causes);
  const episodes = mostImportant(all, EPISODES_MAX);
  for (const { time } of episodes) if (time !== null) series.cover(time);
  const rest = layout.finish();
  const takenAt = rest.oldestOutput?.takenAt ?? null;
  if (takenAt !== null) series.holdUntil(takenAt);
  return {
    layout: rest,
    history: {
      episodes,
      omittedEpisodes: all.length - episodes.length,
      isShortened,
      shortAtStart,
      undatedOffline,
      underOtherMinIsr,
      loggingBrokers: writers.finish(),
      series: series.finish(),
      lastEvents: outages.lastEvents(),
    },
  };
}

/** The partitions that the episodes open, which must keep their whole history. */
export function featuredIn({ history }: Pick<Survey, 'history'>): Set<string> {
  return new Set(
    history.episodes.flatMap(({ typical }) => (typical ? partitionName(typical) : [])),
  );
}
