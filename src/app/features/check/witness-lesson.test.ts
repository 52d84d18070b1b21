import { expect, test } from 'vitest';
import { lostCopiesOf } from '../../../check/lost-copies';
import type { RowId } from '../../../check/result';
import { searchRow } from '../../../check/search-row';
import { DEFAULT_SETTINGS, type CheckSettings } from '../../../check/settings';
import { writeLesson } from '../../../files/lesson-format';
import { readAs } from '../../../files/read-file';
import { witnessLesson } from './witness-lesson';

/** Two replicas keep the search short. The lesson goes through its file format, as it does in a link. */
function captionsOf(id: RowId, change: Partial<CheckSettings> = {}): readonly string[] {
  const settings = { ...DEFAULT_SETTINGS, replicas: 2, zones: 2, minIsr: 1, ...change };
  const search = searchRow(settings, id);
  let step = search.next();
  while (step.done !== true) step = search.next();
  const row = step.value;
  if (row.verdict === 'not-applicable') throw new Error(`${id} does not apply`);
  const text = writeLesson(witnessLesson(settings, row, lostCopiesOf(row.witness)));
  return readAs('lesson', { text, name: null }).steps.flatMap(({ beat }) => beat?.text ?? []);
}

test.each(['rolling-restart', 'leader-isolated', 'one-zone'] as const)(
  'a run of %s without a loss says so',
  (id) => {
    expect(captionsOf(id).at(-1)).toMatch(/no acknowledged record was lost.* has “a”/);
  },
);

test.each([
  [
    'one-crash',
    { acks: '1' },
    'The new leader, broker 2, did not have it. Only broker 1 had stored it, which is enough for acks=1. Broker 1 then truncated it.',
  ],
  [
    'alone-then-disk',
    {},
    'Only broker 1 had stored it, which is enough for min.insync.replicas=1. Broker 1 then lost its disk.',
  ],
  [
    'power-loss',
    { minIsr: 2 },
    'Every replica had stored it. Brokers 1 and 2 lost power before flushing it to disk.',
  ],
  ['one-crash', { acks: '0' }, 'No broker ever stored it.'],
] as const)('the last caption of %s with %o says why the record was lost', (id, change, why) => {
  expect(captionsOf(id, change).at(-1)).toContain(`” was acknowledged, but it is lost. ${why}`);
});

test('a crash shows the append of the lost record, and the response that outlives its leader', () => {
  const text = captionsOf('one-crash', { acks: '1' }).join('\n');
  expect(text.match(/appends “.”/g)).toEqual(['appends “b”']);
  expect(text).toMatch(/“b” is acknowledged.* already on its way when broker 1 went down/);
  expect(text).not.toMatch(/“a” is acknowledged.* on its way/);
});

test('a rolling restart has one step for an uneventful restart, and shows the deposed leader’s append', () => {
  const captions = captionsOf('rolling-restart', { acks: '1' });
  expect(captions[0]).toBe(
    'Broker 1 shuts down cleanly, restarts and rejoins the ISR. The leadership has moved to broker 2.',
  );
  expect(captions[1]).toContain('Broker 2 begins a controlled shutdown.');
  expect(captions.join('\n')).toContain('Broker 2 still believes that it leads, and appends “a”.');
});

test('an election of the last known leader is not called unclean', () => {
  const text = captionsOf('power-loss', { minIsr: 2 }).join('\n');
  expect(text).toContain('falls back to the last known leader');
  expect(text).not.toContain('in an unclean election');
});
