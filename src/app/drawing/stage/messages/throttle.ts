import { messages } from '#i18n/messages';

/** What the stage says about a throttled reassignment. A rate is a text such as “2 MB/s”. */
export const throttle = messages('throttle', {
  copied: (count: number, all: number) => `Copied ${count} of ${all} records`,
  copiedShort: (count: number, all: number) => `${count} of ${all}`,
  copying: (percent: number) => `Copied ${percent}%`,
  throttledTo: (rate: string) => `throttled to ${rate}`,
  outpaced: 'Writes outpace the copy',
  outpacedShort: 'Falling behind',
  rates: (written: string, spare: string) =>
    `Producers write ${written}, and the throttle leaves ${spare} for new replicas.`,
  recordSize: 'Each record counts as 1 MB.',
  throttle: 'Throttle',
  stillSet: (rate: string) => `Throttle still set: ${rate}`,
  outpacedAt: (count: number, all: number) =>
    `Copied ${count} of ${all}, but producers write faster`,
  soFar: (count: number, all: number) => `${count} of ${all} records so far`,
  removed: 'Throttle removed',
});
