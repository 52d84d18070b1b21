import type { EventType } from '../../core/event';
import type { FrameIndex } from '../../core/ids';
import type { StepInfo, FrameData, FrameSentence } from '../../worker/protocol';

/** Whether a frame only says where the clock stopped: what happened stands before it. */
export function endsClock({ event }: FrameData): boolean {
  return event.type === 'ClockAdvanced' || event.type === 'RunEnded';
}

/** The first frame of the step, if `frame` ends a clock advance in which something happened; otherwise null. */
export function clockStepFrom(frame: FrameData, beat: StepInfo | null): FrameIndex | null {
  return beat !== null && endsClock(frame) && beat.firstFrame < frame.index
    ? beat.firstFrame
    : null;
}

/** Events in which a rule decides something, the weightiest first. */
const DECIDING: readonly EventType[] = [
  'RecordsLost',
  'RecordFailed',
  'PollFailed',
  'RecordMisplaced',
  'PartitionChanged',
  'LogTruncated',
  'IsrChangeProposed',
  'AlterPartitionAnswered',
  'ProduceFailed',
  'ProduceRejected',
  'ElectionAnswered',
  'RegistrationRefused',
  'HighWatermarkAdvanced',
  'BrokerRegistrationChanged',
  'IsrCommitted',
  'ReadRejected',
  'RecordsRead',
  'ClientAnswered',
  'ProduceAcknowledged',
  'ProduceWaiting',
  'FetchRejected',
];
const MOST = 3;

/** The few frames of a step that decided most, in their order. */
export function decidingFrames(step: readonly FrameSentence[]): readonly FrameSentence[] {
  return DECIDING.flatMap((deciding) => step.filter(({ kind }) => kind === deciding))
    .slice(0, MOST)
    .toSorted((one, other) => one.index - other.index);
}
