import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

/** The English document of a translated lesson, which has the same name. Any other path is returned as it is, also that of a translated talk, which is a whole document. */
export function englishPathOf(path: string): string {
  const [, source] = /^(.*[\\/]src)[\\/]locales[\\/].+[\\/]lessons[\\/]/.exec(path) ?? [];
  if (source === undefined) return path;
  const content = join(source, 'content');
  const english = readdirSync(content, { recursive: true, encoding: 'utf8' }).find(
    (file) => basename(file) === basename(path),
  );
  if (english === undefined)
    throw new Error(
      `${path}: No lesson in src/content has this name. Give a translation the name of its English file.`,
    );
  return join(content, english);
}
