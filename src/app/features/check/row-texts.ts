import type { Bounds, RowId, SearchedRow } from '../../../check/result';
import { number } from '../../../i18n/format';
import { roundedDuration } from '../../../i18n/words';
import { checkRows as t } from './messages/check-rows';

const KEYS = {
  'rolling-restart': 'rollingRestart',
  'one-crash': 'oneCrash',
  'two-crashes': 'twoCrashes',
  'leader-isolated': 'leaderIsolated',
  'one-zone': 'oneZone',
  'one-disk': 'oneDisk',
  'alone-then-disk': 'aloneThenDisk',
  'lag-then-crashes': 'lagThenCrashes',
  'lag-then-disks': 'lagThenDisks',
  'power-loss': 'powerLoss',
} as const satisfies Record<RowId, string>;

export function failureName(id: RowId): string {
  return t()[KEYS[id]];
}

export function failureDescription(id: RowId): string {
  return t()[`${KEYS[id]}Description`];
}

export function triesFewerTimings({ interruptions, repairsAnywhere }: Bounds): boolean {
  return interruptions !== null || !repairsAnywhere;
}

export function shortBounds({ runsTried, bounds }: SearchedRow): string {
  const text = t().boundsInShort(number(runsTried), bounds.records, bounds.faults);
  return triesFewerTimings(bounds) ? `${text} · ${t().fewerTimings}` : text;
}

/** An unfinished search may have missed a worse case, unless it has already seen the worst. */
export function writesText({ verdict, writes, longestWaitMs }: SearchedRow): string {
  if (writes === 'blocked') return t().writesBlocked;
  if (verdict === 'unfinished') return t().writesUnknown;
  return writes === 'paused' ? t().writesPause(roundedDuration(longestWaitMs)) : t().writesContinue;
}
