/** The contents of the producer's and the consumer's cards for simulated clients: the outcomes that their applications see. */
import type {
  ConsumerClientView,
  ProducedRecordView,
  ProducerClientView,
} from '#core/clients-view';
import type { SimulationEvent } from '#core/event';
import type { PartitionIndex } from '#core/ids';
import type { FrameView } from '#core/view';
import { ended, paragraph, series } from '#i18n/words';
import { zoneName } from '#i18n/zone-name';
import t from '#texts/applications';
import cards from '#texts/cards';
import stage from '#texts/stage';
import type { CardContent, Row } from './cards';
import { plainRow, valuesText } from './clients';
import type { Line, Tone } from './labels';
import { readReplicaRow, type Partitions } from './read-replicas';
import { seconds } from './replicas';

/** How many records the producer's card lists. It lists fewer when it also shows a record's errors, which need two more rows. */
const RECORD_ROWS = { plain: 5, withErrors: 3 };
/** The producer's card stays at least this many rows high, so that it does not resize as records come and go. */
const STEADY_ROWS = 2;
const VALUES_READ = 6;

function stateOf({ state, retries, offset }: ProducedRecordView): Line {
  const line = (text: string, tone: Tone): Line => ({ text, tone, bold: true });
  // With acks=0, the callback reports success without any response.
  const isSentOnly = offset === -1;
  if (state === 'lost') return line(isSentOnly ? cards().sentAndLost : cards().lost, 'bad');
  if (state === 'failed') return line(t().failed, 'bad');
  if (state === 'retrying' || state === 'blocked') return line(t()[state], 'warn');
  if (state !== 'acknowledged') return line(t()[state], 'ink2');
  if (isSentOnly) return line(t().sent, 'ink2');
  return line(retries > 0 ? t().afterRetries(retries) : cards().acknowledged, 'ok');
}

/** The broker's error that the application never sees, because the producer retries or reports a timeout instead. */
function hiddenError({ state, exception, brokerError }: ProducedRecordView): string | null {
  return state === 'retrying' || exception === 'TimeoutException' ? brokerError : null;
}

function describeRecord(record: ProducedRecordView): string {
  const hidden = hiddenError(record);
  return paragraph([
    t().record(valuesText([record.value]), stateOf(record).text),
    ...(record.exception === null ? [] : [t().gets(record.exception)]),
    ...(hidden === null ? [] : [t().hides(hidden)]),
  ]);
}

function rateOf({ intervalMs }: ProducerClientView): string {
  return intervalMs === 0 ? t().onCommand : t().rate(seconds(intervalMs));
}

/** The producer card's subtitle. A card that lists manually sent requests keeps showing acks after a producer is added. */
function subtitleOf(producer: ProducerClientView, hasRequests: boolean): string {
  if (producer.intervalMs > 0) return rateOf(producer);
  const acks = String(producer.settings['acks']);
  if (hasRequests || acks === '0' || acks === '1') return `acks=${acks}`;
  return producer.settings['enable.idempotence'] === true ? t().idempotent : t().notIdempotent;
}

/** The record that an event acknowledges. It is built from the event, because the view lists only a producer's newest records. */
function acknowledgedBy(event: SimulationEvent | null): ProducedRecordView | null {
  if (event?.type !== 'RecordAcknowledged') return null;
  const { record: id, value, retries, offset, partition = 0 } = event;
  const outcome = { state: 'acknowledged', exception: null, brokerError: null } as const;
  return { id, value, partition, retries, offset, ...outcome };
}

