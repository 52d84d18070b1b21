import * as v from 'valibot';
import { ROW_IDS } from '../result';
import { readSaved, writeSaved } from '#app/ui/local-storage';
import type { Row } from './check-search.svelte';

const KEY = 'isrscope.check-tables/1';
/** A table takes about 30 kB, of a quota that it shares with the user's playlists. */
const TABLES_KEPT = 10;

/** Only the build that wrote a row reads it, so its outline is all that is checked. */
const outline = v.object({ id: v.picklist(ROW_IDS), result: v.object({ verdict: v.string() }) });
const savedTables = v.object({
  build: v.string(),
  tables: v.array(v.tuple([v.string(), v.array(v.custom<Row>((row) => v.is(outline, row)))])),
});

/** Another build may search or model differently. The development server has no version, and saves nothing. */
function currentBuild(): string | undefined {
  return document.querySelector<HTMLMetaElement>('meta[name="isrscope-version"]')?.content;
}

/** The finished rows of the latest tables, oldest table first. */
export function readTables(): Map<string, readonly Row[]> {
  try {
    const { build, tables } = v.parse(savedTables, JSON.parse(readSaved(KEY) ?? ''));
    return new Map(build === currentBuild() ? tables : []);
  } catch {
    return new Map();
  }
}

export function saveTable(key: string, rows: readonly Row[]): void {
  const build = currentBuild();
  if (build === undefined) return;
  const tables = readTables();
  tables.delete(key);
  tables.set(key, rows);
  writeSaved(KEY, JSON.stringify({ build, tables: [...tables].slice(-TABLES_KEPT) }));
}
