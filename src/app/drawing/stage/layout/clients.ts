/** The contents of the producer's and the consumer's cards for requests that a user or a lesson sends manually. */
import type { Internal } from '#core/internals';
import type { RecordValue } from '#core/log';
import { brokerOf, type TrackedProduce } from '#core/view';
import { series } from '#i18n/words';
import type { FrameData } from '#worker/protocol/index';
import t from '#texts/cards';
import conditions from '#texts/conditions';
import type { CardContent, Row } from './cards';
import type { Line, Tone } from './labels';
import { seconds } from './replicas';

export function valuesText(values: readonly RecordValue[]): string {
  return values
    .slice(0, 12)
    .map((value) => value ?? 'null')
    .join(' ');
}

/** Whether the lesson has introduced the ISR. Until it has, the cards mention neither the ISR nor acks. */
function isIsrKnown({ withheld }: FrameData['staging']): boolean {
  return !withheld.includes('isr');
}

function outcomeOf({ view, produceRequests, staging }: FrameData, produce: TrackedProduce): Line {
  const line = (text: string, tone: Tone): Line => ({ text, tone, bold: true });
  switch (produce.status) {
    case 'pending': {
      const waiter = view.waiters.find(({ request }) => request === produce.request);
      if (waiter === undefined)
        return line(produce.batch === undefined ? t().inFlight : t().awaitingResponse, 'ink2');
      if (waiter.captured === null)
        return line(isIsrKnown(staging) ? t().waitingForIsr : t().waiting, 'warn');
      const missing = waiter.captured.filter(
        (id) => (brokerOf(view, id)?.log.endOffset ?? 0) < waiter.target,
      );
      return line(
        missing.length === 0 ? t().waiting : conditions().waitsFor(series(missing)),
        'warn',
      );
    }
    case 'acknowledged':
      if (produceRequests.astray.includes(produce.request)) return line(t().notOnLeader, 'warn');
      return line(produce.duplicate ? t().duplicate : t().acknowledged, 'ok');
    case 'refused':
      return line(t().rejected, 'bad');
    case 'fenced':
      return line(t().fenced, 'bad');
    case 'unknown':
      return line(t().outcomeUnknown, 'warn');
    case 'unanswered':
      return line(t().noResponse, 'ink2');
    case 'lost':
      return line(t().lost, 'bad');
  }
}

