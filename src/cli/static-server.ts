import { once } from 'node:events';
import { access, constants, realpath, stat } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, sep } from 'node:path';
import sirv from 'sirv';

/** The server is for this computer only. */
const HOST = '127.0.0.1';

/** Responds to a request, or calls `next` to pass it on. Vite's servers take the same. */
export type Middleware = (
  request: IncomingMessage,
  response: ServerResponse,
  next: () => void,
) => void;

export interface StaticServer {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Serves the files in a folder and nothing outside it, apart from what `first` responds to. Port 0 takes any free port.
 * Rejects if the port is not free.
 */
export async function serveFolder(
  folder: string,
  port: number,
  first?: Middleware,
): Promise<StaticServer> {
  const root = await realpath(folder);
  // With `dev`, sirv looks for a file at each request, so the page can be rebuilt while it is served.
  const send = sirv(root, { dev: true, extensions: [], setHeaders });
  const server = createServer((request, response) => {
    const next = (): void => void respond(root, send, request, response);
    if (first === undefined) next();
    else first(request, response, next);
  });
  await once(server.listen(port, HOST), 'listening');
  return {
    url: `http://${HOST}:${(server.address() as AddressInfo).port}/`,
    async close() {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    },
  };
}

function setHeaders(response: ServerResponse, path: string): void {
  // Another version, or another application, may use this port tomorrow.
  response.setHeader('Cache-Control', 'no-cache').setHeader('X-Content-Type-Options', 'nosniff');
  // sirv names the encoding of HTML only, and the licences are not ASCII.
  if (path.endsWith('.txt')) response.setHeader('Content-Type', 'text/plain; charset=utf-8');
}

/** Decides what is sent, because sirv accepts any method, follows links out of its folder and never redirects. */
async function respond(
  root: string,
  send: (request: IncomingMessage, response: ServerResponse) => void,
  request: IncomingMessage,
  response: ServerResponse,
) {
  const [, path = '', query = ''] = /^([^?#]*)(.*)/s.exec(request.url ?? '/') ?? [];
  const file = path.replace(/\/$/, '/index.html');
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.writeHead(405, { Allow: 'GET, HEAD' }).end();
  } else if (await isFileIn(root, file)) {
    request.url = file;
    try {
      send(request, response);
    } catch {
      // sirv throws if a range ends before it starts, which must not end the process.
      response.destroy();
    }
  } else if (await isFileIn(root, `${path}/index.html`)) {
    // A page's relative URLs need its folder's slash. Browsers would remember a permanent redirect for this port.
    const folder = path.slice(path.lastIndexOf('/') + 1);
    response.writeHead(302, { Location: `./${folder}/${query}` }).end();
  } else {
    response.writeHead(404, { 'Content-Type': 'text/plain' }).end('Not found\n');
  }
}

/** False for a malformed URL, a missing or unreadable file, and a path or symbolic link that leads out of the root. */
async function isFileIn(root: string, urlPath: string): Promise<boolean> {
  try {
    const path = await realpath(join(root, decodeURI(urlPath)));
    await access(path, constants.R_OK);
    return path.startsWith(root + sep) && (await stat(path)).isFile();
  } catch {
    return false;
  }
}
