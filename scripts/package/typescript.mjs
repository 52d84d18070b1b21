// Replaces ../typescript.mjs in the package, which has no compiler. Only a user's own `--live` script gets here.
import { pathToFileURL } from 'node:url';

export async function importTypeScript(file) {
  return await import(pathToFileURL(file).href);
}