/** The records that the producer's card lists, the most important first. `troubled` is the record whose errors are shown. */
function recordsOf(
  producers: readonly ProducerClientView[],
  subject: ProducedRecordView | null = null,
): {
  records: readonly ProducedRecordView[];
  troubled: ProducedRecordView | undefined;
} {
  const newest = producers.flatMap(({ records }) => records).sort((a, b) => b.id - a.id);
  const [troubled] = producers.flatMap(({ records, lastFailure, oldestPending }) => {
    // A failed record stays on the card until it has left the newest records and a later write is acknowledged.
    const hasRecovered = records.some(({ state }) => state === 'acknowledged');
    if (lastFailure !== null && (!hasRecovered || records.some(({ id }) => id === lastFailure.id)))
      return [lastFailure];
    return oldestPending?.state === 'retrying' ? [oldestPending] : [];
  });
  const count = troubled === undefined ? RECORD_ROWS.plain : RECORD_ROWS.withErrors;
  const lost = newest.filter(({ state }) => state === 'lost').slice(0, Math.floor(count / 2));
  const named = subject === null ? [] : [newest.find(({ id }) => id === subject.id) ?? subject];
  const all = [...named, ...(troubled === undefined ? [] : [troubled]), ...lost, ...newest];
  const records = all.filter(({ id }, index) => all.findIndex((one) => one.id === id) === index);
  return { records: records.slice(0, count), troubled };
}

function describeProducers(producers: readonly ProducerClientView[]): string {
  const { records } = recordsOf(producers);
  return paragraph([
    ...producers.map((one) => t().producerSummary(one.name, rateOf(one), one.pending)),
    ...records.toSorted((a, b) => a.id - b.id).map(describeRecord),
  ]);
}

/**
 * Adds the simulated producers' records to `handMade`, the card of manually sent requests, and keeps only its newest request. If
 * rows must be dropped, the record that `event` acknowledges is dropped last.
 */
export function withProducers(
  handMade: CardContent,
  { clients }: FrameView,
  given: {
    namesError: boolean;
    event: SimulationEvent | null;
    /** Adds a record's partition to its outcome. */
    outcomeIn?: (outcome: Line, partition: PartitionIndex) => Line;
  },
): CardContent {
  const { namesError, event, outcomeIn } = given;
  const { producers = [] } = clients ?? {};
  const [first] = producers;
  if (first === undefined) return handMade;
  const subject = acknowledgedBy(event);
  const { records, troubled } = recordsOf(producers, subject);
  const outcomeOf = (record: ProducedRecordView): Line =>
    outcomeIn?.(stateOf(record), record.partition) ?? stateOf(record);
  const sorted = records.toSorted((a, b) => a.id - b.id);
  const isAlike = (record: ProducedRecordView, next: ProducedRecordView | undefined): boolean =>
    first.intervalMs > 0 &&
    next?.id === record.id + 1 &&
    [record, next].every((each) => each !== troubled && each.id !== subject?.id) &&
    outcomeOf(record).text === outcomeOf(next).text;
  // A producer that sends at an interval has one row for consecutive records with the same outcome, keyed by the newest record.
  const rowsOf = (record: ProducedRecordView): Row[] => {
    const place = sorted.indexOf(record);
    if (isAlike(record, sorted[place + 1])) return [];
    const before = sorted
      .slice(0, place)
      .findLastIndex((each, at) => !isAlike(each, sorted[at + 1]));
    const alike = sorted.slice(before + 1, place + 1);
    // An acknowledged row names only its newest record, because a range of values would not fit on the line.
    const named = record.state === 'acknowledged' ? [record] : alike;
    const values = named.map(({ value }) => valuesText([value]));
    const error = (text: string | null, tone: Tone): Line[] =>
      text === null || record !== troubled ? [] : [{ text, tone }];
    const tooltip = paragraph(alike.map(describeRecord));
    const notes = error(namesError ? hiddenError(record) : null, 'warn');
    return [
      {
        key: `record-${record.id}`,
        name: {
          text: values.length > 1 ? `${values[0]}–${values.at(-1)}` : values.join(),
          mono: true,
          bold: true,
          size: 15,
        },
        value: outcomeOf(record),
        notes: error(record.exception, 'bad'),
        tooltip,
      },
      ...(notes.length === 0
        ? []
        : [{ ...plainRow('hidden', t().lastError), notes, isOnlyNotes: true, tooltip }]),
    ];
  };
  const newest = handMade.rows.filter(({ selection }) => selection !== undefined).slice(-1);
  const heading: Line | null =
    producers.length === 1 ? { text: subtitleOf(first, newest.length > 0), tone: 'ink2' } : null;
  // A request's row names its own acks if they differ from the producer's acks in the heading.
  const ownAcks = handMade.subtitle;
  const differs =
    ownAcks && heading?.text.startsWith('acks=') === true && ownAcks.text !== heading.text;
  const request = newest.map((row) =>
    differs ? { ...row, notes: [ownAcks, ...(row.notes ?? [])] } : row,
  );
  const byPriority = [
    ...records.slice(0, 1).flatMap(rowsOf),
    ...request,
    ...records.slice(1).flatMap(rowsOf),
  ];
  return {
    ...handMade,
    subtitle: differs && records.length === 0 ? ownAcks : heading,
    description: describeProducers(producers),
    ...(records.length > 0 && {
      rows: [...request, ...sorted.flatMap(rowsOf)],
      priority: byPriority.map(({ key }) => key),
      ...(first.intervalMs > 0 && { leastRows: STEADY_ROWS }),
    }),
  };
}

