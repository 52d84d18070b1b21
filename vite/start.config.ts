// `npm start` is Vite's preview server with this configuration, which first builds the page if anything has changed.
import { spawnSync } from 'node:child_process';
import { defineConfig, type Plugin } from 'vite';
import { isBuilt } from './build-stamp.ts';

const port = process.env['PORT'];

const start: Plugin = {
  name: 'start',
  configResolved({ root }) {
    if (isBuilt(root)) {
      console.log('Nothing has changed since the last build.');
      return;
    }
    // In a process of its own, so that the server does not keep the build's memory.
    const { status } = spawnSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build'], {
      cwd: root,
      stdio: 'inherit',
    });
    if (status !== 0) process.exit(status ?? 1);
  },
  configurePreviewServer(server) {
    server.printUrls = () => {
      const { local = [], network = [] } = server.resolvedUrls ?? {};
      const wanted = server.config.preview.port;
      const address = server.httpServer.address();
      if (wanted !== 0 && typeof address === 'object' && address?.port !== wanted)
        console.log(`Port ${wanted} is in use. The browser stores runs separately for each port.`);
      console.log('Press Ctrl+C to stop.');
      for (const url of [...network, ...local]) console.log(`isrscope is at ${url}`);
    };
  },
};

export default defineConfig({
  logLevel: 'warn',
  clearScreen: false,
  plugins: [start],
  // PORT is strict. Without it, the server takes the first free port from 4173 on.
  preview: port ? { port: Number(port), strictPort: true } : {},
});
