import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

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

/** What the page of every release showed. */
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
}

/** What 0.2.0 showed of the things that it added. */
interface ExpectedWithLessons extends Expected {
  readonly lesson: {
    readonly file: string;
    readonly address: string;
    readonly title: string;
    readonly caption: string;
    readonly captionFrame: number;
    readonly frames: number;
  };
  readonly course: { readonly finished: readonly string[]; readonly solved: readonly string[] };
  readonly incident: {
    readonly file: string;
    readonly findings: readonly string[];
    readonly frames: number;
  };
  readonly comparison: { readonly summaries: readonly string[]; readonly title: string };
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

/** What a released commit wrote, as its folder in `data/` has it. */
export class Release<Shown extends Expected = Expected> {
  readonly expected: Shown;
  readonly storage: StorageDump;
  readonly scenarios: readonly ReleasedScenario[];
  /** The id under which each scenario's run is stored, by scenario id. */
  readonly runIds: Record<string, string>;

  constructor(readonly commit: string) {
    this.expected = this.json('expected.json') as Shown;
    this.storage = this.json('storage.json') as StorageDump;
    this.scenarios = (this.json('addresses.json') as Pick<Release, 'scenarios'>).scenarios;
    this.runIds = this.json(`../${commit}-run-ids.json`) as Record<string, string>;
  }

  path(file: string): string {
    return fileURLToPath(new URL(`data/${this.commit}/${file}`, import.meta.url));
  }

  text(file: string): string {
    return readFileSync(this.path(file), 'utf8');
  }

  json(file: string): unknown {
    return JSON.parse(this.text(file));
  }

  /** The URL hash in `NAME.link.txt`. */
  link(name: string): string {
    return this.text(`${name}.link.txt`).trim();
  }
}

export const RELEASE_0_1 = new Release('6bab38c');
export const RELEASE_0_2 = new Release<ExpectedWithLessons>('c38ea4c4');
export const RELEASES: readonly Release[] = [RELEASE_0_1, RELEASE_0_2];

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
