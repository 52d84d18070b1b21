/** The producer's and the consumer's cards. They list what the applications see, and what was lost without their knowing. */
import type { ConsumerClientView, ProducedRecordView } from '#sim/core/clients-view';
import type { BrokerId } from '#base/ids';
import type { RecordValue } from '#sim/core/log';
import { hasFailed, isMissing, storedValuesOf } from '#sim/core/produce-requests';
import { brokerOf, type TrackedProduce } from '#sim/core/view';
import { series } from '#base/i18n/words';
import { zoneName } from '#base/i18n/zone-name';
import t from '#texts/cards';
import stage from '#texts/stage';
import type { FrameData } from '#analysis/reports/index';
import { isIntroduced } from './attention';
import type { CardLine, ListCard, Words } from './content';
import { describeConsumers, describeProducers } from './describe-clients';
import { seconds } from './replicas';

/** One request or record with its outcome. */
interface Write extends Words, Pick<CardLine, 'error' | 'selection' | 'description'> {
  readonly values: readonly RecordValue[];
}

/** Two values get a comma, because “a–b” could be read as more. */
export function rangeText(values: readonly RecordValue[], count = values.length): string {
  const [first, last] = [values[0], values.at(-1)].map((value) => value ?? 'null');
  return count === 1 ? `${first}` : `${first}${count === 2 ? ',' : '–'}${last}`;
}

function requestOutcome(frame: FrameData, request: TrackedProduce): Words {
  const { status, duplicate } = request;
  if (status === 'pending') {
    if (request.batch === undefined) return { text: t().sending, tone: 'plain' };
    const isWaiting = frame.view.waiters.some((each) => each.request === request.request);
    return {
      text: isWaiting && isIntroduced(frame, 'isr') ? t().waitingForIsr : t().waiting,
      tone: 'warn',
    };
  }
  if (status === 'acknowledged')
    return frame.produceRequests.astray.includes(request.request)
      ? { text: t().notOnLeader, tone: 'warn' }
      : { text: duplicate ? t().duplicate : t().acknowledged, tone: 'ok' };
  if (status === 'unanswered') return { text: t().sent, tone: 'plain' };
  if (status === 'unknown') return { text: t().outcomeUnknown, tone: 'warn' };
  return { text: status === 'lost' ? t().lost : t().rejected, tone: 'bad' };
}

/** Whether a record lies above the high watermark of a leader at which a write waits. The cluster view lacks the logs to tell. */
function isAwaited({ view, cluster }: FrameData, value: RecordValue): boolean {
  return view.waiters.some(({ broker }) => {
    const { log, highWatermark = 0 } = brokerOf(view, broker) ?? {};
    return (
      cluster !== undefined ||
      log?.records.some((each) => each.value === value && each.offset >= highWatermark) === true
    );
  });
}

/** Whether a response to the producer is under way from a broker that has stored a record. */
function isAnswered({ view }: FrameData, value: RecordValue): boolean {
  return view.messages.some(
    ({ summary, from }) =>
      summary.says === 'appended' &&
      brokerOf(view, Number(from))?.log.records.some(
        (each) => each.value === value && each.offset === summary.offset,
      ) === true,
  );
}

function isCommitted({ view }: FrameData, value: RecordValue): boolean {
  const { log, highWatermark = 0 } = brokerOf(view, view.partition.leader) ?? {};
  return log?.records.some((each) => each.value === value && each.offset < highWatermark) === true;
}

function recordOutcome(frame: FrameData, { state, offset, value }: ProducedRecordView): Words {
  // With acks=0, the callback reports success without any response.
  const isSentOnly = offset === -1;
  if (state === 'lost') return { text: isSentOnly ? t().sentAndLost : t().lost, tone: 'bad' };
  if (state === 'acknowledged')
    return isSentOnly ? { text: t().sent, tone: 'plain' } : { text: t().acknowledged, tone: 'ok' };
  if (state === 'sending' && isAwaited(frame, value))
    return { text: isIntroduced(frame, 'isr') ? t().waitingForIsr : t().waiting, tone: 'warn' };
  if (state === 'sending' && isAnswered(frame, value))
    return { text: t().ackOnItsWay, tone: 'plain' };
  if (state === 'sending' && isCommitted(frame, value))
    return { text: stage().committed, tone: 'plain' };
  const tones = {
    failed: 'bad',
    retrying: 'warn',
    blocked: 'warn',
    queued: 'plain',
    sending: 'plain',
  } as const;
  return { text: t()[state], tone: tones[state] };
}

