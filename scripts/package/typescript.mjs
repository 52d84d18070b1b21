// Replaces ../typescript.mjs in the package, which has no compiler. Only a user's own `--live` script gets here.
import { pathToFileURL } from 'node:url';

export async function importTypeScript(file) {
  if (!process.features.typescript) {
    throw new Error(`${file} is TypeScript, which needs Node 22.18 or newer. Or write it as .mjs.`);
  }
  return await import(pathToFileURL(file).href);
}
