import { LIMITS } from '../limits';

export const TOPIC = String.raw`[\w.-]{1,249}`;
/** `t-0`, or `[t,0]` in old versions. `partitionName` turns both into the first. */
export const PARTITION = String.raw`(?:${TOPIC}-\d{1,9}(?![\w-])|\[${TOPIC},\d{1,9}\])`;
/** A UUID in base64. The one of all zeros means none. */
export const TOPIC_ID = String.raw`(?!A{22})[\w-]{22}(?![\w-])`;
/** One or more broker ids. */
export const LIST = String.raw`\d{1,10}(?:, ?\d{1,10}){0,${LIMITS.brokersPerList - 1}}`;

/** A pattern that matches only at a given position, so that no line is searched more than once. */
export function sticky(parts: TemplateStringsArray, ...values: string[]): RegExp {
  return new RegExp(String.raw(parts, ...values), 'y');
}

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

export function partitionName(printed: string): string {
  return printed.startsWith('[') ? printed.slice(1, -1).replace(',', '-') : printed;
}

export function numberOrNull(digits: string | undefined): number | null {
  return digits === undefined ? null : numberOf(digits);
}

/** The same as `Number`, but several times faster for a few digits. */
export function numberOf(text: string): number {
  if (text.length > 15) return Number(text);
  let value = 0;
  for (let at = 0; at < text.length; at++) {
    const digit = text.charCodeAt(at) - 48;
    if (digit < 0 || digit > 9) return Number(text);
    value = 10 * value + digit;
  }
  return value;
}

const CUT_OFF = /,\s*$|,? ?(?:\.\.\.|…|\[trunc|[>$]$)|,?[ \t]+,?\d+(?:[,\s]|$)/y;

/** Whether the list that ends at this position is visibly incomplete. */
export function isCutOff(text: string, end: number): boolean {
  CUT_OFF.lastIndex = end;
  return CUT_OFF.test(text);
}

const PARTITION_PREFIX = sticky`(?<=(\[Partition (${TOPIC}-\d{1,9}) broker=(\d+)\]:?\s+|Partition (\[${TOPIC},\d{1,9}\]) on broker (\d+):\s+))`;
const NODE_PREFIX = sticky`(?<=(?:\[(?:Broker|Controller|QuorumController) (?:id=)?(\d+)(?: epoch=\d+)?\]:?|Broker (\d+))\s+)`;

export interface PartitionPrefix {
  readonly text: string;
  readonly partition: string;
  readonly broker: number;
}

/** `[Partition t-0 broker=1] `, or its form before 1.0, just before the position. `likely` is tried first. */
export function partitionPrefix(
  text: string,
  at: number,
  likely: PartitionPrefix | null = null,
): PartitionPrefix | null {
  if (likely !== null && text.endsWith(likely.text, at)) return likely;
  const match = matchAt(PARTITION_PREFIX, text, at);
  if (match === null) return null;
  return {
    text: match[1] ?? '',
    partition: match[2] ?? partitionName(match[4] ?? ''),
    broker: numberOf(match[3] ?? match[5] ?? ''),
  };
}

/** The id in `[Broker id=1] ` or a controller's prefix, just before the position. */
export function writerBefore(text: string, at: number): number | null {
  const match = matchAt(NODE_PREFIX, text, at);
  return numberOrNull(match?.[1] ?? match?.[2]);
}

/** Whether a row's ISR ends in the first digits of a replica's id, or before its first member. */
export function endsInsideIsr(leader: number, replicas: string, isr: string): boolean {
  if (isr.length >= replicas.length) return false;
  if (isr === '') return leader >= 0;
  const last = isr.slice(isr.lastIndexOf(',') + 1).trim();
  const ids = replicas.split(/, ?/);
  return !ids.includes(last) && ids.some((id) => id.startsWith(last));
}

const WITH_TOPIC_ID = sticky` with topic (?:id|ID) (?:Some\(|Optional\[)?(${TOPIC_ID})`;

/** The id in ` with topic id Some(…)` at the position. */
export function topicIdAt(text: string, at: number): string | undefined {
  return matchAt(WITH_TOPIC_ID, text, at)?.[1];
}

/** KRaft's own log, which no tool lists among the topics. */
export const METADATA_PARTITION = '__cluster_metadata-0';
