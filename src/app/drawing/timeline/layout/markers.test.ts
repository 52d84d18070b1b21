import { expect, test } from 'vitest';
import type { Command } from '#core/command';
import { defined } from '#core/testing/defined';
import { overviewOf } from '#engine/overview';
import { readAs } from '#files/read-file';
import { modelOf } from '#models/index';
import { openTrack } from '#models/load';
import type { RunInfo } from '#worker/protocol/index';
import { storyStepsOf } from '#worker/scenarios/story-steps';
import { shownSteps } from '../../../run/shown-steps';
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
  const markers = markersOf(
    { steps: storyStepsOf(track, 0), commands: [], questions: [] },
    overview,
    scale,
    frames,
  );
  return {
    overview,
    band: bandOf(overview, 1, scale, { until: frames }),
    names: markers.map(({ name }) => name),
  };
}

test('a broker that a reassignment removes has no replica, and the move is no failure', async () => {
  const { overview, band, names } = await timelineAfter(REASSIGN);
  expect(band.at(-1)?.label).toBe('no replica');
  expect(band.map(({ state }) => state)).not.toContain('out-of-sync');
  expect(overview.marks.map(({ mark }) => mark)).toContain('fetchFailed');
  expect(names).toEqual(['Broker 3 is elected']);
});

test('a broker that ends because of its disk has halted, not crashed', async () => {
  const fill = { type: 'fillLogDir', broker: 1 } as const;
  const { band, names } = await timelineAfter(fill, { type: 'advanceClock', ms: 3_000 });
  expect(band.at(-1)?.description).toContain('halted, still leader');
  expect(names.slice(0, 2)).toEqual(['Disk fault', 'Broker 1 halts']);
});

test('a zone’s failure is one step, and a later crash another', async () => {
  const file = { config: { kafka: { zones: 3 } }, commands: [] };
  const { config } = readAs('run', { text: JSON.stringify(file), name: null });
  const track = await openTrack('kafka', config);
  track.perform({ type: 'failZone', zone: defined(track.end.view.zones?.[2]).name });
  track.perform({ type: 'crash', node: 2 });
  expect(storyStepsOf(track, 0).map(({ name }) => name)).toEqual([
    'Zone fails',
    'Broker 2 crashes',
  ]);
});

test('an opened partition names a step by what happened there', async () => {
  const file = { config: { kafka: { topics: [{ name: 't', partitions: 3 }] } }, commands: [] };
  const track = await openTrack(
    'kafka',
    readAs('run', { text: JSON.stringify(file), name: null }).config,
  );
  track.perform({ type: 'crash', node: 1 });
  track.perform({ type: 'advanceClock', ms: 12_000 });
  const run = { steps: storyStepsOf(track, 0) } as RunInfo;
  track.partitionNames.forEach((partition, index) => {
    const isElected = track.inPartition(index).end.view.partition.leaderEpoch > 0;
    expect(shownSteps({ run, partition }).at(-1)?.name).toMatch(
      isElected ? /is elected/ : /ISR shrinks/,
    );
  });
  expect(new Set(Object.values(run.steps.at(-1)?.automatic?.nameByPartition ?? {})).size).toBe(2);
});
