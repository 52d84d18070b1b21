import { existsSync } from 'node:fs';
import { RENDERED_FOLDERS } from './site-paths.ts';
import { join } from 'node:path';
import type { Connect } from 'vite';

const CHECK_EVERY_MS = 100;

/** An article's relative URLs are wrong without the slash after its folder. A static host adds it too. */
export const addSlash: Connect.NextHandleFunction = ({ url = '' }, response, next) => {
  const [, folder, query = ''] =
    new RegExp(String.raw`^(/${RENDERED_FOLDERS}(?:/[\w-]+)*)(\?.*)?$`).exec(url) ?? [];
  if (folder === undefined) next();
  else response.writeHead(302, { Location: `${folder}/${query}` }).end();
};

/** Holds a request back until its file exists in the folder, or until nothing more is being written there. */
export function waitForFiles(folder: string, isWriting: () => boolean): Connect.NextHandleFunction {
  return ({ url = '' }, response, next) => {
    const file = join(folder, url.replace(/\?.*/, '').replace(/\/$/, '/index.html'));
    const check = (): void => {
      if (!isWriting() || existsSync(file)) next();
      else if (!response.destroyed) setTimeout(check, CHECK_EVERY_MS);
    };
    check();
  };
}
