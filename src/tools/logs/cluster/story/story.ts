/** The story of a cluster in the chosen language: the present state, the harm in total, and the events in order. */
import { number } from '#base/i18n/format';
import { brokersNamed } from '#base/i18n/words';
import logDoubts from '#texts/log-doubts';
import logOverview from '#texts/log-overview';
import { without } from '../../explain/partition';
import { sayOf } from '../../explain/tally';
import { timeParts } from '../../explain/time';
import {
  brokerRows,
  brokersDown,
  singlePoints,
  type BrokerRow,
  type SinglePoint,
} from '../brokers';
import { brokersByZone, type Cluster, type Zones } from '../cluster';
import { shortened, type ClusterHistory } from '../history/episode';
import { deletedButDescribed, troubledOnlyInLogs } from '../layout';
import type { Point } from '../history/series';
import { describeEpisode } from './episodes';
import { someBrokers } from './factors';
import {
  belowMinIsrFinding,
  mayRejectWritesFinding,
  leadershipFinding,
  offlineFinding,
  reassignmentFinding,
  singlePointFinding,
  underReplicatedFindings,
} from './findings';
import { headlineOf, type Headline } from './headline';
import type { Draft, Item } from './item';
import t from '#texts/cluster-headline';
import { nextStepOf, type NextStep } from './next-step';
import { stepsOf } from './steps';

/** Episodes that may lose records do not count towards this limit. */
const EPISODES_SHOWN = 50;

export interface StoryEvent extends Item {
  readonly position: number;
  /** How many are left out between the one before and this. */
  readonly omittedBefore: number;
}

export interface Story extends Headline {
  readonly next: NextStep;
  /** The size of the cluster, and the period. */
  readonly scope: string;
  /** Empty if no partition was under-replicated or offline at any known time. */
  readonly series: readonly Point[];
  /** In order. */
  readonly episodes: readonly StoryEvent[];
  readonly omittedEpisodes: number;
  /** Why the chart and the episodes may count too few. */
  readonly historyCaveats: readonly string[];
  readonly findings: readonly Item[];
  /** Why the findings may not hold any more. */
  readonly caveats: readonly string[];
  readonly brokers: readonly BrokerRow[];
  readonly singlePoints: readonly SinglePoint[];
}

export function storyOf(
  cluster: Cluster,
  history: ClusterHistory,
  {
    zones = cluster.zones,
    episodesMax = EPISODES_SHOWN,
  }: { zones?: Zones; episodesMax?: number } = {},
): Story {
  const { episodes, series, lastEvents, omittedEpisodes } = history;
  const brokers = brokerRows(cluster, lastEvents);
  // Only an output shows the present ISRs.
  const points = cluster.layout.oldestOutput === null ? [] : singlePoints(cluster, zones);
  const shown = shortened(episodes, episodesMax);
  const down = brokersDown(cluster, brokers, lastEvents);
  const itemOf = (draft: Draft): Item => ({ ...draft, steps: stepsOf(draft.steps, cluster, down) });
  const findings = [
    ...offlineFinding(cluster, brokers),
    ...belowMinIsrFinding(cluster),
    ...mayRejectWritesFinding(cluster),
    ...underReplicatedFindings(cluster, brokers, zones),
    ...reassignmentFinding(cluster),
    ...leadershipFinding(cluster, brokers),
    ...singlePointFinding(points),
  ];
  return {
    ...headlineOf(cluster, history, brokers),
    next: nextStepOf(findings, cluster, down),
    scope: scopeOf(cluster, series, zones),
    series: series.some((point) => point.underReplicated + point.offline > 0) ? series : [],
    episodes: shown.map((episode, at) => ({
      ...itemOf(describeEpisode(episode, shown[at - 1])),
      position: episode.position,
      omittedBefore: episode.position - (shown[at - 1]?.position ?? 0) - 1,
    })),
    omittedEpisodes: omittedEpisodes + episodes.length - shown.length,
    findings: findings.map(itemOf),
    historyCaveats: historyCaveatsOf(cluster, history),
    caveats: caveatsOf(cluster),
    brokers,
    singlePoints: points,
  };
}

