// The release that benchmarks compare with, which is taken from the git history.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const RELEASE = { name: 'Release 0.3.0', commit: 'a3a0c9c4' };

/** Unpacks the release's source into `folder`. Returns that folder, or none if the history lacks the release. */
export function releaseIn(root: string, folder: string): string[] {
  const paths = ['src', 'package.json', 'tsconfig.json'];
  const archive = spawnSync('git', ['archive', RELEASE.commit, ...paths], {
    cwd: root,
    maxBuffer: Infinity,
  });
  if (archive.status !== 0) {
    console.error(`${RELEASE.name} is left out, because git has no commit ${RELEASE.commit} here.`);
    return [];
  }
  mkdirSync(folder);
  execFileSync('tar', ['-x'], { cwd: folder, input: archive.stdout });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  return [folder];
}

/** Where the tools' folders are in a checkout before 0.5.0. The first match counts. */
const FOLDERS_BEFORE_TOOLS = [
  [/^src\/tools\/\w+\/(cli|bench)\//, 'src/$1/'],
  [/^src\/tools\/logs\/page\//, 'src/app/features/incident/'],
  [/^src\/tools\/logs\//, 'src/evidence/'],
  [/^src\/tools\//, 'src/'],
] as const;

/** The absolute path, in any checkout, of what this checkout has at `path`. */
export function pathIn(checkout: string, path: string): string {
  if (existsSync(join(checkout, 'src/tools'))) return resolve(checkout, path);
  return resolve(
    checkout,
    FOLDERS_BEFORE_TOOLS.reduce((each, [now, then]) => each.replace(now, then), path),
  );
}
