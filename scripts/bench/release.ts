// The release that benchmarks compare with, which is taken from the git history.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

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
