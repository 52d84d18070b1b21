import { expect, test } from 'vitest';
import type { Command } from '#core/command';
import { overviewOf } from '#engine/overview';
import { modelOf } from '#models/index';
import { openTrack } from '#models/load';
import { bandOf } from './bands';
import { frameScale } from './scale';
import { markersOf } from './steps';

const REASSIGN: Command = { type: 'reassign', replicas: [3, 2] };

async function timelineAfter(...commands: readonly Command[]) {
  const track = await openTrack('kafka', modelOf('kafka').defaultConfig);
  for (const command of commands) {
    track.perform(command);
    track.perform({ type: 'advanceClock', ms: 3_000 });
  }
  const overview = overviewOf(track.rows, 1_000);
  const { frames } = overview;
  const scale = frameScale({ left: 0, width: 2_000, frames });
  const markers = markersOf({ beats: [], questions: [], isOwn: true }, overview, scale, frames);
  return {
    overview,
    band: bandOf(overview, 1, scale, frames),
    names: markers.map(({ name }) => name),
  };
}

test('a broker that a reassignment removes has no replica, and the move is no failure', async () => {
  const { overview, band, names } = await timelineAfter(REASSIGN);
  expect(band.at(-1)?.label).toBe('no replica');
  expect(band.map(({ state }) => state)).not.toContain('out-of-sync');
  expect(overview.marks.map(({ mark }) => mark)).toContain('fetchFailed');
  expect(names).toEqual(['Reassignment']);
});

test('a fetch that fails after a later fault is named again', async () => {
  const { names } = await timelineAfter(REASSIGN, { type: 'crash', node: 3 });
  expect(names).toContain('Fetch fails');
});

test('a broker that ends because of its disk has halted, not crashed', async () => {
  const fill = { type: 'fillLogDir', broker: 1 } as const;
  const { band, names } = await timelineAfter(fill, { type: 'advanceClock', ms: 3_000 });
  expect(band.at(-1)?.description).toContain('halted, still leader');
  expect(names.slice(0, 2)).toEqual(['Disk fault', 'Broker halts']);
});

test('a user’s lesson keeps the marks of its run', async () => {
  const { overview, names } = await timelineAfter(
    { type: 'crash', node: 1 },
    { type: 'advanceClock', ms: 12_000 },
  );
  const { frames } = overview;
  const step = {
    label: 'end',
    name: 'End',
    text: 'The end.',
    step: 4,
    firstFrame: 0,
    frame: frames - 1,
    nowMs: 0,
  };
  const run = { beats: [step], questions: [], isOwn: false, isUserLesson: true };
  const markers = markersOf(run, overview, frameScale({ left: 0, width: 2_000, frames }), frames);
  expect(names).toEqual(expect.arrayContaining(['Crash', 'Broker fenced']));
  expect(markers.map(({ name }) => name)).toEqual([...names, 'End']);
});