/** The requests without the failures of records that were sent again. A later request with the same value is a retry. */
function latestAttempts(requests: readonly TrackedProduce[]): readonly TrackedProduce[] {
  return requests.flatMap((request, at) => {
    if (!hasFailed(request)) return request;
    const later = new Set(requests.slice(at + 1).flatMap(({ values }) => values));
    const values = request.values.filter((value) => !later.has(value));
    return values.length === 0 ? [] : { ...request, values };
  });
}

/** The writes that are not lost, oldest first. */
function writesOf(frame: FrameData): readonly Write[] {
  const { view, produceRequests, cluster } = frame;
  const producers = view.clients?.producers ?? [];
  // Only a write with acks=all waits for the ISR, whatever the card says of the producer.
  const hasLowerAcks =
    producers.length > 0 &&
    producers.every(({ settings }) => ['0', '1'].includes(String(settings['acks'])));
  const otherAcksOf = ({ text }: Words) =>
    text === t().waitingForIsr && hasLowerAcks ? t().sentWith('all') : undefined;
  const requests = latestAttempts(produceRequests.promises)
    .filter((request) => !isMissing(request))
    .map((request): Write => {
      const { values, acks, error } = request;
      const outcome = requestOutcome(frame, request);
      const result = series([outcome.text, ...(error === null ? [] : [error])]);
      return {
        ...outcome,
        values,
        error: error ?? otherAcksOf(outcome),
        // Why can explain a request only in its own partition.
        selection: cluster === undefined ? { kind: 'request', request: request.request } : null,
        description: t().produceRequest(values.slice(0, 12).map(String).join(' '), acks, result),
      };
    });
  const records = producers
    .flatMap(({ records: newest, oldestPending, lastFailure }) => {
      // A failure stays until it has left the newest records and a later write is acknowledged.
      const hasRecovered = newest.some(({ state }) => state === 'acknowledged');
      const older = [oldestPending, hasRecovered ? null : lastFailure].flatMap(
        (each) => each ?? [],
      );
      return [...older.filter(({ id }) => !newest.some((each) => each.id === id)), ...newest];
    })
    .filter(({ state }) => state !== 'lost')
    .sort((one, other) => one.id - other.id)
    .map((record): Write => {
      const outcome = recordOutcome(frame, record);
      const place = cluster?.partitions[record.partition]?.name;
      const key = cluster?.keys.find(({ id }) => id === record.id)?.key;
      const route = key === undefined ? place : `${key} → ${place}`;
      return {
        ...outcome,
        ...(route !== undefined && outcome.tone === 'ok' && { text: `✓ ${route}` }),
        values: [record.value],
        error:
          record.exception ??
          (record.state === 'retrying' && frame.staging.use !== 'free play'
            ? (record.brokerError ?? undefined)
            : otherAcksOf(outcome)),
      };
    });
  return [...requests, ...records];
}

/** One line counts every lost record. It names them only if they were written one after the other. */
function lostLines(frame: FrameData): readonly CardLine[] {
  const { lost, produceRequests, view, cluster } = frame;
  const { promises, score } = produceRequests;
  const missing = promises.filter(isMissing);
  const values = [...missing.flatMap(storedValuesOf), ...lost.values];
  const count = cluster?.scoreboard.lost ?? score.lost + lost.count;
  const [first] = missing;
  if (count === 0) return [];
  const isRange =
    first === undefined
      ? lost.isRange
      : lost.count === 0 &&
        promises.slice(promises.indexOf(first)).slice(0, missing.length).every(isMissing);
  const isSentOnly = view.clients?.includesAcksZero === true || first?.isSentAndLost === true;
  return [
    {
      chip: values.length === count && (isRange || count <= 2) ? rangeText(values) : `×${count}`,
      text: isSentOnly ? t().sentAndLost : t().lost,
      tone: 'bad',
      order: -1,
      isLost: true,
      // The producer's controls show the acks of the next write.
      error: first?.acks === '1' && isIntroduced(frame, 'isr') ? t().sentWith('1') : undefined,
      ...(first !== undefined &&
        cluster === undefined && {
          selection: { kind: 'request', request: first.request },
          description: t().produceRequest(
            first.values.slice(0, 12).map(String).join(' '),
            first.acks,
            t().lost,
          ),
        }),
    },
  ];
}

