import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/** The folders of the packages whose code is in the page or in one of its workers. */
const bundled = new Set<string>();

/** Notes the libraries in a bundle. Vite's own `build.license` does not see those that only a worker uses. */
export function collectLicences(): Plugin {
  return {
    name: 'collect-licences',
    renderChunk(_code, { moduleIds }) {
      for (const id of moduleIds) {
        const [folder] = /^[^\0]*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(id) ?? [];
        if (folder !== undefined) bundled.add(folder);
      }
      return null;
    },
  };
}

/** Writes the licences of all bundled libraries beside those of the fonts. */
export function licences(): Plugin {
  return {
    ...collectLicences(),
    name: 'licences',
    generateBundle() {
      const source = [...bundled].sort().map(noticeOf).join('\n\n');
      this.emitFile({ type: 'asset', fileName: 'licences/libraries.txt', source });
    },
  };
}

function noticeOf(folder: string): string {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json')) as Record<string, string>;
  const texts = readdirSync(folder).filter((file) => /^licen[cs]e/i.test(file));
  return [`===== ${[name, version, license].join(' ')} =====`, ...texts.map(read)].join('\n\n');
}
