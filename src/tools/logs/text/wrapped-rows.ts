// Joins the lines of describe and kcat output that a terminal or a mail program has wrapped:
//
//   Topic: t  Partition: 0  Leader: 101  Replicas: 101,102  Isr: 101,1
//   02  Elr:
//
// A row has so few words that a line which continues it can be told from any other.

const LABELS = [
  'Partition:',
  'Leader:',
  'Replicas:',
  'Isr:',
  'AddingReplicas:',
  'RemovingReplicas:',
  'LastKnownElr:',
  'Elr:',
  'Offline:',
  'LiveObservers:',
  'Observers:',
  'partition',
  'leader',
  'replicas:',
  'isrs:',
];
const WORDS = [...LABELS, 'none', 'N/A', '-1'];
const LABEL = new RegExp(LABELS.join('|'), 'g');
const WHOLE_WORDS = new RegExp(
  String.raw`^(?:${[...LABELS, 'none', 'N/A'].join('|')}|(?<=eader:?)-1|[\d,])*`,
);
const ROW_START = /Partition:|partition \d+, /;
const HEADER = /TopicId:|PartitionCount:/;
/** No line is joined beyond this many characters. */
export const LONGEST = 4000;

export function isToolLine(text: string): boolean {
  return text.includes('Topic:') || text.includes(', leader ');
}

/** A line without the marks of a quoted reply. */
export function unquoted(text: string): string {
  return text.replace(/^(?:> ?)+/, '');
}

/** The two lines as one, or null if `next` does not continue the row or the header. */
export function joined(text: string, next: string): string | null {
  if (isToolLine(next) || text.length + next.length > LONGEST) return null;
  const rest = unquoted(next);
  const start = text.search(ROW_START);
  if (start < 0) return HEADER.test(text) ? joinedHeader(text, rest) : null;
  // kcat ends a row with the partition's error.
  if (/^[\d, ]*Broker: /.test(rest)) return text.includes(', leader ') ? text + rest : null;
  if (/^\s*partition/.test(rest) || (/^\s*\d/.test(rest) && hasFullIsr(text) === true)) return null;
  const row = (text.slice(start) + rest).replace(/\s/g, '');
  const unfinished = row.replace(WHOLE_WORDS, '');
  if (!WORDS.some((word) => word.startsWith(unfinished))) return null;
  return (
    text.slice(0, start) +
    row.replace(LABEL, ' $& ').replaceAll('ingReplicas', 'ing Replicas').trim()
  );
}

/** Whether a line that ends in an ISR lists every replica there. Null for any other line. */
export function hasFullIsr(text: string): boolean | null {
  const [, replicas, isr = ''] =
    /replicas:([\d,\s]*)isrs?:([\d,\s]*)$/i.exec(text.slice(-LONGEST)) ?? [];
  return replicas === undefined
    ? null
    : isr.replace(/\D/g, '').length >= replicas.replace(/\D/g, '').length;
}

function joinedHeader(text: string, rest: string): string | null {
  const whole =
    text + (/^(?:PartitionCount|ReplicationFactor|Configs):/.test(rest) ? ' ' : '') + rest;
  if (!text.includes('Configs:'))
    return /(?:Count|Factor|Configs):/.test(whole.slice(text.length - 8)) ? whole : null;
  return /^ ?[\w.,=-]+\s*$/.test(rest) ? whole : null;
}
