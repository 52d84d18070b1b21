import { messages, type Value } from '#i18n/messages';

function withOthers(record: Value, others: number): string {
  return others === 0
    ? `${record} was`
    : `${record} and ${others} more ${others === 1 ? 'record' : 'records'} were`;
}

/** A debrief's headline, and what its replays could not show. */
export const debriefOutcomes = messages('debrief-outcomes', {
  lost: (record: Value, others: number) =>
    `${withOthers(record, others)} acknowledged and then lost.`,
  sentAndLost: (record: Value, others: number) =>
    `${withOthers(record, others)} counted as written and then lost.`,
  duplicated: (record: Value, others: number) =>
    `${withOthers(record, others)} written more than once.`,
  reordered: (record: Value, others: number) =>
    `${withOthers(record, others)} written out of order.`,
  failed: (record: Value, others: number) =>
    others === 0
      ? `The write of ${record} failed.`
      : `${others + 1} writes failed, starting with ${record}.`,
  unknown: (record: Value) => `The outcome of the write of ${record} is unknown.`,
  unacknowledged: (record: Value, count: number) =>
    `${count} writes were not acknowledged, starting with ${record}.`,
  unacknowledgedMeanwhile: (count: number) =>
    `${count} ${count === 1 ? 'write' : 'writes'} ended without an acknowledgement.`,
  paused: (time: Value) => `Writes paused for ${time}.`,
  stillPaused: (time: Value) => `No write has succeeded for ${time}.`,
  stillWaiting: (time: Value) =>
    `Some writes have succeeded, but others have been waiting for ${time}.`,
  slowed: (time: Value, longest: Value) =>
    `Writes were slow, and waited ${time} in all. Up to ${longest} passed between two acknowledgements.`,
  failedMeanwhile: (count: number) =>
    `${count} ${count === 1 ? 'write' : 'writes'} failed meanwhile.`,
  nothingLost: 'No record was lost in that time.',
  stuck: (time: Value) => `A consumer was stuck for ${time}.`,
  stillStuck: (time: Value) => `A consumer has been stuck for ${time}.`,
  harmless: 'This experiment lost no record, and no write waited longer than 1 s.',
  forExample: (partition: Value) => `For example, in ${partition}:`,
  alsoIn: (partitions: Value) => `Besides this one, it happened in ${partitions}.`,
  noFault: 'No fault and no operator’s command came before this.',
  noneOfTheFaults: 'This also happens without any of the run’s faults.',
  noneOfThose: 'It also happens without the faults that were tried.',
  triedOnly: (tried: Value, all: Value) =>
    `Only the ${tried} most likely of ${all} faults were tried in every combination.`,
  cannotVary: (time: Value) =>
    `A run with commands on single messages cannot be varied, so nothing up to ${time} was tried as a cause.`,
});
