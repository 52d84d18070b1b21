/** Recognizes the known messages. It loads none of their texts, because a worker runs it over whole logs. */
import { KeywordFinder } from '../text/keywords';
import { GENERAL, KEYWORDS, type MessageName } from './keywords';

export type { MessageName };

export interface MessageMatch {
  readonly name: MessageName;
  /** As `topic-0`. Null if the line names none, or a list of them. */
  readonly partition: string | null;
  /** Neither Kafka nor a client library wrote the partition, so it may be something else, as in `message [17]`. */
  readonly isGuess: boolean;
}

export const MESSAGE_KEYWORDS: readonly {
  readonly name: MessageName;
  readonly keywords: readonly string[];
}[] = (Object.keys(KEYWORDS) as MessageName[]).map((name) => ({ name, keywords: KEYWORDS[name] }));

/** A longer keyword comes first, because NOT_ENOUGH_REPLICAS_AFTER_APPEND also contains NOT_ENOUGH_REPLICAS. */
const MOST_SPECIFIC_FIRST = MESSAGE_KEYWORDS.flatMap(({ name, keywords }) =>
  keywords.map((keyword) => ({ name, keyword })),
).sort(
  (one, other) =>
    Number(GENERAL.has(one.name)) - Number(GENERAL.has(other.name)) ||
    other.keyword.length - one.keyword.length,
);

const TOPIC = String.raw`([\w.-]{1,249})`;
const BEFORE_PARTITION = String.raw`[Pp]artition[ =]|records to |record\(s\) for |Truncating |change for |local leader |recovered for |including \[(?=[\w.-]+\])|from node \d+ for `;
/** Each captures a topic and a partition's number. */
const PARTITION_FORMS = [
  // Kafka 4 may put the topic's ID in front.
  new RegExp(String.raw`(?:${BEFORE_PARTITION})(?:[\w-]{22}:)?${TOPIC}-(\d+)(?![\w-]|\.\w)`),
  // Before Kafka 1.0.
  new RegExp(String.raw`(?:[Pp]artition|for) \[${TOPIC},(\d+)\]`),
  new RegExp(String.raw`Topic: ${TOPIC}\s+Partition: (\d+)`),
  // librdkafka's own log, after its name for the client, the thread or the broker.
  new RegExp(
    String.raw`(?:#(?:producer|consumer)-\d+\||\[thrd:|:\d+/\d+(?=: )).*?(?::|[Tt]opic) ${TOPIC} \[(\d+)\]`,
  ),
  // The Go client's TopicPartition. Looking behind a bracket is many times faster than trying every word.
  new RegExp(String.raw`\[(?<=(?<![\w.-])${TOPIC}\[)(\d+)\]@`),
];
/** An application's own words around librdkafka's error. Brokers write lists of replicas in the same way, and syslog a process id. */
const GUESSED_PARTITION = new RegExp(String.raw`(?<![\w.-])${TOPIC}(?: |(?!\[\d+\]: ))\[(\d+)\]`);
const LIBRDKAFKA = /rdkafka#|\b(?:Broker|Local): /;

/** A keyword's value lists the keywords that can begin where it does, by rank in `MOST_SPECIFIC_FIRST`. */
let finder: KeywordFinder<number[]> | undefined;

/** The most specific known message in a line. */
export function messageIn(line: string): MessageMatch | null {
  const name = nameIn(line);
  if (name === undefined) return null;
  const named = partitionIn(line, PARTITION_FORMS);
  const guess =
    named === null && LIBRDKAFKA.test(line) ? partitionIn(line, [GUESSED_PARTITION]) : null;
  return { name, partition: named ?? guess, isGuess: guess !== null };
}

function nameIn(line: string): MessageName | undefined {
  finder ??= new KeywordFinder(
    MOST_SPECIFIC_FIRST.map(({ keyword }) => [keyword, ranksAt(keyword)]),
  );
  let best = MOST_SPECIFIC_FIRST.length;
  for (let at = finder.find(line, 0); at >= 0; at = finder.find(line, at + 1))
    for (const rank of finder.found?.value ?? [])
      if (rank < best && line.startsWith(MOST_SPECIFIC_FIRST[rank]?.keyword ?? '', at)) best = rank;
  return MOST_SPECIFIC_FIRST[best]?.name;
}

function ranksAt(word: string): number[] {
  return MOST_SPECIFIC_FIRST.flatMap(({ keyword }, rank) =>
    keyword.startsWith(word) || word.startsWith(keyword) ? rank : [],
  );
}

function partitionIn(line: string, forms: readonly RegExp[]): string | null {
  for (const form of forms) {
    const [, topic, number] = form.exec(line) ?? [];
    if (topic !== undefined) return `${topic}-${number}`;
  }
  return null;
}
