import { expect, test } from 'vitest';
import { sandboxWith, wait } from '#app/features/sandbox/testing/sandbox-with';
import { changesIn } from './changes';
import { endMsOf } from './replays';

test('a disk failure comes after the election that preceded it', async () => {
  const track = await sandboxWith({}, [
    { type: 'crash', node: 1 },
    wait(15_000),
    { type: 'failLogDir', broker: 2, dir: 0 },
    wait(15_000),
  ]);
  const changes = changesIn(track, { fromMs: 0, toMs: endMsOf(track) }, 0);
  const election = changes.findIndex(({ role }) => role === 'election');
  expect(election).toBeGreaterThanOrEqual(0);
  expect(changes.findIndex(({ text }) => /halts|log directory/.test(text))).toBeGreaterThan(
    election,
  );
});