function scopeOf({ brokers, layout }: Cluster, series: readonly Point[], zones: Zones): string {
  const zoneCount = brokers.every((id) => zones.has(id)) ? brokersByZone(brokers, zones).size : 0;
  const gone = layout.deleted.length - deletedButDescribed(layout).length;
  const [from, to] = [series[0], series.at(-1)].map((point) => point && timeParts(point.time));
  const isShort = (series.at(-1)?.time ?? 0) - (series[0]?.time ?? 0) < 60_000;
  const shown = (clock: string): string => clock.slice(0, isShort ? 8 : 5);
  function periodOf(first: ReturnType<typeof timeParts>, last: typeof first): string {
    const [start, end] = [
      `${first.date} ${shown(first.clock)}`,
      `${last.date} ${shown(last.clock)}`,
    ];
    if (start === end) return start;
    return t().period(start, first.date === last.date ? shown(last.clock) : end);
  }
  if (layout.partitions.length + gone === 0) return '';
  return [
    zoneCount > 0 ? t().brokersInZones(brokers.length, zoneCount) : t().brokers(brokers.length),
    gone > 0
      ? t().partitionsAndDeleted(layout.partitions.length, gone)
      : t().partitions(layout.partitions.length),
    ...(from && to ? [periodOf(from, to)] : []),
  ].join(' · ');
}

function historyCaveatsOf({ evidence, brokers }: Cluster, history: ClusterHistory): string[] {
  const { families } = evidence;
  const { loggingBrokers, series } = history;
  const silent =
    loggingBrokers.length > 0 && series.length > 0 ? without(brokers, loggingBrokers) : [];
  const hasLogs = families.includes('serverLog') || families.includes('controllerLog');
  const hasStates = families.includes('stateChangeLog') || families.includes('metadataDump');
  return [
    ...(hasLogs && !hasStates && history.episodes.length > 0 ? [t().noStateChangeLog] : []),
    ...(silent.length > 0 ? [t().noLogOf(someBrokers(silent))] : []),
    ...(series.length > 0 && history.episodes.some((each) => each.isFromOutputs)
      ? [t().gapToOutput]
      : []),
    ...(history.shortAtStart > 0 ? [t().shortAtStart(history.shortAtStart)] : []),
    ...(history.episodes.length > 0 && history.harms.offline.count > history.totals.offline
      ? [t().offlineWithoutEvent]
      : []),
    ...(history.undatedOffline > 0 ? [t().undatedOffline(history.undatedOffline)] : []),
    ...(history.underOtherMinIsr > 0 ? [t().minIsrChanged(history.underOtherMinIsr)] : []),
    ...(history.isShortened ? [t().shortened] : []),
  ];
}

export function caveatsOf({ layout, isPartlyOutdated }: Cluster): string[] {
  const { disputed, outdated, lateOutages, troubled, contested } = layout;
  const open = disputed.length - outdated.length;
  return [
    ...(outdated.length > 0 ? [t().outdatedOutput(outdated.length)] : []),
    ...(open > 0 ? [logOverview().disputed(number(open), open)] : []),
    ...sayOf(deletedButDescribed(layout), t().deletedButDescribed),
    ...(isPartlyOutdated ? [logDoubts().partlyOutdated] : []),
    ...(lateOutages.length > 0 ? [logDoubts().lateOutage(brokersNamed(lateOutages))] : []),
    ...sayOf(troubledOnlyInLogs(layout), t().onlyInLogs),
    ...sayOf(layout.fetchedElsewhere, logDoubts().fetchedElsewhere),
    ...sayOf(troubled, logDoubts().lateTrouble),
    ...sayOf(contested, logDoubts().rivals),
  ];
}
