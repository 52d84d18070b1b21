/** What lines say about brokers, in the lines' own terms. */
import type { BrokerEvent, Sourced, Symptom } from '../../evidence';
import { showsDeparture, type Outage } from '../../history/outages';

const KINDS = {
  fenced: 'fenced',
  zkSessionLost: 'sessionLost',
  controlledShutdown: 'shutdown',
  stopped: 'shutdown',
  logDirFailed: 'logDirFailed',
  offlineLogs: 'logDirFailed',
  unfenced: 'return',
  registered: 'start',
  restarted: 'start',
  noConnection: 'outage',
  noResponse: 'outage',
  failedFetch: 'outage',
  pause: 'overdueRequest',
  noZooKeeper: 'noZooKeeper',
  uncleanStart: 'uncleanStart',
} as const satisfies Record<BrokerEvent['kind'] | Symptom['kind'], string>;

/** `absent`: a new controller does not list the broker. */
export type BrokerEventKind = (typeof KINDS)[keyof typeof KINDS] | 'absent';

export interface LoggedEvent extends Pick<Sourced, 'time' | 'lines'> {
  readonly kind: BrokerEventKind;
  readonly broker: number;
  readonly observer?: number | null;
  readonly until?: number;
}

/** A shutdown is reported once, a return with the lines of its start, and a first start not at all. */
export function loggedEventsOf(outage: Outage): LoggedEvent[] {
  const { leaving, start, unfencing, symptoms } = outage;
  if (!showsDeparture(outage) && start?.kind !== 'restarted') return [];
  const back = unfencing ?? start;
  const reported = symptoms.filter(
    ({ kind }) =>
      (kind !== 'uncleanStart' || back === null) &&
      (kind !== 'offlineLogs' || leaving[0]?.kind !== 'logDirFailed'),
  );
  const steps = [unfencing, start, symptoms.find(({ kind }) => kind === 'uncleanStart')];
  return [...reported, ...(leaving[0]?.kind === 'controlledShutdown' ? [leaving[0]] : leaving)]
    .map((each) => ({ ...each, lines: each.lines.slice(0, 1) }))
    .concat(back === null ? [] : { ...back, lines: steps.flatMap((step) => step?.lines[0] ?? []) })
    .map((each) => ({
      ...each,
      kind: each.lines[0]?.form === 'activeBrokers' ? 'absent' : KINDS[each.kind],
    }));
}
