// `npm start` is Vite's preview server with this configuration, which first builds the page if anything has changed.
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { defineConfig, type Plugin, type ResolvedPreviewOptions } from 'vite';
import { isBuilt } from './build-stamp.ts';

const chosenPort = process.env['PORT'];

/** A port that the user insists on is tried before the build, so that nobody waits for a server that cannot start. */
async function checkPort({ port, host, strictPort }: ResolvedPreviewOptions): Promise<void> {
  if (!strictPort) return;
  const probe = createServer();
  try {
    await once(probe.listen(port, typeof host === 'string' ? host : undefined), 'listening');
    await once(probe.close(), 'close');
  } catch (error) {
    const isInUse = (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
    console.error(
      isInUse
        ? `Port ${port} is already in use. Stop the program that uses it, or set PORT to another number.`
        : `Cannot listen on port “${chosenPort ?? port}”. Set PORT to a number from 1024 to 65535.`,
    );
    process.exit(1);
  }
}

const start: Plugin = {
  name: 'start',
  async configResolved({ root, preview }) {
    await checkPort(preview);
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
  preview: chosenPort ? { port: Number(chosenPort), strictPort: true } : {},
});
