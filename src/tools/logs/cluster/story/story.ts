/** The story of a cluster in the chosen language: a headline, its episodes, and what is wrong now. */
import { number } from '../../../../i18n/format';
import { brokersNamed, ended, paragraph } from '../../../../i18n/words';
import type { SourceLine } from '../../evidence';
import { logDoubts } from '../../explain/messages/log-doubts';
import { logOverview } from '../../explain/messages/log-overview';
import { sameBrokers, without } from '../../explain/partition';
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
import { mostImportant, returnedIn, type ClusterHistory, type Episode } from '../history/episode';
import { deletedButDescribed, troubledOnlyInLogs } from '../layout';
import type { Point } from '../history/series';
import { blockedByOtherThan, followsOtherHarm, mainEpisode } from './cause';
import { describeEpisode } from './episodes';
import { someBrokers } from './factors';
import {
  belowMinIsrFinding,
  leadershipFinding,
  offlineFinding,
  reassignmentFinding,
  singlePointFinding,
  underReplicatedFindings,
} from './findings';
import { headlineOf } from './headline';
import type { Draft, Item } from './item';
import { clusterEpisodes } from './messages/cluster-episodes';
import { clusterHeadline as t } from './messages/cluster-headline';
import { stepsOf, type Step } from './steps';

/** How many episodes make a short list. */
const EPISODES_SHOWN = 5;

export interface Cause {
  /** Whole sentences. */
  readonly text: string;
  readonly line: SourceLine | null;
  readonly step: Step | null;
}

export interface Story {
  /** What users suffered. Without any harm, the main episode or the present state. */
  readonly headline: string;
  /** The present state, unless the headline has it. */
  readonly present: string | null;
  /** The episode that most likely caused the harm, with the one thing to do next. */
  readonly cause: Cause | null;
  /** The size of the cluster, and the period. */
  readonly scope: string;
  /** Empty if no partition was under-replicated or offline at any known time. */
  readonly series: readonly Point[];
  /** The most important, in order. */
  readonly episodes: readonly Item[];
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
  // Saying that one is left out would take as much room as listing it.
  const shown =
    episodes.length <= episodesMax + 1 ? episodes : mostImportant(episodes, episodesMax);
  const down = brokersDown(cluster, brokers, lastEvents);
  const itemOf = (draft: Draft): Item => ({ ...draft, steps: stepsOf(draft.steps, cluster, down) });
  const describe = (episode: Episode) =>
    describeEpisode(episode, episodes.slice(0, episodes.indexOf(episode)), cluster, zones);
  const findings = [
    ...offlineFinding(cluster, brokers),
    ...belowMinIsrFinding(cluster),
    ...underReplicatedFindings(cluster, brokers, zones, returnedIn(episodes)),
    ...reassignmentFinding(cluster),
    ...leadershipFinding(cluster, brokers),
    ...singlePointFinding(points),
  ].map(itemOf);
  const main = mainEpisode(cluster, history, brokers);
  const blocked = main && blockedByOtherThan(main, cluster, history);
  const times = episodes.filter((each) => main !== undefined && isRepetition(each, main)).length;
  const draft = main && describe(main);
  const { harm, present } = headlineOf(cluster, history, brokers, main);
  const headline = harm ?? draft?.title ?? null;
  return {
    headline: headline ?? present ?? '',
    present: headline === null ? null : present,
    cause:
      draft === undefined
        ? null
        : {
            text: paragraph([
              ended(draft.title),
              ...(draft.why === null ? [] : [draft.why]),
              ...(times > 1 ? [clusterEpisodes().repeats(times, omittedEpisodes > 0)] : []),
              ...(blocked ? [otherCauseText(cluster, blocked)] : []),
              ...(!blocked && main && followsOtherHarm(main, history)
                ? [clusterEpisodes().earlierHarm]
                : []),
            ]),
            line: draft.lines.find(({ file }) => file !== '') ?? null,
            // What still blocks writes comes before the cause.
            step:
              findings.find(({ tone }) => tone === 'bad')?.steps[0] ??
              stepsOf([...draft.checks, ...draft.steps], cluster, down)[0] ??
              null,
          },
    scope: scopeOf(cluster, series, zones),
    series: series.some((point) => point.underReplicated + point.offline > 0) ? series : [],
    episodes: shown.map(describe).map(itemOf),
    omittedEpisodes: omittedEpisodes + episodes.length - shown.length,
    findings,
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
    ...sayOf(troubled, logDoubts().lateTrouble),
    ...sayOf(contested, logDoubts().rivals),
  ];
}

/** The same thing happens to the same brokers. An episode of lag can also be a mere catching up. */
function isRepetition(one: Episode, other: Episode): boolean {
  return (
    one.kind === other.kind &&
    sameBrokers(one.brokers, other.brokers) &&
    one.outage?.cause === other.outage?.cause &&
    (['lostReplica', 'truncatedCommitted'] as const).every(
      (effect) => one.counts[effect] > 0 === other.counts[effect] > 0,
    )
  );
}

function otherCauseText(cluster: Cluster, blocked: string): string {
  const t = clusterEpisodes();
  return cluster.partitionNamed(blocked) ? t.otherCause(blocked) : t.otherCauseOfSome;
}
