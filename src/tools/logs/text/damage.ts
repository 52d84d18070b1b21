/**
 * Tells a damaged line about replication from a line about something else.
 *
 * Colours, e-mail quoting, HTML entities and backslash escapes are repaired elsewhere, and wrapped rows of describe or
 * kcat output are joined, as are a warning and the indented parts of any log line. Any other wrapped log line, or one that is cut off or has
 * no partition number, is reported and rules out every yes.
 * A line that only may be cut off is read as it is, with a notice.
 */
import type { Damage } from '../evidence';

const ROW =
  /Topic:.{1,300}Partition:\s*\d*\s*(?:L|$)|Leader:.{1,40}Replicas:|Replicas:.{0,200}Isr:|, replicas:.{0,200}isr|partition \d+, leader -?\d+, rep/;
/** The beginnings of messages that are always read when they are whole. */
const MESSAGE = new RegExp(
  [
    /(?:Shrinking|Expanding) ISR(?: f|\s*$)|ISR updated(?: [tf]|\s*$)|Cached zkVersion(?: \[|\s*$)/,
    /starts at [Ll]eader [Ee]poch|UNCLEAN partition change|Selected new leader and ISR|[Cc]ached leader info/,
    /size of the current ISR|Number of insync replicas|will be under-replicated|Fencing broker|Broker failure callback/,
    /Starting controlled shutdown|Shutting down broker|KafkaServer id=\d+\] (?:started|shut down completed)|New broker startup callback/,
    /(?<!ControllerServer id=\d+\] )Transition from STARTED to SHUTTING_DOWN|has requested and been granted|to shut down has been granted/,
    /Stopping serving (?:replicas|logs) in dir|Shutdown broker because all log dirs|Registering a new incarnation/,
    /Truncating \S{1,249}-\d+ to offset \d+ below high watermark \d/,
    /Changed partition(?!.{0,400}(?:assigned replicas|to (?:Offline|NonExistent)))|Replayed PartitionRecord/,
    /Skipped the become-(?!\w+ state change (?:after|with|since))|_RECORD"|PartitionCount:|^[\s>]*Topic:.{1,300}TopicId:/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
const UNNUMBERED =
  /\[Partition (?!\S{1,249}-\d+ )\S{1,249} broker=|(?:Leader|Follower|change for) (?!\S{1,249}-\d+ )\S{1,249} (?:starts at|with topic)|of \d+ for partition (?!\S{1,249}-\d)\S/;
const OMISSION =
  /^[\s>#/[(<-]*(?:\.{3}|…|snip\b|etc\b|and so on)|\b(?:\d+|many) (?:more|other|further)(?: (?:lines|rows|topics|partitions)|\W*$)|\+\d+ lines|^\W*(?:\w+ ){0,4}(?:omitted|truncated|snipped|elided|skipped)(?: for \w+)?\W*$|^lines \d+-\d+|省略/i;
const DEFAULT_LAYOUT = /\d,\d{3}\] [A-Z]{4,5} /;

/** What is wrong with a line that has a keyword and was not recognised. */
export function damageOf(text: string): Damage | null {
  if (MESSAGE.test(text)) return UNNUMBERED.test(text) ? 'noPartitionNumber' : 'cutOff';
  return isRow(text) ? 'cutOff' : null;
}

export function hasMessage(text: string): boolean {
  return MESSAGE.test(text);
}

/** Whether a line is the end of a row whose beginning is missing. */
export function isTailOfRow(text: string): boolean {
  return /^[\s>]*(?:[a-z]{0,7}:)?[\d,\s]{0,80}(?:Isr:|isrs:|(?:LastKnown)?Elr:)/.test(
    text.slice(0, 120),
  );
}

export function isRow(text: string): boolean {
  return ROW.test(text);
}

/** Whether a message ends in a number, which the next line may continue. */
export function endsInNumber(text: string): boolean {
  const last = text.charCodeAt(text.length - 1);
  return last >= 48 && last <= 57 && MESSAGE.test(text);
}

export function continuesNumber(next: string): boolean {
  return /^(?:[\d,]+(?:$|[\]).](?!\d)| \(| and | with |, )|\.(?: |$))/.test(next);
}

/** Kafka's default layout ends with the logger, so such a line that ends in a number has lost something. */
export function hasDefaultLayout(text: string): boolean {
  return DEFAULT_LAYOUT.test(text);
}

/** Whether a line below a tool's row is the stump of another one, or says that some were left out. */
export function isStump(text: string): boolean {
  return (
    OMISSION.test(text) ||
    /^[\s>]*(?:Topic:|topic "|partition \d|(?:T|To|Top|Topi|Topic|[[(<]?(?:\.{3,}|…|snip|truncated)[\])>]?|--More--.*)\s*$)/.test(
      text,
    )
  );
}

/** Whether a line break splits the words by which a message is found. */
export function splitsMessage(line: string, next: string): boolean {
  if (/payload: ?$/.test(line.slice(-9)) && next.startsWith('{')) return true;
  const [end, start] = [line.slice(-80), next.slice(0, 45)];
  return (
    (MESSAGE.test(end + start) || MESSAGE.test(`${end} ${start}`)) &&
    !MESSAGE.test(end) &&
    !MESSAGE.test(start)
  );
}
