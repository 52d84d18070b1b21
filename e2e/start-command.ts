/** The arguments of Node for `npm start`. */
export const START = [
  'node_modules/vite/bin/vite.js',
  'preview',
  '--config',
  'vite/start.config.ts',
  '--host',
  '127.0.0.1',
];
