import { expect, test } from 'vitest';
import { findingAgainst } from './method';

const afterRestart = {
  silent: [],
  restarted: [3],
  withOfflineDirectory: [],
  missing: [{ leader: 1, follower: 3 }],
  tooSmall: [],
  reassigning: [],
};

test.each([
  ['slow-disk', afterRestart, /earlier question.* Uptime was below one minute on broker 3[.]$/],
  [
    'slow-disk',
    { ...afterRestart, restarted: [] },
    /^ISRs that broker 1 led were missing broker 3/,
  ],
  ['failed-disk', afterRestart, /^No broker reported an offline log directory/],
  ['rolling-restart', { ...afterRestart, silent: [2], restarted: [] }, /^No broker .* restarted/],
] as const)('%s is answered with the finding that rules it out', (fault, findings, text) => {
  expect(findingAgainst(fault, findings)).toMatch(text);
});