export function producerCard(frame: FrameData): ListCard {
  const { view, produceRequests } = frame;
  const producers = view.clients?.producers ?? [];
  const runs: Write[][] = [];
  for (const write of writesOf(frame)) {
    const run = runs.at(-1);
    if (run?.[0]?.text === write.text && run[0].error === write.error) run.push(write);
    else runs.push([write]);
  }
  const lines = runs.flatMap((run, order): CardLine[] =>
    run.slice(-1).map(({ values, ...newest }) => ({
      ...newest,
      order,
      // Of the acknowledged records, only the newest is news.
      chip: rangeText(newest.tone === 'ok' ? values : run.flatMap((each) => each.values)),
    })),
  );
  const newestFirst = lines.toReversed();
  const latest = newestFirst.slice(0, 1).filter(({ tone }) => tone !== 'plain');
  const open = newestFirst.filter(({ tone }) => tone === 'warn' || tone === 'bad');
  const acknowledged = newestFirst.filter(({ tone }) => tone === 'ok').slice(0, 1);
  const [producer] = producers;
  const { promises } = produceRequests;
  const acks = producer?.settings['acks'] ?? promises.at(-1)?.acks;
  // A later write's acks alone would seem to be that of the lost writes too.
  const ofLost = promises.find(isMissing)?.acks ?? acks;
  const setting = `acks=${String(ofLost) === String(acks) ? '' : `${ofLost}→`}${acks}`;
  const facts = [
    ...(acks === undefined || !isIntroduced(frame, 'isr') ? [] : [setting]),
    ...(producer?.intervalMs ? [t().rate(seconds(producer.intervalMs))] : []),
  ];
  const waitedFor = produceRequests.promises.flatMap(({ status, broker }) =>
    status === 'pending' ? [broker ?? view.partition.leader] : [],
  );
  const used = [...producers.map(({ leader }) => leader), ...waitedFor];
  return {
    title: t().producer,
    subtitle: facts.join(' · '),
    lines: [...new Set([...lostLines(frame), ...latest, ...open, ...acknowledged, ...newestFirst])],
    wiredTo: brokersAmong(used.length > 0 ? used : [view.partition.leader]),
    isDown: false,
    selection: { kind: 'client', role: 'producer' },
    description: describeProducers(frame),
  };
}

function brokersAmong(ids: readonly (BrokerId | null)[]): readonly BrokerId[] {
  return [...new Set(ids.filter((id) => id !== null))];
}

type Line = Omit<CardLine, 'order'>;

function lastRead(values: readonly RecordValue[]): Line {
  return values.length === 0
    ? { chip: '–', text: t().nothingRead, tone: 'plain' }
    : { chip: rangeText(values), text: t().lastRead, tone: 'plain' };
}

function consumerLines({ records, exception, unusableReplica }: ConsumerClientView): Line[] {
  const read = lastRead(records.slice(-1).map(({ value }) => value));
  if (exception !== null)
    return [{ chip: '✗', text: t().failed, tone: 'bad', error: exception }, read];
  return unusableReplica === undefined
    ? [read]
    : [{ chip: '✗', text: t().noReplica, tone: 'bad' }, read];
}

/** The response to a read that a user or a lesson has sent, in the frame in which it arrives. */
function responseLines({ event }: FrameData): Line[] {
  if (event.type !== 'ReadRejected' && event.type !== 'ClientAnswered') return [];
  if (event.error !== null)
    return [{ chip: '✗', text: t().rejected, tone: 'bad', error: event.error }];
  if (event.api === 'Fetch') return [];
  return event.api === 'ListOffsets'
    ? [{ chip: `${event.offset ?? '?'}`, text: t().latestOffset, tone: 'plain' }]
    : [{ chip: `${event.endOffset ?? '?'}`, text: t().endOfEpoch, tone: 'plain' }];
}

/** What a read would return now. */
function readableLine({ view, readableEnd, asked }: FrameData): Line {
  const reader = view.partition.leader === null ? undefined : brokerOf(view, view.reader);
  const count = reader?.state === 'running' ? readableEnd - (reader.logStartOffset ?? 0) : 0;
  return {
    chip: asked !== undefined ? '?' : `${Math.max(0, count)}`,
    text: t().readable,
    tone: 'plain',
  };
}

export function consumerCard(frame: FrameData): ListCard {
  const { view, lastRead: read } = frame;
  const consumers = view.clients?.consumers ?? [];
  const own =
    consumers.length > 0
      ? consumers.flatMap(consumerLines)
      : [read === null ? readableLine(frame) : lastRead(read)];
  const rack = consumers.length === 1 ? consumers[0]?.settings['client.rack'] : undefined;
  const used = consumers.map(({ readReplica, leader }) => readReplica ?? leader);
  return {
    title: t().consumer,
    subtitle: rack === undefined ? '' : t().zone(zoneName(String(rack))),
    lines: [...responseLines(frame), ...own].map((line, order) => ({ ...line, order })),
    wiredTo: brokersAmong(used.length > 0 ? used : [view.partition.leader]),
    isDown: false,
    selection: { kind: 'client', role: 'consumer' },
    description: describeConsumers(frame),
  };
}
