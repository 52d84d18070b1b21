/** A what-if's outcome and its causes: the debrief of the partition that fared worst. */
import { finish } from '../../engine/finish';
import { eachPartition } from '../../engine/partitions/each-partition';
import { brokerOf } from '../../core/view';
import { paragraph, roundedDuration } from '../../i18n/words';
import { choose } from '../debrief/choose';
import { DebriefCase } from '../debrief/debrief-case';
import { isOfRecords, outcomesOf, type Outcome } from '../debrief/outcomes';
import type { Work } from '../debrief/replays';
import { timeOf } from '../debrief/step';
import { clusterStateAt } from '../frames/cluster-state';
import { debriefOutcomes } from '../messages/debrief-outcomes';
import { whatIf as t } from '../messages/what-if';
import type { PlayedOut } from './play-out';

export interface WhatIfAnswer {
  readonly outcome: string;
  readonly causes: readonly string[];
}

/** Does the replays, and returns what words their result in the language that is chosen by then. */
export function* answerOf(played: PlayedOut): Work<() => WhatIfAnswer> {
  const { track, start, acks } = played;
  const query = { of: { from: start }, upTo: track.frameCount - 1, partition: null };
  const kind = choose(track, query).outcome?.kind;
  const all = outcomesOf(track);
  const since = all.filter(({ toMs }) => toMs >= timeOf(track, start));
  const [worst] = since
    .filter((each) => each.kind === kind)
    .sort((one, other) => other.ms - one.ms);
  const partition = track.partitionNames[worst?.partition ?? -1] ?? null;
  const debrief = new DebriefCase(track, { ...query, partition });
  yield* debrief.account();
  const hasLoss = all.some((each) => each.kind === 'lost');
  return () => {
    const { lines, notes, recovery } = finish(debrief.account());
    const harmless = hasLoss ? t().nothingMoreLost : t().nothingLost;
    const headline = worst === undefined ? harmless : (debrief.debrief()?.headline ?? '');
    const speaksOfLoss =
      worst === undefined || hasLoss || headline.includes(debriefOutcomes().nothingLost);
    return {
      outcome: paragraph([headline, ...(speaksOfLoss || !hasLeaders(played) ? [] : [t().noLoss])]),
      causes: [
        ...lines.map(({ cause, text }) => paragraph([cause ?? '', text].filter(Boolean))),
        paragraph([
          ...notes,
          ...(worst === undefined
            ? [clusterStateAt(track, query.upTo).text]
            : earlierWait(played, worst)),
          ...(since.some(isOfSingleRequest) ? [t().notRetried] : []),
          ...(acks !== 'all' && kind !== 'lost' ? [t().dependsOnTiming(acks)] : []),
        ]),
        recovery ?? '',
      ].filter(Boolean),
    };
  };
}

/** A loss shows only in a leader's log, so without one nobody can tell. */
function hasLeaders({ track }: PlayedOut): boolean {
  return eachPartition(track).every(
    ({ end: { view } }) => brokerOf(view, view.partition.leader)?.state === 'running',
  );
}

function earlierWait({ track, before }: PlayedOut, { kind, fromMs }: Outcome): readonly string[] {
  const ms = timeOf(track, before) - fromMs;
  return kind === 'paused' && ms >= 1_000 ? [t().beganEarlier(roundedDuration(ms))] : [];
}

function isOfSingleRequest({ kind, harms }: Outcome): boolean {
  return kind === 'failed' && harms.filter(isOfRecords).some(({ record }) => 'request' in record);
}
