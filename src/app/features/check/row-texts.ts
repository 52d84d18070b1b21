import type { Bounds, FixResult, RowId, SearchedRow } from '../../../check/result';
import { makesWritesNeedAll, type CheckSettings } from '../../../check/settings';
import { number } from '../../../i18n/format';
import { listed, paragraph, roundedDuration } from '../../../i18n/words';
import { checkRows as t } from './messages/check-rows';
import { choiceLabel, labelsOf } from './setting-choices';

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

/** A change and what it costs. `wasBlocked` says whether the row blocks writes even without the change. */
export function fixText(
  settings: CheckSettings,
  { change, writes, needsElr }: Extract<FixResult, { kind: 'found' }>,
  wasBlocked: boolean,
): string {
  const upgrade =
    needsElr && change.kafka !== undefined ? choiceLabel('kafka', change.kafka) : null;
  const changes = listed(
    labelsOf(change).map((label) => (label === upgrade ? t().versionWithElr(label) : label)),
  );
  if (makesWritesNeedAll(settings, change))
    return paragraph([t().fixFound(changes), t().fixNeedsAll]);
  return writes === 'blocked' && !wasBlocked
    ? t().fixFoundBlocking(changes)
    : t().fixFound(changes);
}

export function noFixText(id: RowId): string {
  return id === 'power-loss' ? t().noFixForPowerLoss : t().noFix;
}
