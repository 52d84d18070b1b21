/** Groups the outages that share a cause, and the returns that belong together. */
import { groupBy } from '../../../../core/group-by';
import type { BrokerEvent } from '../../evidence';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import { mayBeLink, RECOVERY_MS } from '../../history/outage-lines';
import type { Outage } from '../../history/outages';

/** Brokers that fail at once are noticed within this time of each other. */
const TOGETHER_MS = 2 * CLOCK_SKEW_MS;
/** This many brokers that are restarted one after another, each at most so long after the last, are a rolling restart. */
const ROLLING = { brokers: 3, gapMs: 60 * 60_000 };

export type FaultKind =
  | 'fenced'
  | 'sessionLost'
  | 'shutdown'
  | 'logDirFailed'
  /** No line shows the controller's decision, or a shutdown. */
  | 'outage'
  | 'brokenLink'
  | 'rollingRestart'
  | 'return';

export interface Fault {
  readonly kind: FaultKind;
  readonly outages: Outage[];
}

const KINDS: Partial<Record<BrokerEvent['kind'], FaultKind>> = {
  fenced: 'fenced',
  zkSessionLost: 'sessionLost',
  logDirFailed: 'logDirFailed',
  controlledShutdown: 'shutdown',
  stopped: 'shutdown',
};

export class Faults {
  readonly all: Fault[] = [];
  readonly departures = new Map<Outage, Fault>();
  readonly returns = new Map<Outage, Fault>();
  /** The other reading of an outage that only one follower reports. */
  readonly links = new Map<Outage, Fault>();

  /** `outages` are in order. */
  constructor(outages: readonly Outage[]) {
    for (const run of rollingRestartsIn(outages)) {
      this.add('rollingRestart', run, this.departures, this.returns);
    }
    const rest = outages.filter((outage) => !this.departures.has(outage));
    for (const alike of groupBy(rest, (outage) => `${kindOf(outage)} ${outage.cause}`).values())
      for (const run of runsOf(alike, isTogether)) {
        this.add(kindOf(run[0]), run, this.departures);
        const byEnd = run.toSorted((one, other) => one.ended.earliest - other.ended.earliest || 0);
        for (const back of runsOf(byEnd, returnsTogether)) this.add('return', back, this.returns);
      }
    for (const outage of outages.filter(mayBeLink)) this.add('brokenLink', [outage], this.links);
  }

  private add(kind: FaultKind, outages: Outage[], ...indexes: Map<Outage, Fault>[]): void {
    const fault = { kind, outages };
    this.all.push(fault);
    for (const index of indexes) for (const outage of outages) index.set(outage, fault);
  }
}

type Run = [Outage, ...Outage[]];

function runsOf(outages: readonly Outage[], belongs: (run: Run, next: Outage) => boolean): Run[] {
  const runs: Run[] = [];
  for (const outage of outages) {
    const run = runs.at(-1);
    if (run !== undefined && belongs(run, outage)) run.push(outage);
    else runs.push([outage]);
  }
  return runs;
}

function kindOf({ leaving: [first], cause }: Outage): FaultKind {
  return (first && KINDS[first.kind]) ?? (cause === 'failedDirectory' ? 'logDirFailed' : 'outage');
}

function beginningOf(outage: Outage | undefined): number {
  return outage?.began?.latest ?? NaN;
}

function isTogether(run: Run, next: Outage): boolean {
  return (
    beginningOf(next) - beginningOf(run[0]) <= TOGETHER_MS &&
    !mayBeLink(next) &&
    run.every(
      (each) =>
        each.broker !== next.broker && !mayBeLink(each) && each.ended.latest > beginningOf(next),
    )
  );
}

function returnsTogether([first]: Run, next: Outage): boolean {
  return next.ended.earliest - first.ended.earliest <= RECOVERY_MS;
}

/** A hasty restart stops the next broker before the last is back, but one that stops the whole cluster starts none for long. */
function rollingRestartsIn(outages: readonly Outage[]): Outage[][] {
  const restarts = outages.filter(
    ({ cause, ended }) => cause === 'shutdown' && ended.earliest < Infinity,
  );
  const follows = (run: Run, next: Outage): boolean => {
    const last = run.at(-1) ?? run[0];
    const startedAt = last.start?.time ?? last.ended.earliest;
    return (
      beginningOf(next) - beginningOf(last) <= ROLLING.gapMs &&
      startedAt <= beginningOf(next) + RECOVERY_MS / 2
    );
  };
  return runsOf(restarts, follows).filter(
    (run) =>
      new Set(run.map(({ broker }) => broker)).size >= ROLLING.brokers &&
      beginningOf(run.at(-1)) - beginningOf(run[0]) > TOGETHER_MS,
  );
}
