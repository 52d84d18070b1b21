// A line's time is the last date with a year in its text, or else its JSON or CSV time, or else the time of the line
// above in the same file. A time without a zone counts as UTC. Lines without any time sort first, so an undated output
// in a file of its own comes before all logs, and no change between the two is explained or counted.

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';
const ZERO = 48;
const COLON = 58;
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/** `Mar 4, 2025 @ `, before the time of day. */
const NAMED_DATE = /(?<=([A-Z][a-z]{2})[a-z]{0,6} (\d\d?), (\d{4}),? (?:@ )?)/y;
/** What `date` and `watch` print: `Mar  4 10:15:02 UTC 2025`. */
const UNIX_DATE = /(?<=([A-Z][a-z]{2}) {1,2}(\d\d?) )[\d:]{8} (?:[A-Z]{3,5} )?(\d{4})(?![\w.-])/y;
const ZONE = / ?([+-])(\d\d):?(\d\d)(?!\d)|([+-])(\d\d)(?![\d:])/y;
const DATE_WORDS =
  /Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Ma[ry]|Apr|Ju[nl]|Aug|Sep|Oct|Nov|Dec|(?<=\d ?)(?:[AP]M ?)?(?:UTC|MSK|[A-Z]{2,4}T|[TZ])?/g;
const DATE_LABEL = /\b(?:at|as of|taken|captured|snapshot|describe|output|time)\b/gi;
const PRINTED_ZONE =
  /:\d\d:\d\d(?:[.,]\d+)?(?:(Z| ?[+-]\d\d:?\d\d|[+-]\d\d)| (UTC|MSK|[A-Z]{2,4}T|[A-Z]{3,5}(?= \d{4}$))\b)?/g;

/** The last date with a year and a time of day in the text, in milliseconds with a fraction. No zone means UTC. */
export function lastTimeIn(text: string, from = 0): number | null {
  let time: number | null = null;
  const last = text.length - 6;
  for (
    let at = text.indexOf(':', from + 2);
    at >= 0 && at <= last;
    at = text.indexOf(':', at + 1)
  ) {
    if (text.charCodeAt(at + 3) !== COLON) continue;
    time = timeAt(text, at - 2) ?? time;
    at += 3;
  }
  return time;
}

/** The time of `2025-03-04 10:15:02,123`, whose digits are known to be at `at`. */
export function timeOfStamp(codes: DataView, at: number): number | null {
  const year = 100 * digitPair(codes, at) + digitPair(codes, at + 2);
  const day = dayNumber(year, digitPair(codes, at + 5), digitPair(codes, at + 8));
  if (day === null) return null;
  const minutes = 60 * digitPair(codes, at + 11) + digitPair(codes, at + 14);
  const ms = 10 * digitPair(codes, at + 20) + codes.getUint8(at + 22) - ZERO;
  return day * DAY_MS + minutes * MINUTE_MS + 1000 * digitPair(codes, at + 17) + ms;
}

function digitPair(codes: DataView, at: number): number {
  return 10 * codes.getUint8(at) + codes.getUint8(at + 1) - 11 * ZERO;
}

/**
 * The zone of the last time of day in the text: `UTC`, `offset` for a number that `lastTimeIn` has applied, a name such as
 * `CST`, which is not applied because names are ambiguous, or an empty string.
 */
export function zoneIn(text: string): string {
  let zone = '';
  PRINTED_ZONE.lastIndex = 0;
  for (let match = PRINTED_ZONE.exec(text); match !== null; match = PRINTED_ZONE.exec(text))
    zone = match[1] === undefined ? (match[2] ?? '') : 'offset';
  return zone === 'GMT' ? 'UTC' : zone;
}

/** The time in a JSON or CSV field, which may also count seconds or milliseconds since 1970. */
export function timeOfField(value: unknown): number | null {
  if (typeof value !== 'string' && typeof value !== 'number') return null;
  const text = String(value);
  if (/^\d{13}$/.test(text)) return Number(text);
  return /^\d{10}(?:\.\d+)?$/.test(text) ? Number(text) * 1000 : lastTimeIn(text);
}

/** `at` is the first digit of `hh:mm:ss`. */
function timeAt(text: string, at: number): number | null {
  const seconds = (pair(text, at) * 60 + pair(text, at + 3)) * 60 + pair(text, at + 6);
  if (Number.isNaN(seconds)) return null;
  const day = numericDay(text, at) ?? namedDay(text, at);
  if (day === null) return null;
  let end = at + 8;
  let fraction = 0;
  if (text[end] === ',' || text[end] === '.') {
    let scale = 100;
    for (end++; end < text.length && isDigit(text.charCodeAt(end)); end++, scale /= 10) {
      fraction += (text.charCodeAt(end) - 48) * scale;
    }
  }
  return day * DAY_MS + seconds * 1000 - zoneOffsetMs(text, end) + fraction;
}

function numericDay(text: string, at: number): number | null {
  if (at < 11 || (text[at - 1] !== ' ' && text[at - 1] !== 'T')) return null;
  const separator = text[at - 4];
  if ((separator !== '-' && separator !== '/') || text[at - 7] !== separator) return null;
  const year = pair(text, at - 11) * 100 + pair(text, at - 9);
  return dayNumber(year, pair(text, at - 6), pair(text, at - 3));
}

function namedDay(text: string, at: number): number | null {
  NAMED_DATE.lastIndex = UNIX_DATE.lastIndex = at;
  const match = NAMED_DATE.exec(text) ?? UNIX_DATE.exec(text);
  if (match === null) return null;
  const [, month = '', day, year] = match;
  return dayNumber(Number(year), MONTHS.indexOf(month) / 3 + 1, Number(day));
}

function zoneOffsetMs(text: string, at: number): number {
  if (at >= text.length || text[at] === ']') return 0;
  ZONE.lastIndex = at;
  const match = ZONE.exec(text);
  if (match === null) return 0;
  const minutes = Number(match[2] ?? match[5]) * 60 + Number(match[3] ?? 0);
  return ((match[1] ?? match[4]) === '-' ? -minutes : minutes) * MINUTE_MS;
}

/** Days since 1970. Counting years from March puts the leap day at their end. */
function dayNumber(year: number, month: number, day: number): number | null {
  if (!(year >= 1970 && month >= 1 && month <= 12 && day >= 1 && day <= 31)) return null;
  const years = month > 2 ? year : year - 1;
  const leapDays = (years >> 2) - ((years / 100) | 0) + ((years / 400) | 0);
  const dayOfYear = (((153 * ((month + 9) % 12) + 2) / 5) | 0) + day - 1;
  return years * 365 + leapDays + dayOfYear - 719_468;
}

function pair(text: string, at: number): number {
  const tens = text.charCodeAt(at);
  const ones = text.charCodeAt(at + 1);
  return isDigit(tens) && isDigit(ones) ? (tens - 48) * 10 + ones - 48 : NaN;
}

function isDigit(code: number): boolean {
  return code >= 48 && code <= 57;
}

/** Whether a line has only a date, as `date` prints it, perhaps with a label such as “taken at”. */
export function isBareDate(text: string): boolean {
  return (
    text.length <= 80 &&
    !/\p{L}/u.test(text.replace(DATE_LABEL, '').replace(DATE_WORDS, '')) &&
    lastTimeIn(text) !== null
  );
}
