/**
 * A rejected request: it hits a red bar on the receiver and comes back with the error's name. The whole picture is
 * there from the frame that rejects it to the frame in which the requester gets the response.
 *
 *    (AlterPartition, leader epoch 0) ────────▶ ┃
 *                                               ┃ receiver
 *    (FENCED_LEADER_EPOCH)            ◀──────── ┃
 */
import type { SimulationEvent } from '../../../../core/event';
import type { EndPoint, LeaderEpoch } from '../../../../core/ids';
import { capitalized, nodeNamed, quoted, series } from '../../../../i18n/words';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import { wrapError } from '../../../ui/layout/text';
import { traffic as t } from '../messages/traffic';
import { isProducers } from './flights';
import { fontOf, type Line } from './labels';
import { epochKnownBy, type View } from './replicas';

export interface Rejected {
  /** The response; null if there is none, as with acks=0. */
  readonly messageId: number | null;
  readonly requester: EndPoint;
  readonly receiver: EndPoint;
  readonly client: 'producer' | 'consumer';
  /** The request in words. */
  readonly request: readonly string[];
  readonly leaderEpoch: LeaderEpoch | null;
  readonly error: string;
}

/** Whether a flight is drawn as a rejection. An error about records that were appended is an ordinary response. */
export function isBounce(
  { rejection, lost, message }: Flight,
  { produceRequests }: FrameData,
): boolean {
  if (rejection === null || lost) return false;
  if (message.kind !== 'ProduceReply') return true;
  const produce = produceRequests.promises.findLast(
    ({ values, broker }) =>
      message.client === undefined &&
      values[0] === message.records[0]?.value &&
      (broker ?? message.from) === message.from,
  );
  return produce?.batch === undefined && !/TIMED_OUT|AFTER_APPEND/.test(rejection.error);
}

/** The rejection that an error response stands for. The response does not repeat the request, so the frame has to tell. */
export function rejectedBy({ message, rejection }: Flight, frame: FrameData): Rejected {
  const { view, subject } = frame;
  const { id, from, to, kind, records } = message;
  const requester = view.brokers.find(({ brokerId }) => brokerId === to);
  const proposed =
    subject.events.flatMap((event) =>
      event.type === 'AlterPartitionAnswered' && event.leader === to ? [event.proposed] : [],
    )[0] ?? requester?.internals?.proposal?.isr;
  const values = quoted(records.slice(0, 3).map(({ value }) => value));
  const words: Record<string, readonly string[] | undefined> = {
    FetchReply: [t().fetch(requester?.log.endOffset ?? 0)],
    ProduceReply: [t().produceValues(values).trim()],
    AlterPartitionReply: proposed && ['AlterPartition', t().proposedIsr(series(proposed))],
    ClientReply: [t().clientRequest],
  };
  return {
    messageId: id,
    requester: to,
    receiver: from,
    client: isProducers(message, view) ? 'producer' : 'consumer',
    request: words[kind] ?? [rejection?.request ?? kind],
    leaderEpoch: rejection?.leaderEpoch ?? null,
    error: rejection?.error ?? '',
  };
}

/** A producer with acks=0 gets no response, so only the event tells that its request was rejected. */
export function silentRejections(event: SimulationEvent): readonly Rejected[] {
  if (event.type !== 'ProduceRejected' || event.acks !== '0') return [];
  const values = quoted(event.values.slice(0, 3));
  return [
    {
      messageId: null,
      requester: 'client',
      receiver: event.broker,
      client: 'producer',
      request: [t().produceValues(values)],
      leaderEpoch: event.requestLeaderEpoch,
      error: event.error,
    },
  ];
}

type Wordings = readonly (readonly Line[])[];

/** An error's name on one line, and on several for narrow places. */
export function errorWordings(error: string): Wordings {
  const look = { tone: 'bad', bold: true } as const;
  const wrapped = [125, 80].map((room) => wrapError(error, { room, font: fontOf(look) }));
  return [[error], ...wrapped].map((texts) => texts.map((text) => ({ ...look, text })));
}

/** The two labels of a rejection, each in ever shorter words. Only an error about epochs names them. */
export function rejectionWords(
  { requester, receiver, client, request, leaderEpoch, error }: Rejected,
  view: View,
): { request: Wordings; error: Wordings; description: string } {
  const broker = view.brokers.find(({ brokerId }) => brokerId === receiver);
  const current = broker === undefined ? view.partition.leaderEpoch : epochKnownBy(view, broker);
  const isAboutEpoch = error.endsWith('_LEADER_EPOCH');
  const reason =
    isAboutEpoch && current !== null && current !== leaderEpoch
      ? t()[error.startsWith('UNKNOWN') ? 'rejectedUnknownEpoch' : 'rejectedInEpoch'](current)
      : null;
  const epoch: Line[] =
    isAboutEpoch && leaderEpoch !== null
      ? [{ text: t().leaderEpoch(leaderEpoch), tone: 'bad', bold: true }]
      : [];
  const lines = request.map((text, index): Line => ({ text, bold: index === 0 }));
  const [name = [], ...wrapped] = errorWordings(error);
  return {
    // The producer's card names the request.
    request:
      client === 'producer' && requester === 'client' && epoch.length === 0
        ? []
        : [epoch.length > 0 ? [...lines.slice(0, 1), ...epoch] : lines, lines.slice(0, 1)],
    error: [
      ...(reason === null ? [] : [[...name, { text: reason, tone: 'bad' } as const]]),
      name,
      ...wrapped,
    ],
    description: capitalized(
      t().rejection(nodeNamed(receiver), nodeNamed(requester), series(request), error),
    ),
  };
}