function lastRead({ records }: ConsumerClientView): string {
  const values = records.slice(-VALUES_READ).map(({ value }) => value);
  const texts = values.map((_, first) => valuesText(values.slice(first)));
  // The newest values that fit beside the row's name, or else all of them on a line of their own.
  return (
    texts.slice(0, -2).find((text) => text.replaceAll(' ', '').length < VALUES_READ) ??
    texts[0] ??
    cards().nothing
  );
}

function describeConsumer(frame: Partitions, consumer: ConsumerClientView): string {
  const { name, position, exception } = consumer;
  const { value, notes = [] } = readReplicaRow(frame, consumer) ?? {};
  const source = value === undefined ? [] : [series([value, ...notes].map(({ text }) => text))];
  return paragraph([
    t().consumerSummary(name, lastRead(consumer), position ?? t().unknown),
    ...source.map((text) => ended(cards().field(t().readsFrom, text))),
    ...(exception === null ? [] : [t().gets(exception)]),
  ]);
}

/** Adds the simulated consumers to `handMade`, the card of manually sent reads, and keeps only its row for a new response. */
export function withConsumers(handMade: CardContent, frame: Partitions): CardContent {
  const { consumers = [] } = frame.view.clients ?? {};
  if (consumers.length === 0) return handMade;
  const rows = consumers.flatMap((consumer, index): Row[] => {
    const { name, position, exception } = consumer;
    const suffix = index === 0 ? '' : `-${name}`;
    const row = (key: string, text: string, value: string | number): Row =>
      plainRow(key + suffix, consumers.length === 1 ? text : cards().field(name, text), value);
    const failure = (text: string): Row => ({
      key: `exception${suffix}`,
      name: { text, tone: 'bad' },
      tooltip: t().gets(text),
    });
    const source = readReplicaRow(frame, consumer);
    return [
      ...(exception === null ? [] : [failure(exception)]),
      ...(source === null
        ? []
        : [{ ...source, ...row(source.key, source.name.text, source.value?.text ?? '') }]),
      row('last-read', cards().lastRead, lastRead(consumer)),
      row('next-offset', t().nextOffset, position ?? t().unknown),
    ];
  });
  const rack = consumers.length === 1 ? consumers[0]?.settings['client.rack'] : undefined;
  return {
    ...handMade,
    ...(rack !== undefined && {
      subtitle: { text: stage().zone(zoneName(String(rack))), tone: 'ink2' },
    }),
    description: paragraph(consumers.map((consumer) => describeConsumer(frame, consumer))),
    rows: [...handMade.rows.filter(({ key }) => key === 'read'), ...rows],
  };
}

/** Sentences about the producers and consumers; none if the run has none. */
export function describeApplications(frame: Partitions): readonly string[] {
  const { producers = [], consumers = [] } = frame.view.clients ?? {};
  return [
    ...(producers.length === 0 ? [] : [describeProducers(producers)]),
    ...consumers.map((consumer) => describeConsumer(frame, consumer)),
  ];
}
