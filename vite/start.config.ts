// `npm start` is Vite's preview server with this configuration. If anything has changed, it first builds the page, and
// serves that while the articles are rendered.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { defineConfig, type Plugin, type ResolvedPreviewOptions } from 'vite';
import { BUILT_FOLDERS, isBuilt } from './build-stamp.ts';
import { V8_FLAGS } from './v8-flags.ts';
import { waitForFiles } from './wait-for-files.ts';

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

let isRendering = false;

/** Resolves when the page is written. It is built in a process of its own, so that the server does not keep that memory. */
async function startBuild(): Promise<void> {
  const build = fork('node_modules/vite/bin/vite.js', ['build', '--mode', 'start'], {
    execArgv: V8_FLAGS,
  });
  isRendering = true;
  build.on('exit', (code) => {
    isRendering = false;
    if (code !== 0) process.exit(code ?? 1);
  });
  process.on('exit', () => build.kill());
  await once(build, 'message');
}

const isDistCurrent = isBuilt(process.cwd());

const start: Plugin = {
  name: 'start',
  async configResolved({ root, preview }) {
    await checkPort(preview);
    if (isDistCurrent || isBuilt(root, 'start'))
      console.log('Nothing has changed since the last build.');
    else await startBuild();
  },
  configurePreviewServer(server) {
    server.middlewares.use(waitForFiles(server.config.build.outDir, () => isRendering));
    server.printUrls = () => {
      const { local = [], network = [] } = server.resolvedUrls ?? {};
      const wanted = server.config.preview.port;
      const address = server.httpServer.address();
      if (wanted !== 0 && typeof address === 'object' && address?.port !== wanted)
        console.log(`Port ${wanted} is in use. The browser stores runs separately for each port.`);
      if (isRendering)
        console.log('The articles are still being rendered, so one may take a moment to open.');
      console.log('Press Ctrl+C to stop.');
      for (const url of [...network, ...local]) console.log(`isrscope is at ${url}`);
    };
  },
};

export default defineConfig({
  logLevel: 'warn',
  clearScreen: false,
  plugins: [start],
  build: { outDir: BUILT_FOLDERS[isDistCurrent ? 'production' : 'start'] },
  // PORT is strict. Without it, the server takes the first free port from 4173 on.
  preview: chosenPort ? { port: Number(chosenPort), strictPort: true } : {},
});