export function producerContent(
  frame: FrameData,
  internals: readonly Internal[],
  namesError = true,
): CardContent {
  const { produceRequests, view } = frame;
  const produces = [
    ...produceRequests.promises.slice(0, -12).filter(({ status }) => status === 'lost'),
    ...produceRequests.promises.slice(-12),
  ];
  const latest = produces.at(-1);
  // The heading names acks only if every listed request has the same value.
  const sharedAcks = produces.every(({ acks }) => acks === latest?.acks) ? latest?.acks : undefined;
  const isDetailed = internals.includes('producerState');
  const rows = produces.map((produce): Row => {
    const { request, acks, error, baseOffset, broker, batch } = produce;
    // Records that were deleted on purpose are not among the lost ones.
    const values = produce.values.slice(produce.status === 'lost' ? produce.deleted : 0);
    const outcome = outcomeOf(frame, produce);
    const waiter = view.waiters.find((each) => each.request === request);
    const deadlineMs = waiter?.deadlineMs ?? null;
    const stamp = batch?.producer ?? null;
    const facts = [
      ...(broker === null ? [] : [t().toBroker(broker)]),
      ...(baseOffset === null ? [] : [t().atOffset(baseOffset)]),
      ...(stamp === null ? [] : [t().sequence(stamp.sequence)]),
      ...(waiter === undefined ? [] : [t().needsWatermark(waiter.target)]),
      ...(deadlineMs === null ? [] : [t().timeLeft(seconds(deadlineMs - view.nowMs))]),
    ];
    const shown = [...(acks === sharedAcks ? [] : [`acks=${acks}`]), ...(isDetailed ? facts : [])];
    const result = series([outcome.text, ...(error === null ? [] : [error]), ...facts]);
    return {
      key: `${request}`,
      name: { text: valuesText(values), mono: true, bold: true, size: 15 },
      value: outcome,
      notes: [
        ...(error === null || !namesError || (produce !== latest && !isDetailed)
          ? []
          : [{ text: error, tone: 'bad' } as const]),
        ...(shown.length === 0 ? [] : [{ text: series(shown), tone: 'ink2' } as const]),
      ],
      tooltip: t().produceRequest(valuesText(values), acks, result),
      selection: { kind: 'request', request },
    };
  });
  // An empty list does not prove that nothing was sent: a question hides requests, and a partition knows only the newest records.
  const isComplete = frame.partition === undefined && produceRequests.total === 0;
  const emptyText = isComplete ? t().nothingSent : t().nothingRecent;
  const [newest, ...older] = produces.toReversed();
  const urgent = older.filter(({ status }) => status === 'lost' || status === 'pending');
  // With room for one row, a request that still waits matters more than a later one that succeeded.
  const first = newest === undefined || newest.status === 'acknowledged' ? [] : [newest];
  const priority = new Set([...first, ...urgent, ...produces.toReversed()]);
  return {
    name: 'producer',
    title: t().producer,
    subtitle:
      sharedAcks === undefined || !isIsrKnown(frame.staging)
        ? null
        : { text: `acks=${sharedAcks}`, tone: 'ink2' },
    description: t().producerSummary(
      produceRequests.total,
      produceRequests.counts.acknowledged,
      produceRequests.counts.lost,
    ),
    selection: { kind: 'client', role: 'producer' },
    rows: rows.length > 0 ? rows : [plainRow('empty', emptyText)],
    ...(rows.length > 0 ? { priority: Array.from(priority, ({ request }) => `${request}`) } : {}),
  };
}

/** A row with a grey name and a bold value. */
export function plainRow(
  key: string,
  name: string,
  value?: string | number,
  more: { tooltip?: string; tone?: Tone } = {},
): Row {
  const row: Row = { key, name: { text: name, tone: 'ink2' }, tooltip: more.tooltip ?? name };
  if (value === undefined) return row;
  return { ...row, value: { text: `${value}`, bold: true, tone: more.tone ?? 'ink' } };
}

/**
 * The card's row for a consumer's error or offset response, only in the frame in which it arrives. Fetched records get no such row.
 */
function responseRows({ event }: FrameData): readonly Row[] {
  const rejected = (error: string): Row => ({
    ...plainRow('read', t().request, t().rejected, { tone: 'bad', tooltip: error }),
    notes: [{ text: error, tone: 'bad' }],
  });

  if (event.type === 'ReadRejected') return [rejected(event.error)];
  if (event.type !== 'ClientAnswered') return [];
  if (event.error !== null) return [rejected(event.error)];
  if (event.api === 'Fetch') return [];
  return event.api === 'ListOffsets'
    ? [plainRow('read', t().latestOffset, event.offset ?? '?', { tone: 'accent' })]
    : [plainRow('read', t().epochEndsAt, event.endOffset ?? '?', { tone: 'accent' })];
}

export function consumerContent(frame: FrameData): CardContent {
  const { view, readableEnd, lastRead } = frame;
  const reader = view.partition.leader === null ? undefined : brokerOf(view, view.reader);
  const end = reader?.state === 'running' ? readableEnd : 0;
  const start = reader?.logStartOffset ?? 0;
  const some = end === start + 1 ? t().atOffset(start) : t().offsets(start, end - 1);
  const offsets = end > start ? some : t().nothing;
  const readable = frame.areRecordsAsked ? '?' : offsets;
  return {
    name: 'consumer',
    title: t().consumer,
    subtitle: null,
    description: t().consumerSummary(readable),
    selection: { kind: 'client', role: 'consumer' },
    rows: [
      ...responseRows(frame),
      ...(lastRead === null
        ? []
        : [plainRow('last-read', t().lastRead, valuesText(lastRead) || t().nothing)]),
      plainRow('readable', t().canRead, readable, { tooltip: t().canReadTooltip }),
    ],
  };
}
