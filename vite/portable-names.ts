import type { Plugin } from 'vite';

/** Keeps file names of the build to those that every static host serves: GitHub Pages drops `_*` and `.*`. */
export function portableNames(): Plugin {
  return {
    name: 'portable-names',
    apply: 'build',
    outputOptions: (options) => ({ ...options, sanitizeFileName: portableName }),
  };
}

/** Replaces unusual characters, and removes what would make a file or folder look hidden. */
function portableName(name: string): string {
  return name.replace(/[^\w./-]/g, '-').replace(/(^|\/)[_.-]+/g, '$1');
}
