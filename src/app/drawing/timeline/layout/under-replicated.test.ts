import { expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import type { Overview } from '#worker/protocol/index';
import { hideFuture } from './hide-future';
import { layoutOf } from './layout';
import { frameScale } from './scale';
import { targetAt } from './target';
import { underReplicatedMarks, underReplicatedName } from './under-replicated';

const levels = [
  { frame: 0, value: 0 },
  { frame: 10, value: 4 },
  { frame: 30, value: 1 },
  { frame: 32, value: 0 },
];
const overview: Overview = {
  frames: 50,
  startMs: 0,
  brokers: [1, 2, 3],
  isrBands: [],
  leaderBands: [],
  pauses: [],
  beliefs: [],
  crashes: [],
  shutdowns: [],
  unassigned: [],
  logEndOffset: [],
  highWatermark: [],
  underReplicated: levels,
  marks: [],
  gaps: [],
};
const scale = frameScale({ left: 0, width: 500, frames: 50 });
const row = { top: 0, bottom: 42 };

test('the area steps with the count, and has it in words where they fit', () => {
  const { path, labels, description } = underReplicatedMarks(levels, row, scale, 50);
  expect(path).toBe('M100,2L300,2L300,32L320,32L320,42L300,42L300,42L100,42Z');
  expect(labels.map(({ text }) => text)).toEqual(['4 partitions', '1']);
  expect(description).toContain('peaks at 4, from frame 10');
});

test('hidden frames give nothing away', () => {
  const known = defined(hideFuture(overview, 10).underReplicated);
  expect(underReplicatedMarks(known, row, scale, 10)).toEqual({
    path: '',
    labels: [],
    description: 'No partition has been under-replicated.',
  });
});

test('above the events, the pointer reads the count and nothing about one partition', () => {
  const names = underReplicatedName();
  const layout = layoutOf({
    width: 600,
    names,
    detailed: true,
    touch: false,
    isWholeCluster: true,
  });
  const drawn = {
    overview,
    layout,
    scale,
    until: 50,
    bands: [],
    idle: [],
    markers: [],
    labels: [],
  };
  const heights = [defined(layout.bands[0]).top, defined(layout.details).events.top - 1];
  for (const y of heights)
    expect(targetAt({ x: 205, y }, drawn).tooltip).toBe('Frame 20: 4 under-replicated partitions');
});
