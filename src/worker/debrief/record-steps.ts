/** Describes what became of an outcome's first record, whether a simulated producer or a hand-made request wrote it. */
import type { SimulationEvent } from '#core/event';
import type { RecordHarm } from '#core/harms';
import type { Frame } from '#engine/frame';
import { frameAt } from '#engine/frame-at-time';
import {
  ACKNOWLEDGEMENTS,
  batchIn,
  ERRORS,
  framesOfRecord,
  holdersOf,
} from '#engine/story/record-frames';
import type { TrackHandle } from '#engine/track-handle';
import { brokersNamed, quoted } from '#i18n/words';
import t from '#texts/debrief-steps';
import { captionOf, headlineOf, type Step } from './step';

export function recordSteps(track: TrackHandle, harm: RecordHarm): readonly Step[] {
  const frames = framesOfRecord(track, harm);
  const appends = frames.filter(({ event }) => event.type === 'RecordsAppended');
  const errors = frames.filter(({ event }) => ERRORS.includes(event.type));
  const said = (frame: Frame | undefined, text = headlineOf): readonly Step[] =>
    frame === undefined ? [] : [{ frame: frame.index, role: 'record', text: text(track, frame) }];
  const value = quoted(harm.values.slice(0, 1));
  switch (harm.kind) {
    case 'lost': {
      const promise = acknowledgement(frames, value);
      if (harm.isAcknowledged) return promise;
      const last = appends.at(-1) ?? errors.at(-1);
      const vanished: Step = {
        frame: frameAt(track, harm.toMs),
        role: 'record',
        text: t().neverArrives(value),
      };
      return [...promise, ...(last === undefined ? [vanished] : said(last))];
    }
    case 'failed':
      return said(errors.at(-1), captionOf);
    case 'duplicated':
    case 'reordered':
      return [
        ...(appends.length > 1 ? said(appends[0]) : []),
        ...said(errors[0], captionOf),
        ...said(appends.at(-1), (_, { event }) => secondAppend(event, harm.kind, value)),
      ];
  }
}

/** The step that says with which acks a record was acknowledged, and which brokers had it. With acks=1, its frame is the append. */
function acknowledgement(frames: readonly Frame[], value: string): readonly Step[] {
  const ack = frames.findLast(({ event }) => ACKNOWLEDGEMENTS.includes(event.type));
  if (ack === undefined || !('acks' in ack.event) || !('broker' in ack.event)) return [];
  const { acks, broker } = ack.event;
  if (acks === '0')
    return [{ frame: ack.index, role: 'record', text: t().countedAsWritten(value) }];
  if (acks === '1') {
    const append = frames.findLast(({ event }) => event.type === 'RecordsAppended') ?? ack;
    return [{ frame: append.index, role: 'record', text: t().acknowledgedAtOnce(broker, value) }];
  }
  // The leader always counts as a holder, because a fault can take its copy away while the response is in flight.
  const { view } = ack.after;
  const holders = [...new Set([broker, ...holdersOf(view, batchIn(frames))])].sort((a, b) => a - b);
  const { minInsyncReplicas } = view.settings;
  const bySome =
    holders.length < minInsyncReplicas
      ? t().acknowledgedWithCopies(value, brokersNamed(holders))
      : t().acknowledgedByIsr(value, brokersNamed(holders), minInsyncReplicas);
  const isOnAll = view.partition.replicas.every((id) => holders.includes(id));
  const text = isOnAll ? t().acknowledgedByAll(value) : bySome;
  return [{ frame: ack.index, role: 'record', text }];
}

function secondAppend(event: SimulationEvent, kind: RecordHarm['kind'], value: string): string {
  if (event.type !== 'RecordsAppended') return '';
  if (event.batch.producer !== null) return t().appendedAsNew(event.broker, value);
  return (kind === 'duplicated' ? t().appendedAgain : t().appendedLate)(event.broker, value);
}
