import { expect, test } from 'vitest';
import type { RowId } from '../result';
import { searchRow } from '../search-row';
import { DEFAULT_SETTINGS, type CheckSettings } from '../settings';
import { writeLesson } from '#documents/files/lesson-format';
import { readAs } from '#documents/files/read-file';
import { openTrack } from '#sim/models/load';
import { read } from '#analysis/debrief/testing/read';
import { witnessLesson } from './witness-lesson';

/** Two replicas keep the search short. The lesson goes through its file format, as it does in a link. */
function lessonOf(id: RowId, change: Partial<CheckSettings> = {}) {
  const settings = { ...DEFAULT_SETTINGS, replicas: 2, zones: 2, minIsr: 1, ...change };
  const search = searchRow(settings, id);
  let step = search.next();
  while (step.done !== true) step = search.next();
  const row = step.value;
  if (row.verdict === 'not-applicable') throw new Error(`${id} does not apply`);
  return readAs('lesson', { text: writeLesson(witnessLesson(settings, row)), name: null });
}

function captionsOf(id: RowId, change?: Partial<CheckSettings>): readonly string[] {
  return lessonOf(id, change).steps.flatMap(({ beat }) => beat?.text ?? []);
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
    'acknowledged',
    /acks=1, without waiting for any follower.*Broker 1 crashes/,
  ],
  ['alone-then-disk', {}, 'acknowledged', /while only broker 1 had it.*Broker 1 loses its/],
  [
    'power-loss',
    { minIsr: 2 },
    'acknowledged',
    /while brokers 1 and 2 had it.*loses its unflushed records/,
  ],
  [
    'one-crash',
    { acks: '0' },
    'counted as written',
    /counted as written with acks=0.*Broker 1 crashes/,
  ],
] as const)(
  'the run of %s with %o ends on the loss, and its debrief says why',
  async (id, change, word, why) => {
    const { config, steps } = lessonOf(id, change);
    expect(steps.at(-1)?.beat?.text).toContain(`” was ${word} and then lost.`);
    const track = await openTrack('kafka', config);
    for (const { command } of steps) track.perform(command);
    const { mechanism, lines, causes } = read(track, { kind: 'lost' });
    expect([mechanism, ...lines].join(' ')).toMatch(why);
    expect(causes).not.toEqual([]);
  },
);

test('the debrief names a lost disk also after more than four faults', async () => {
  const { config, steps } = lessonOf('alone-then-disk', { replicas: 3, minIsr: 1 });
  const track = await openTrack('kafka', config);
  for (const { command } of steps) track.perform(command);
  const { causes, notes } = read(track, { kind: 'lost' });
  expect(notes.join()).toContain('only the 4 most likely');
  expect(causes.join(' ')).toMatch(/Broker 1 crashes.*Broker 1 loses its/);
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
