import { expect, test } from 'vitest';
import { explainLoss } from '../../../check/explain-loss';
import type { RowId } from '../../../check/result';
import { searchRow } from '../../../check/search-row';
import { DEFAULT_SETTINGS, type CheckSettings } from '../../../check/settings';
import { writeLesson } from '../../../files/lesson-format';
import { readAs } from '../../../files/read-file';
import { witnessLesson } from './witness-lesson';

/** Two replicas keep the search short. The lesson goes through its file format, as it does in a link. */
async function captionsOf(id: RowId, change: Partial<CheckSettings> = {}) {
  const settings = { ...DEFAULT_SETTINGS, replicas: 2, zones: 2, minIsr: 1, ...change };
  const search = searchRow(settings, id);
  let step = search.next();
  while (step.done !== true) step = search.next();
  const row = step.value;
  if (row.verdict === 'not-applicable') throw new Error(`${id} does not apply`);
  const text = writeLesson(witnessLesson(settings, row, await explainLoss(row.witness)));
  return readAs('lesson', { text, name: null }).steps.flatMap(({ beat }) => beat?.text ?? []);
}

test.each(['rolling-restart', 'leader-isolated', 'one-zone'] as const)(
  'a run of %s without a loss says so',
  async (id) => {
    expect((await captionsOf(id)).at(-1)).toMatch(/no acknowledged record was lost.* has “a”/);
  },
);

test.each([
  [
    'one-crash',
    { acks: '1' },
    'acknowledged and then lost. Broker 1 acknowledged it at once, because acks=1. Broker 1 crashed before any follower had fetched it. Broker 2 became the leader without it. Broker 1 later truncated it',
  ],
  [
    'alone-then-disk',
    {},
    'acknowledged and then lost. Only broker 1 had it when it was acknowledged, which min.insync.replicas=1 allows. Broker 1 lost its disk.',
  ],
  [
    'power-loss',
    { minIsr: 2 },
    'acknowledged and then lost. Broker 1 acknowledged it once every replica had it. Brokers 1 and 2 went down before flushing it to disk.',
  ],
  [
    'one-crash',
    { acks: '0' },
    'counted as written and then lost. Broker 1 crashed. The producer counted the record as written without a response, because acks=0. Broker 1 was not the leader and rejected it, but with acks=0 the producer gets no error.',
  ],
] as const)(
  'the last caption of %s with %o says why the record was lost',
  async (id, change, why) => {
    expect((await captionsOf(id, change)).at(-1)).toContain(`” was ${why}`);
  },
);

test('a crash shows the append of the lost record, and the response that outlives its leader', async () => {
  const text = (await captionsOf('one-crash', { acks: '1' })).join('\n');
  expect(text.match(/appends “.”/g)).toEqual(['appends “b”']);
  expect(text).toMatch(/“b” is acknowledged.* already on its way when broker 1 went down/);
  expect(text).not.toMatch(/“a” is acknowledged.* on its way/);
});

test('a rolling restart has one step for an uneventful restart, and shows the deposed leader’s append @full', async () => {
  const captions = await captionsOf('rolling-restart', { acks: '1' });
  expect(captions[0]).toBe(
    'Broker 1 shuts down cleanly, restarts and rejoins the ISR. The leadership has moved to broker 2.',
  );
  expect(captions[1]).toContain('Broker 2 begins a controlled shutdown.');
  expect(captions.join('\n')).toContain('Broker 2 still believes that it leads, and appends “a”.');
});

test('an election of the last known leader is not called unclean', async () => {
  const text = (await captionsOf('power-loss', { minIsr: 2 })).join('\n');
  expect(text).toContain('falls back to the last known leader');
  expect(text).not.toContain('in an unclean election');
});
