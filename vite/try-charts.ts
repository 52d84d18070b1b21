import type { Plugin } from 'vite';

const ID = 'virtual:try-charts';

/** Gives the page the charts that the articles were rendered with. Where there are none, the worker computes them. */
export function tryCharts(charts?: () => Promise<object | undefined>): Plugin {
  return {
    name: 'try-charts',
    resolveId: (id) => (id === ID ? `\0${ID}` : null),
    load: async (id) =>
      id === `\0${ID}` ? `export default ${JSON.stringify((await charts?.()) ?? {})};` : null,
  };
}
