import { once } from 'node:events';
import { readFile, realpath } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, sep } from 'node:path';

/** The server is for this computer only. */
const HOST = '127.0.0.1';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.xml': 'application/xml',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.webm': 'video/webm',
  '.vtt': 'text/vtt; charset=utf-8',
  '.woff2': 'font/woff2',
};

export function contentTypeOf(path: string): string {
  return CONTENT_TYPES[extname(path)] ?? 'application/octet-stream';
}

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
  const server = createServer((request, response) => {
    const next = (): void => void respond(root, request, response);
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

async function respond(root: string, request: IncomingMessage, response: ServerResponse) {
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.writeHead(405, { Allow: 'GET, HEAD' }).end();
    return;
  }
  const [, path = '', query = ''] = /^([^?]*)(.*)/s.exec(request.url ?? '/') ?? [];
  const file = await fileAt(root, path);
  if (file === null) {
    if ((await fileAt(root, `${path}/`)) === null) {
      response.writeHead(404, { 'Content-Type': 'text/plain' }).end('Not found\n');
    } else {
      // A page's relative URLs need its folder's slash. Browsers would remember a permanent redirect for this port.
      const folder = path.slice(path.lastIndexOf('/') + 1);
      response.writeHead(302, { Location: `./${folder}/${query}` }).end();
    }
    return;
  }
  response.writeHead(200, {
    'Content-Type': contentTypeOf(file.path),
    'Content-Length': file.body.length,
    // Another version, or another application, may use this port tomorrow.
    'Cache-Control': 'no-cache',
    'X-Content-Type-Options': 'nosniff',
  });
  response.end(file.body);
}

/** Null for a malformed URL, a missing file, and a path or symbolic link that leads out of the root. */
async function fileAt(root: string, urlPath: string) {
  try {
    const name = decodeURIComponent(urlPath);
    const path = await realpath(join(root, name.endsWith('/') ? `${name}index.html` : name));
    return path.startsWith(root + sep) ? { path, body: await readFile(path) } : null;
  } catch {
    return null;
  }
}
