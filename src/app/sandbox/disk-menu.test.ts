import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import type { TrackHandle } from '#sim/engine/track-handle';
import { frameData } from '#analysis/frames/frame-data';
import { previewResponse } from '#analysis/frames/preview';
import { inClusterView, menuOf } from './menu';
import type { MenuItem } from './menu-item';
import { newClusterSandbox } from './new-sandbox';
import { sandboxWith, wait } from './testing/sandbox-with';

const TWO_DIRS = { 'kafka.logDirs': '2' };

function menu(track: TrackHandle, broker: number): readonly MenuItem[] {
  const { view, cluster } = frameData(track, track.frame(track.frameCount - 1), { columns: 4 });
  const { items } = menuOf({ kind: 'broker', broker }, view, 0, cluster);
  return cluster === undefined ? items : inClusterView(items);
}

const named = (items: readonly MenuItem[], name: string) =>
  defined(items.find(({ label }) => label === name));

function itemsIn(track: TrackHandle, broker: number, group: string): readonly MenuItem[] {
  const { action } = named(menu(track, broker), group);
  return action.kind === 'submenu' ? action.items : [];
}

function previewOf(track: TrackHandle, { action }: MenuItem): string {
  if (action.kind !== 'command') throw new Error('The item is no command');
  return previewResponse(track, { command: action.command, after: track.frameCount - 1 }).summary;
}

/** Chooses an item, lets 15 s pass, and returns the item's preview. */
function choose(track: TrackHandle, broker: number, group: string, label: string): string {
  const item = named(itemsIn(track, broker, group), label);
  const preview = previewOf(track, item);
  if (item.action.kind === 'command') track.perform(item.action.command);
  track.perform(wait(15_000));
  return preview;
}

test('a full disk halts its broker, which returns only after a repair', async () => {
  const track = await sandboxWith({});
  expect(choose(track, 1, 'Disk faults', 'Fill up the disk')).toMatch(
    /^Broker 1 halts\. Broker 2 becomes the leader after about \d+ s\. Writes stall\.$/,
  );
  expect(previewOf(track, named(menu(track, 1), 'Restart'))).toBe(
    'Broker 1 halts again at once. Repair its disk first.',
  );
  expect(named(menu(track, 1), 'Disk faults').description).toContain('needs a repair');
  expect(choose(track, 1, 'Disk faults', 'Repair the disk')).toContain('needs a restart');
  expect(choose(track, 1, 'Disk faults', 'Restart the broker')).toContain('joins the ISR');
  expect(track.end.view.partition.isr).toEqual([1, 2, 3]);
  expect(named(menu(track, 1), 'Disk faults').description).toBeUndefined();
});

test('a second directory offers one step at a time until it is back', async () => {
  const track = await sandboxWith(TWO_DIRS);
  const dir = 'Log directory 1';
  expect(['Log directory 0', dir].map((name) => named(menu(track, 3), name).description)).toEqual([
    'Holds the metadata log.',
    'Holds this replica.',
  ]);
  expect(choose(track, 3, dir, 'Fail the disk')).toBe(
    'Broker 3 takes log directory 1 offline. Broker 3 leaves the ISR. Writes stall.',
  );
  for (const step of ['Repair the disk', 'Shut down for the restart', 'Restart the broker']) {
    expect(itemsIn(track, 3, dir).map(({ label }) => label)).toEqual([step]);
    choose(track, 3, dir, step);
  }
  expect(track.end.view.partition.isr).toEqual([1, 2, 3]);
});

test('a start with a broken second directory says that it stays offline', async () => {
  const broken = { type: 'failLogDir', broker: 3, dir: 1 } as const;
  const track = await sandboxWith(TWO_DIRS, [broken, { type: 'crash', node: 3 }]);
  expect(previewOf(track, named(menu(track, 3), 'Restart'))).toContain(
    'log directory 1 goes offline at once',
  );
});

test('a slow disk stalls writes, and a very slow one takes its follower out of the ISR', async () => {
  const track = await sandboxWith({});
  const [slow, stalled] = itemsIn(track, 3, 'Disk faults')
    .filter(({ label }) => label.startsWith('Slow down'))
    .map((item) => previewOf(track, item));
  expect(slow).toBe('Broker 3’s disk becomes slow. Writes stall.');
  expect(stalled).toMatch(/^Broker 3 leaves the ISR after about \d+ s\. Writes stall\.$/);
  choose(track, 3, 'Disk faults', 'Slow down replication by 5 s per fetch');
  choose(track, 3, 'Disk faults', 'Repair the disk');
  expect(track.end.view.clients?.scoreboard.outageSinceMs).toBeNull();
});

test('only a follower that is fetching can fail the partition', async () => {
  const track = await sandboxWith({});
  const label = 'Fail this partition in the fetcher';
  const reason = (broker: number) =>
    named(itemsIn(track, broker, 'Disk faults'), label).unavailable;
  expect([reason(1), reason(3)]).toEqual([expect.stringContaining('not fetching'), undefined]);
  expect(choose(track, 3, 'Disk faults', label)).toContain('Broker 3 leaves the ISR');
  expect(reason(3)).toContain('not fetching');
});

test('the cluster view says which partitions a directory holds, and which of them stall', async () => {
  const track = await sandboxWith(TWO_DIRS, [], newClusterSandbox());
  expect([0, 1].map((dir) => named(menu(track, 3), `Log directory ${dir}`).description)).toEqual([
    'Holds the metadata log, orders-1 and orders-5.',
    'Holds orders-0 and orders-3.',
  ]);
  expect(itemsIn(track, 3, 'Other disk faults')[0]?.unavailable).toBe('Open a partition first.');
  expect(choose(track, 3, 'Log directory 1', 'Fail the disk')).toMatch(
    /^Broker 3 takes log directory 1 offline\. .*Writes stall in orders-0/,
  );
});
