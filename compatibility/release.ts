import { readFileSync } from 'node:fs';
import { join } from 'node:path';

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
  /** Recorded up to 0.3.0. See {@link Release.commandCountOf}. */
  readonly steps?: number;
  readonly ending?: { readonly solvedAt: number };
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

export interface ReleasedPlaylist {
  readonly file: string;
  readonly address: string;
  readonly link: string;
  readonly title: string;
  /** Of one of its items. */
  readonly note: string;
  readonly items: number;
}

/** What the page of every release showed. */
interface Expected {
  readonly runs: readonly ReleasedRun[];
  readonly playlist: ReleasedPlaylist;
  readonly morePlaylists?: readonly ReleasedPlaylist[];
}

/** What the page has shown since 0.2.0. */
interface ExpectedWithLessons extends Expected {
  readonly lesson: {
    readonly file: string;
    readonly address: string;
    readonly title: string;
    readonly caption: string;
    readonly captionFrame: number;
    readonly frames: number;
  };
}

/** What 0.2.0 to 0.4.0 also recorded. The incident of each release has other fields. */
interface ExpectedWithIncident<Incident = object> extends ExpectedWithLessons {
  readonly course: { readonly finished: readonly string[]; readonly solved: readonly string[] };
  readonly incident: Incident & { readonly file: string };
  readonly comparison?: { readonly summaries: readonly string[]; readonly title: string };
}

/** Where a link led. */
export interface ReleasedPosition {
  readonly frame: number;
  readonly frames: number;
  readonly tryIt?: {
    readonly value: number;
    readonly option: string | null;
    readonly outcome: number;
  };
}

interface ShownTexts {
  readonly shows: readonly string[];
}

/** What the page has also shown since 0.4.0. */
interface ExpectedWithDrills {
  readonly lesson: {
    readonly ending: Readonly<Record<string, string | number>>;
    readonly try: ReleasedPosition & { readonly at: string; readonly question: string };
  };
  /** The lessons or drills that a page marks as started or finished. */
  readonly marks: readonly { readonly address: string; readonly ids: readonly string[] }[];
  readonly drill: ShownTexts & { readonly address: string };
  /** Tasks count from 1. */
  readonly homework: {
    readonly unfinished: ShownTexts & { readonly task: number };
    readonly replay: { readonly task: number; readonly frames: number };
  };
  readonly places: readonly (ReleasedPosition &
    ({ readonly link: string } | { readonly file: string }))[];
}

interface ExpectedWithPicture {
  readonly playlist: {
    readonly slide: ShownTexts & { readonly alt: string; readonly width: number };
  };
}

/** What the page has also shown since 0.5.0. */
interface ExpectedWithEssay {
  readonly playlist: {
    readonly decision: ShownTexts & { readonly key: string; readonly plays: string };
  };
  readonly answers: { readonly address: string; readonly linksTo: readonly string[] };
  readonly designs: readonly {
    readonly link: string;
    readonly design: object;
    readonly day: string;
    readonly outcome: object;
    /** The kind of each day's outcome. */
    readonly days: readonly string[];
  }[];
}

interface PartitionIncident {
  readonly findings: readonly string[];
  readonly frames: number;
}

interface ClusterIncident {
  readonly partitions: number;
  readonly brokers: number;
  readonly zones: number;
  /** The times of its episodes. */
  readonly shows: readonly string[];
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
export class ReleaseFolder<Shown> {
  readonly expected: Shown;
  readonly storage: StorageDump;

  constructor(readonly commit: string) {
    this.expected = this.json('expected.json') as Shown;
    this.storage = this.json('storage.json') as StorageDump;
  }

  path(file: string): string {
    return join(import.meta.dirname, 'data', this.commit, file);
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

/** A release that also recorded its built-in scenarios. */
export class Release<Shown extends Expected = Expected> extends ReleaseFolder<Shown> {
  readonly scenarios: readonly ReleasedScenario[];
  /** The scenarios that talks play, and that no list shows. */
  readonly talkOnly: readonly ReleasedScenario[];

  constructor(commit: string) {
    super(commit);
    const addresses = this.json('addresses.json') as Pick<Release, 'scenarios'> & Partial<Release>;
    this.scenarios = addresses.scenarios;
    this.talkOnly = addresses.talkOnly ?? [];
  }

  commandCountOf({ steps, file }: ReleasedRun): number {
    return steps ?? (this.json(file) as { commands: readonly unknown[] }).commands.length;
  }
}

export const RELEASE_0_1 = new Release('6bab38c');
export const RELEASE_0_2 = new Release<ExpectedWithIncident<PartitionIncident>>('c38ea4c4');
export const RELEASE_0_3 = new Release<ExpectedWithIncident<ClusterIncident>>('a3a0c9c4');
export const RELEASE_0_4 = new Release<
  ExpectedWithIncident<ShownTexts> & ExpectedWithDrills & ExpectedWithPicture
>('11978bbb');
export const RELEASE_0_5 = new Release<
  ExpectedWithLessons & ExpectedWithDrills & ExpectedWithEssay
>('157aa006');
/** The releases that recorded an incident, the course's progress, and the output of `read` and `check`. */
export const RELEASES_WITH_INCIDENT: readonly Release<ExpectedWithIncident>[] = [
  RELEASE_0_2,
  RELEASE_0_3,
  RELEASE_0_4,
];
/** The releases that have own lessons, share links and the command line. */
export const RELEASES_SINCE_0_2: readonly Release<ExpectedWithLessons>[] = [
  ...RELEASES_WITH_INCIDENT,
  RELEASE_0_5,
];
export const RELEASES_SINCE_0_4 = [RELEASE_0_4, RELEASE_0_5] as const;
export const RELEASES: readonly Release[] = [RELEASE_0_1, ...RELEASES_SINCE_0_2];

/** Drops the cases that an earlier release has recorded with the same values. */
export function distinct<Case>(cases: readonly Case[]): readonly Case[] {
  return [...new Map(cases.map((each) => [JSON.stringify(each), each])).values()];
}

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

/** The whole caption of the own lesson's step. Since 0.4.0, expected.json lacks its first words. */
export function captionOf({ commit, expected }: (typeof RELEASES_SINCE_0_2)[number]): string {
  const firstWords = { '11978bbb': 'Who leads now? ', '157aa006': 'No duplicate, ' }[commit];
  return (firstWords ?? '') + expected.lesson.caption;
}
