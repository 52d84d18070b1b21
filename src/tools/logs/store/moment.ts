import type { Line } from '../forms/line';
import { isBareDate, zoneIn } from '../text/time';

/** Time zones range from UTC−12 to UTC+14. */
const WIDEST_ZONE_GAP_MS = 26 * 3_600_000;
const LOG_LEVEL = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;

/** When a line was printed, and where it is in the input. */
export interface Moment {
  readonly time: number | null;
  /** As `zoneIn` gives it. */
  readonly zone: string;
  readonly file: number;
  readonly line: number;
}

/** A date in a ticket or a login banner says nothing about when the lines below it were printed. */
export function momentOf(line: Line): Moment {
  const { timeInherited, datedBy, file, number } = line;
  const isClock =
    !timeInherited || hasTimeOfLog(line) || isBareDate(datedBy) || datedBy.includes('--describe');
  const time = isClock ? line.time : null;
  return { time, zone: time === null ? '' : zoneIn(datedBy), file, line: number };
}

/** Whether the time is only that of a log line further up. */
export function hasTimeOfLog({ timeInherited, datedBy }: Line): boolean {
  return timeInherited && LOG_LEVEL.test(datedBy);
}

/** Whether the times prove the order. Times in zones that cannot be compared must be further apart than any two zones. */
export function isProvenBefore(one: Moment, other: Moment): boolean {
  if (one.time === null || other.time === null) return false;
  return one.time + (areComparable(one, other) ? 0 : WIDEST_ZONE_GAP_MS) < other.time;
}

/** Whether `one` comes first in the input, and the times do not speak against that order. */
export function isGivenBefore(one: Moment, other: Moment): boolean {
  const isUtcAndLater = other.zone === 'UTC' && isProvenBefore({ ...other, zone: '' }, one);
  const isAbove = (one.file - other.file || one.line - other.line) < 0;
  return isAbove && !isUtcAndLater && !isProvenBefore(other, one);
}

function areComparable(one: Moment, other: Moment): boolean {
  return one.zone === other.zone || (isAbsolute(one) && isAbsolute(other));
}

export function isAbsolute({ zone }: Moment): boolean {
  return zone === 'UTC' || zone === 'offset';
}
