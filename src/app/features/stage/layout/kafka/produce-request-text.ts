import type { TrackedProduce, WaiterView } from '../../../../../core/view';
import type { FrameData } from '../../../../../worker/protocol';
import { spanText } from './registered';
import { kafkaStage as t } from '../../messages/kafka-stage';

/** How a request stands, in words. */
export interface OutcomeText {
  readonly outcome: string;
  /** Longest first. */
  readonly second: readonly string[];
  /** The same in two lines, each longest first, for where none of `second` fits. */
  readonly split?: readonly (readonly string[])[];
  readonly tone: 'ok' | 'bad' | 'ink' | 'quiet';
  readonly red: boolean;
  readonly open: boolean;
  readonly label: string;
}

/** The values of a request, in one line. */
export function valuesOf({ values }: TrackedProduce): string {
  return values.map((value) => value ?? 'null').join(' ');
}

/** How a request stands, in words. */
export function describeOutcome(promise: TrackedProduce, frame: FrameData): OutcomeText {
  const { status, error, baseOffset, acks, request } = promise;
  const { view, ledger } = frame;
  const waiter = view.waiters.find((each) => each.request === request);
  const at = baseOffset === null ? '' : ` ${baseOffset}`;
  const { leader } = view.partition;
  const whose = leader === null ? t().anyLeader : `${leader}`;
  const label = (text: string): string =>
    t().produceRequestAcks(
      valuesOf(promise),
      acks,
      promise.broker === null ? '' : t().toBroker(promise.broker),
      text,
    );
  const base = { red: false, open: false, second: [] };
  switch (status) {
    case 'pending': {
      const words =
        waiter === undefined
          ? { second: acks === '0' ? [t().sent] : [t().noAnswerYet, t().openWord] }
          : waitsFor(waiter, view.nowMs);
      return {
        ...base,
        outcome: '…',
        tone: 'ink',
        open: true,
        ...words,
        label: label(words.second[0] ?? ''),
      };
    }
    case 'acknowledged': {
      const away = ledger.astray.includes(request);
      const second = away ? [t().notInSLog2(whose)] : [];
      const more = away ? t().notInTheLog(whose) : '';
      const tone = away ? 'ink' : 'ok';
      const said = label(t().acknowledgedAtOffset(at, more));
      return { ...base, outcome: `✓${at}`, tone, red: away, second, label: said };
    }
    case 'lost':
      return {
        ...base,
        outcome: `✓${at}`,
        tone: 'bad',
        red: true,
        second: [t().acknowledgedAndLost, t().ackedAndLost, t().lostWord],
        label: label(t().acknowledgedAtOffsetAnd(at)),
      };
    case 'refused':
    case 'fenced': {
      const word = status === 'fenced' ? t().fenced : t().refusedWord;
      return {
        ...base,
        outcome: '✗',
        tone: 'bad',
        second: [error ?? word, word],
        label: label(t().refused2(error ?? word)),
      };
    }
    case 'unknown':
      return {
        ...base,
        outcome: '?',
        tone: 'ink',
        open: true,
        second: [t().outcomeUnknown, t().unknownWord],
        label: label(t().outcomeUnknown2(error === null ? '' : `, ${error}`)),
      };
    case 'unanswered':
      return {
        ...base,
        outcome: '–',
        tone: 'quiet',
        second: [t().noAnswer],
        label: label(t().noAnswerIsSent),
      };
    default:
      return status satisfies never;
  }
}

/** What an acks=all write waits for, and until when. */
function waitsFor(
  { target, deadlineMs }: WaiterView,
  nowMs: number,
): Pick<OutcomeText, 'second' | 'split'> {
  const what = [t().waitsForHw(target), t().needsHw(target), `→ HW ${target}`];
  if (deadlineMs === null) return { second: what };
  const left = spanText(Math.max(0, deadlineMs - nowMs));
  return {
    second: [t().waitsForHwLeft(target, left), `${t().needsHw(target)} · ${left}`],
    split: [what, [t().left(left)]],
  };
}
