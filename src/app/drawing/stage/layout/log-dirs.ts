/** The notes about a broker's log directories. A broker with one healthy log directory has none. */
import { hasHalted, logDirOf, type LogDirView, type SlowIoView } from '#core/log-dir-view';
import type { FrameView } from '#core/view';
import t from '#texts/log-dirs';
import type { Tone } from './labels';
import { note, type Note } from './note';
import { isDown, seconds, type Broker } from './replicas';

export interface DiskTrouble {
  readonly tone: Tone;
  /** Alternative texts for the problem, the longest first. */
  readonly wordings: readonly [string, ...string[]];
  /** A few words on why the broker's state does not match its disk's, such as a fault not yet noticed; null if they match. */
  readonly remark: string | null;
}

/** What is wrong with one of a broker's directories; null if nothing is. */
export function troubleIn(broker: Broker, dir: number): DiskTrouble | null {
  const { logDirs = [] } = broker;
  const { fault = null, delayMs = 0, isOffline = false } = logDirs[dir] ?? {};
  const state = fault ?? (isOffline ? 'repaired' : delayMs > 0 ? 'slow' : null);
  if (state === null) return null;
  const isUnnoticed = fault !== null && !isOffline && !isDown(broker);
  return {
    remark: state === 'repaired' ? t().needsRestartShort : isUnnoticed ? t().notNoticedShort : null,
    tone: fault === null ? 'warn' : 'bad',
    wordings: logDirs.length > 1 ? [t()[`${state}One`](dir), t()[state]] : [t()[state]],
  };
}

/** What is wrong with the log directory that holds the broker's replica of the partition; null if nothing is. */
export function replicaTrouble(broker: Broker): DiskTrouble | null {
  const isInNone = broker.logDir === undefined && broker.logDirs?.length !== 1;
  return isInNone ? null : troubleIn(broker, broker.logDir ?? 0);
}

/** The problems of all of a broker's log directories. */
export function troublesOf(broker: Broker): readonly DiskTrouble[] {
  return broker.logDirs?.flatMap((_, dir) => troubleIn(broker, dir) ?? []) ?? [];
}

function consequenceOf(broker: Broker, { fault, isOffline, delayMs }: LogDirView): string[] {
  if (fault === null) return [isOffline ? t().needsRestart : t().perFetch(seconds(delayMs))];
  if (hasHalted(broker)) return [t().brokerHalted];
  return isDown(broker) ? [] : [isOffline ? t().brokerRuns : t().notNoticed];
}

/** Texts for what a replica is doing while a fetch waits for a slow disk. The slow disk may be another log directory's. */
export function slowIoWordings(
  { logDirs }: Broker,
  { operation, logDir = 0 }: { operation: SlowIoView['operation']; logDir?: number | undefined },
): readonly [string, ...string[]] {
  return logDirs?.[logDir]?.delayMs === 0 ? [t().waits, t().waitsShort] : [t()[operation]];
}

export function logDirNotes(view: FrameView): readonly Note[] {
  return view.brokers.flatMap((broker): Note[] => {
    const { brokerId, logDir, slowIo } = broker;
    const kind = { testId: 'log-dir', highlight: 'logDirs' } as const;
    if (slowIo !== undefined) {
      const { operation, startMs, dueMs } = slowIo;
      const ring = Math.min(1, (view.nowMs - startMs) / Math.max(1, dueMs - startMs));
      const doing = slowIoWordings(broker, { operation, logDir });
      const words = [doing[0], t().takes(seconds(dueMs - startMs))];
      return [note(brokerId, { ...kind, tone: 'warn', ring, lasts: 'quiet' }, words, ...doing)];
    }
    // A halted broker names the log directory that stopped it, even if its replica is in another directory.
    const isHalted = hasHalted(broker);
    const trouble = isHalted ? troubleIn(broker, 0) : replicaTrouble(broker);
    const dir = isHalted ? broker.logDirs?.[0] : logDirOf(broker);
    if (trouble === null || dir === undefined) {
      const place = logDir === undefined ? [] : [t().inDirectory(logDir)];
      return place.map((words) => note(brokerId, { ...kind, tone: 'accent' }, words));
    }
    const { tone, wordings } = trouble;
    // The note is permanent only if the directory is offline or the broker is down. Otherwise the row's head names the fault.
    const lasts = dir.isOffline || isDown(broker) ? ({ lasts: 'always' } as const) : {};
    const longest = [wordings[0], ...consequenceOf(broker, dir)];
    return [note(brokerId, { ...kind, ...lasts, tone }, longest, ...wordings)];
  });
}
