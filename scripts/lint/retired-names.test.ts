import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { expect, test } from 'vitest';
import { retiredNames } from './retired-names';

test.each([
  ['src/a.ts', 'export type StepNumber = number;', 'CommandNumber'],
  ['src/a.ts', 'interface Topic {}', 'Highlight'],
  ['src/a.ts', 'type View = ClusterView<unknown>;', 'FrameView'],
  ['src/a.ts', 'function withBeat() {}', 'is a step'],
  ['src/a.ts', 'const BEATS_MAX = 3;', 'is a step'],
  ['src/a.ts', 'steps.map((beat) => beat.label);', 'is a step'],
  ['src/a.ts', 'interface RunInfo { beats: StepInfo[] }', 'is a step'],
  ['src/A.svelte', '<script lang="ts">\nconst beat = 1;\n</script>', 'is a step'],
  ['src/a.ts', 'interface LibraryEntry {}', 'Learn'],
])('rejects in %s: %s', (path, text, advice) => {
  expect(retiredNames(path, text)).toEqual([expect.stringContaining(advice)]);
});

test.each([
  ['src/a.ts', 'const lastHeartbeatMs = 0, toBeatMs = 0;'],
  ['src/a.ts', 'lesson.steps.map(({ beat }) => ({ beat }));'],
  ['src/a.ts', 'interface BrokerView { topic: string }'],
  ['src/a.ts', "const titles = { library: 'Learn' };"],
  ['src/lessons/playlist.ts', 'interface PlaylistStep { beat: string }'],
  ['scripts/package/library.ts', 'function buildLibrary() {}'],
])('accepts in %s: %s', (path, text) => {
  expect(retiredNames(path, text)).toEqual([]);
});

test('no file declares a retired name', () => {
  const paths = ['src', 'compatibility', 'e2e', 'scripts', 'vite']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
        (path) => `${folder}/${path.replaceAll(sep, '/')}`,
      ),
    )
    .filter((path) => /\.(ts|svelte)$/.test(path));
  expect(paths).toContain('src/core/ids.ts');
  expect(paths.flatMap((path) => retiredNames(path, readFileSync(path, 'utf8')))).toEqual([]);
});
