import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The released commit whose data is in `data/`. */
const RELEASE = '6bab38c';

export interface ReleasedScenario {
  readonly modelId: string;
  readonly id: string;
  readonly frames: number;
  readonly beats: readonly (readonly [label: string, frame: number])[];
}

export interface ReleasedRun {
  readonly name: string;
  readonly file: string;
  readonly runId: string;
  readonly address: string;
  readonly title: string;
  readonly steps: number;
  readonly frames: number;
  readonly end: {
    readonly leader: number;
    readonly leaderEpoch: number;
    readonly isr: readonly number[];
    readonly highWatermark: number;
    /** By broker id. */
    readonly logs: Record<string, readonly [offset: number, epoch: number, value: string][]>;
  };
}

interface Expected {
  readonly runs: readonly ReleasedRun[];
  readonly playlist: {
    readonly file: string;
    readonly address: string;
    readonly link: string;
    readonly title: string;
    readonly note: string;
    readonly items: number;
  };
  /** URLs of the scenarios that were opened before the dump was taken. */
  readonly visited: readonly string[];
}

export interface DatabaseDump {
  readonly name: string;
  readonly version: number;
  readonly stores: Record<string, Record<string, string>>;
}

interface StorageDump {
  readonly indexedDB: readonly DatabaseDump[];
  readonly localStorage: Record<string, string>;
}

export function releasedPath(file: string): string {
  return fileURLToPath(new URL(`data/${RELEASE}/${file}`, import.meta.url));
}

export function releasedText(file: string): string {
  return readFileSync(releasedPath(file), 'utf8');
}

export const expected = JSON.parse(releasedText('expected.json')) as Expected;
export const storageDump = JSON.parse(releasedText('storage.json')) as StorageDump;
export const { scenarios: releasedScenarios } = JSON.parse(releasedText('addresses.json')) as {
  scenarios: readonly ReleasedScenario[];
};
/** By scenario id. */
export const releasedRunIds = JSON.parse(releasedText(`../${RELEASE}-run-ids.json`)) as Record<
  string,
  string
>;

/** Creates the dumped databases. It uses nothing outside its own body, so Playwright can run it in a page. */
export async function restoreDatabases(databases: readonly DatabaseDump[]): Promise<void> {
  for (const { name, version, stores } of databases) {
    const request = indexedDB.open(name, version);
    request.onupgradeneeded = () => {
      for (const [storeName, entries] of Object.entries(stores)) {
        const store = request.result.createObjectStore(storeName);
        for (const [key, value] of Object.entries(entries)) store.put(value, key);
      }
    };
    await new Promise((resolve, reject) => {
      request.onsuccess = resolve;
      request.onerror = reject;
    });
    request.result.close();
  }
}
