import { serveFolder } from './static-server';
import { CliError, codeOf, EXIT, parseOptions, UsageError, type Subcommand } from './subcommand';

/** The same as `npm start`. A browser keeps stored runs by port, so the server never moves to another one unasked. */
const DEFAULT_PORT = 4173;
export const DEFAULT_PAGE_URL = `http://127.0.0.1:${DEFAULT_PORT}/`;
const PORT_MAX = 65_535;

export const subcommand: Subcommand = {
  help: () => `Serves the page on 127.0.0.1 until you press Ctrl+C.

  --port N   The port (${DEFAULT_PORT}), or 0 for any free one. The browser stores runs separately for each port`,

  async run(args, context) {
    const { values, positionals } = parseOptions(args, {
      port: { type: 'string', default: String(DEFAULT_PORT) },
    });
    if (positionals.length > 0)
      throw new UsageError(`Unexpected argument “${positionals.join(' ')}”.`);
    const port = Number(values.port);
    if (!/^\d+$/.test(values.port) || port > PORT_MAX) {
      throw new UsageError(
        `--port is “${values.port}”, but must be a number from 0 to ${PORT_MAX}.`,
      );
    }
    const folder = await context.installation.pageFolder();
    const { url } = await serveFolder(folder, port).catch((error: unknown) => {
      throw listenError(error, port);
    });
    await context.print(`isrscope is at ${url} (press Ctrl+C to stop)`);
    // The server keeps the process alive.
    return EXIT.ok;
  },
};

function listenError(error: unknown, port: number): unknown {
  const code = codeOf(error);
  if (code !== 'EADDRINUSE' && code !== 'EACCES') return error;
  const message =
    code === 'EADDRINUSE'
      ? `Port ${port} is already in use. Stop the program that uses it, or choose another port with --port.`
      : `You are not permitted to use port ${port}. Choose another port with --port.`;
  return new CliError(message, EXIT.failed);
}
