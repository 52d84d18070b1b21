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
      console.log('Compiling the page and its articles, which takes a minute or two ...');
    },
    writeBundle() {
      const { outDir } = this.environment.config.build;
      console.log(`Built ${outDir} in ${Math.round(process.uptime())} s.`);
    },
  };
  function onRendered(share: number): void {
    if (!isShown || share === 1 || Math.floor(share * STEPS) < step) return;
    step = Math.floor(share * STEPS) + 1;
    console.log(`Rendering the articles: ${Math.floor(share * 100)} %`);
  }
  return { plugin, onRendered };
}
