import type { BrokerEvent, LiveBrokers, SourceLine } from '../evidence';
import { LIMITS } from '../limits';
import type { Rows } from './rows';

type Kind = BrokerEvent['kind'];

/** Reports of the same kind of event that are this close are one event. A start can take a while to register. */
const SAME_EVENT_MS = 10_000;
const SAME_START_MS = 60_000;
/** Kafka 4.4 also logs an expired session seconds after a clean stop, when the broker is already fenced. */
const SAME_MOMENT_MS = 1000;
/** A broker that is first named so long after a list of active brokers may be new. */
const RETURN_MS = 10 * 60_000;
const LIVE_LISTS = 1000;
const ACTIVE_LISTS = 200;

interface Reported {
  readonly kind: Kind;
  readonly broker: number;
  readonly line: SourceLine;
  readonly sessionExpired: boolean;
}

interface Merged extends BrokerEvent {
  readonly lines: SourceLine[];
  lineCount: number;
  sessionExpired: boolean | null;
}

/** What happened to the brokers. */
export class BrokerLog {
  isFull = false;
  /** A list of live brokers was ignored for its length. */
  hasLongList = false;
  private readonly live: LiveBrokers[] = [];
  private readonly reported: Reported[] = [];
  private readonly incarnations = new Map<number, Set<string | null>>();

  private readonly active: { readonly brokers: readonly number[]; readonly line: SourceLine }[] =
    [];
  /** When each broker is first named, or infinity if only in lines without a time. */
  private readonly known = new Map<number, number>();
  private notedRows = 0;

  constructor(private readonly rows: Rows) {}

  noteKnown(brokers: readonly number[], time: number | null): void {
    const { known } = this;
    for (const broker of brokers)
      if (known.has(broker) || known.size < LIMITS.brokers)
        known.set(broker, Math.min(known.get(broker) ?? Infinity, time ?? Infinity));
  }

  /** The brokers that a new ZooKeeper controller finds. */
  addActive(brokers: readonly number[], line: SourceLine): void {
    if (this.active.length >= ACTIVE_LISTS) this.isFull = true;
    else this.active.push({ brokers, line });
  }

  add(kind: Kind, broker: number, line: SourceLine, sessionExpired: boolean): void {
    if (this.reported.length >= LIMITS.brokerEvents) this.isFull = true;
    else this.reported.push({ kind, broker, line, sessionExpired });
    this.noteKnown([broker], line.time);
  }

  /** The list may still grow. */
  addLive(brokers: readonly number[], time: number | null): void {
    if (brokers.length > LIMITS.brokers) {
      this.hasLongList = true;
      return;
    }
    if (this.live.length >= LIVE_LISTS) this.live.shift();
    this.live.push({ brokers, time });
  }

  /** What a registration means: nothing if the same process has registered before. */
  register(broker: number, incarnation: string | null): 'registered' | 'restarted' | null {
    const known = this.incarnations.get(broker) ?? new Set();
    if (known.has(incarnation) || this.isFull) return null;
    this.incarnations.set(broker, known.add(incarnation));
    return known.size > 1 ? 'restarted' : 'registered';
  }

  /** In time order, those without a time first. Of the lists that have one time, the last counts. */
  liveBrokers(): LiveBrokers[] {
    return [...new Map(this.live.map(({ brokers, time }) => [time, brokers]))]
      .map(([time, brokers]) => ({ time, brokers: brokers.toSorted((a, b) => a - b) }))
      .sort((a, b) => (a.time ?? 0) - (b.time ?? 0));
  }

  events(): BrokerEvent[] {
    const events: Merged[] = [];
    const byBroker = new Map<number, Merged[]>();
    const inOrder = [...this.reported, ...this.absences()].sort(
      (a, b) => (a.line.time ?? 0) - (b.line.time ?? 0),
    );
    for (const { kind, broker, line, sessionExpired } of inOrder) {
      const earlier = byBroker.get(broker) ?? [];
      byBroker.set(broker, earlier);
      const last = earlier.at(-1)?.kind;
      if (
        line.form === 'activeBrokers' &&
        last !== undefined &&
        last !== 'logDirFailed' &&
        isStop(last)
      )
        continue;
      const same = sameEvent(earlier, kind, line);
      if (same === undefined) {
        const event = {
          kind: kind === 'registered' && earlier.length > 0 ? 'restarted' : kind,
          broker,
          sessionExpired: sessionExpired || null,
          time: line.time,
          lines: [line],
          lineCount: 1,
        };
        earlier.push(event);
        events.push(event);
        continue;
      }
      if (++same.lineCount <= LIMITS.linesPerEvent) same.lines.push(line);
      const isAtOnce = (line.time ?? 0) - (same.time ?? 0) <= SAME_MOMENT_MS;
      if (sessionExpired && isAtOnce) same.sessionExpired = true;
    }
    return events;
  }

  /** The brokers that a new controller did not find, although they belonged to the cluster. */
  private absences(): Reported[] {
    const { active, rows } = this;
    if (active.length === 0) return [];
    for (; this.notedRows < rows.count; this.notedRows++) {
      const { time, leader, isr, replicas } = rows.get(this.notedRows);
      const leaders = leader !== null && leader >= 0 ? [leader] : [];
      for (const list of [leaders, isr, replicas]) this.noteKnown(list ?? [], time);
    }
    return active.flatMap(({ brokers, line }) =>
      [...this.known].flatMap(([broker, since]): Reported[] => {
        const mayBeNew = since < Infinity && since > (line.time ?? Infinity) + RETURN_MS;
        return mayBeNew || brokers.includes(broker)
          ? []
          : [{ kind: 'zkSessionLost', broker, line, sessionExpired: false }];
      }),
    );
  }
}

const isStart = (kind: Kind) => kind === 'registered' || kind === 'restarted';
const isStop = (kind: Kind) => !isStart(kind) && kind !== 'unfenced';

/** The steps of one stop are reported in any order, so those of other kinds are looked past. */
function sameEvent(earlier: readonly Merged[], kind: Kind, line: SourceLine): Merged | undefined {
  for (const event of earlier.slice(-4).reverse()) {
    const age = (line.time ?? 0) - (event.time ?? 0);
    if (isStart(kind) && isStart(event.kind)) {
      // A process logs its start once, and a ZooKeeper controller notices it at once.
      const isPrompt =
        line.text.includes('startup callback') ||
        event.lines.some(({ form }) => form === line.form);
      return age <= (isPrompt ? SAME_EVENT_MS : SAME_START_MS) ? event : undefined;
    }
    if (event.kind === kind) return age <= SAME_EVENT_MS ? event : undefined;
    if (!isStop(kind) || !isStop(event.kind)) break;
  }
  return undefined;
}
