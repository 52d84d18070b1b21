/** What an episode knows from its brokers' outages, and not from any partition. */
import type { BrokerEvent } from '../../evidence';
import { ascending } from '../../explain/partition';
import { CLOCK_SKEW_MS, lengthBetween } from '../../history/bounds';
import { mayBeLink } from '../../history/outage-lines';
import { showsDeparture, type Outage } from '../../history/outages';
import type { Episode } from './episode';
import type { Fault } from './faults';

const LINES_KEPT = 4;

/** Whether it is worth telling without any change of a partition, which a first start is not. */
export function isNews({ kind, outages }: Fault): boolean {
  if (kind !== 'return') return kind !== 'brokenLink' && outages.some(showsDeparture);
  return outages.some(
    (outage) =>
      outage.start?.kind === 'restarted' ||
      (showsDeparture(outage) && (outage.start ?? outage.unfencing) !== null),
  );
}

/** `recovered` are the outages after which some ISR has the broker. */
export function withFault(
  episode: Episode,
  { kind, outages }: Fault,
  recovered: ReadonlySet<Outage>,
): Episode {
  const evidence = outages
    .flatMap(({ leaving, start, unfencing, symptoms }) =>
      kind === 'return'
        ? [unfencing ?? [], start ?? []].flat()
        : [...bySignificance(symptoms).slice(0, 2), ...leaving.slice(0, 1)],
    )
    .flatMap(({ lines }) => lines.slice(0, 1));
  const times = outages.flatMap((outage) => {
    if (kind === 'return') return (outage.unfencing ?? outage.start)?.time ?? [];
    return showsDeparture(outage) ? (outage.began?.latest ?? []) : [];
  });
  const isEnd = kind === 'return';
  return {
    ...episode,
    brokers: ascending(outages.map(({ broker }) => broker)),
    time: times.length > 0 ? Math.min(...times) : episode.time,
    until: Math.max(episode.until ?? -Infinity, ...outages.map(({ ended }) => ended.earliest)),
    isFromOutputs: episode.isFromOutputs && evidence.length === 0,
    lines: [...evidence.slice(0, LINES_KEPT), ...episode.lines],
    hang: episode.hang ?? (isEnd ? null : hangOf(outages)),
    outage: summaryOf(outages, recovered, isEnd),
  };
}

/** What a broker logs of itself decides the cause. */
function bySignificance(symptoms: Outage['symptoms']): Outage['symptoms'] {
  const rank = ({ kind, observer }: Outage['symptoms'][number]): number =>
    kind === 'failedFetch' ? 2 : Number(observer !== null);
  return symptoms.toSorted((one, other) => rank(one) - rank(other));
}

/** Followers fetch from a broker only while it leads, and their fetches commit its records. */
function hangOf(outages: readonly Outage[]): Episode['hang'] {
  const [outage] = outages;
  if (outage === undefined || outage.cause === 'shutdown' || outage.cause === 'failedDirectory')
    return null;
  const failures = outage.symptoms.filter(
    ({ broker, observer }) => broker === outage.broker && observer !== null,
  );
  if (failures.length === 0 && outage.cause !== 'pause') return null;
  // Followers give up when another broker leads. One that goes on for longer has a fault of its own.
  const lengths = outage.observers.map((follower) =>
    Math.max(
      ...failures.map(({ observer, from, until }) => (observer === follower ? until - from : 0)),
    ),
  );
  const ms = lengths.length > 1 && Math.min(...lengths) > CLOCK_SKEW_MS ? Math.min(...lengths) : 0;
  const isProven = outage.cause === 'pause' || (ms > 0 && outage.start !== null);
  return { ms: isProven ? ms : 0, isProven };
}

function isAbsence({ lines }: BrokerEvent): boolean {
  return lines[0]?.form === 'activeBrokers';
}

function summaryOf(
  outages: readonly Outage[],
  recovered: ReadonlySet<Outage>,
  isEnd: boolean,
): Episode['outage'] {
  const symptoms = outages.flatMap((outage) =>
    outage.symptoms.filter(({ broker }) => broker === outage.broker),
  );
  const lengths = outages.map(({ began, ended }) =>
    began === null || ended.earliest === Infinity
      ? { earliest: 0, latest: Infinity }
      : lengthBetween(began, ended),
  );
  return {
    cause: outages[0]?.cause ?? 'unknown',
    observers: ascending(outages.flatMap(({ observers }) => observers)),
    mayBeLink: outages.every(mayBeLink),
    symptoms: [...new Set(symptoms.map(({ kind }) => kind))],
    offlineLogs: symptoms.reduce((sum, { replicas = 0 }) => sum + replicas, 0),
    isUndated: outages.every(({ leaving, symptoms, start, unfencing }) =>
      isEnd
        ? (start ?? unfencing) === null
        : leaving.every(isAbsence) && symptoms.every(({ kind }) => kind === 'uncleanStart'),
    ),
    isOnlyAbsent: outages.every(({ leaving }) => leaving.length > 0 && leaving.every(isAbsence)),
    hasExactBeginning: outages.every(({ began }) => began?.earliest === began?.latest),
    hasStopped: outages.every(({ leaving }) => leaving.some(({ kind }) => kind === 'stopped')),
    hasRestarted: outages.every(({ hasRestarted }) => hasRestarted),
    isUnended: outages.some(
      (outage) =>
        outage.leaving.length > 0 &&
        (outage.unfencing ?? outage.start) === null &&
        !recovered.has(outage),
    ),
    length: {
      earliest: Math.min(...lengths.map(({ earliest }) => earliest)),
      latest: Math.max(...lengths.map(({ latest }) => latest)),
    },
    atOnce: mostAtOnce(outages),
  };
}

/** The most brokers that were down at one time, and for how long at least. */
function mostAtOnce(outages: readonly Outage[]): { count: number; ms: number } {
  const periods = outages.filter(
    ({ began, ended }) => (began?.latest ?? Infinity) < ended.earliest,
  );
  const ends = periods.map(({ ended }) => ended.earliest).sort((one, other) => one - other || 0);
  const beginnings = periods
    .map(({ began }) => began?.latest ?? 0)
    .sort((one, other) => one - other);
  let most = { count: 0, ms: 0 };
  let over = 0;
  for (const [index, time] of beginnings.entries()) {
    while ((ends[over] ?? Infinity) <= time) over++;
    if (index + 1 - over > most.count)
      most = { count: index + 1 - over, ms: (ends[over] ?? time) - time };
  }
  return most;
}
