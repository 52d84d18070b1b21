import type { Plugin } from 'vite';

/** Lines rather than a spinner, so that a log shows the same as a terminal. */
const STEPS = 5;

/** Replaces Vite's list of every built file with a few lines of progress. A build that has a log level keeps it. */
export function buildProgress(): { plugin: Plugin; onRendered: (share: number) => void } {
  let isShown = false;
  let step = 1;
  const plugin: Plugin = {
    name: 'build-progress',
    apply: ({ logLevel }, { command }) => command === 'build' && logLevel === undefined,
    config: () => ({ logLevel: 'warn' }),
    buildStart() {
      isShown = true;
      const isWhole = this.environment.config.mode === 'production';
      console.log(`Building the page${isWhole ? ' and its articles' : ''} ...`);
    },
    writeBundle() {
      const { mode, build } = this.environment.config;
      console.log(
        `Built ${mode === 'production' ? build.outDir : 'the page'} in ${Math.round(process.uptime())} s.`,
      );
    },
  };
  function onRendered(share: number): void {
    if (!isShown || share === 1 || Math.floor(share * STEPS) < step) return;
    step = Math.floor(share * STEPS) + 1;
    console.log(`Rendering the articles: ${Math.floor(share * 100)} %`);
  }
  return { plugin, onRendered };
}
