import { ReleaseFolder, type ReleasedRun } from './release';

export interface ReleasedTry {
  readonly tryIt: {
    readonly value: number;
    readonly option: string | null;
    readonly outcome: number;
  };
}

export interface ReleasedLesson extends Pick<ReleasedRun, 'address' | 'title' | 'frames' | 'end'> {
  readonly file: string;
  readonly markdown?: string;
  readonly link: string;
  /** A part of the caption of the step that ends at `captionFrame`. */
  readonly caption: string;
  readonly captionFrame: number;
  readonly ending?: Readonly<Record<string, string | number>>;
  /** Texts that the author typed. */
  readonly keeps?: readonly string[];
  readonly try?: ReleasedTry & {
    readonly at: string;
    readonly question: string;
    readonly frame: number;
    readonly frames: number;
  };
}

interface ReleasedTalk {
  readonly file?: string;
  readonly link?: string;
  /** Whether the link was made without the notes. */
  readonly withoutNotes?: boolean;
  readonly title: string;
  readonly note: string;
  readonly items: number;
  /** More notes. */
  readonly keeps?: readonly string[];
}

/** What the releases with a file of all work recorded. */
export interface ExpectedWork {
  /** An attempt at a challenge has no file. */
  readonly runs: readonly (Omit<ReleasedRun, 'file' | 'runId'> & { readonly file?: string })[];
  readonly runLinks: readonly { file: string; run: string; frame: number }[];
  /** The name of the only step about which opening a lesson may warn. */
  readonly mayWarnOf?: string;
  readonly lesson: ReleasedLesson;
  readonly moreLessons: readonly ReleasedLesson[];
  readonly playlist: ReleasedTalk;
  readonly morePlaylists: readonly ReleasedTalk[];
  readonly answers: { readonly address: string; readonly linksTo: readonly string[] };
  readonly homework: {
    readonly unfinished: { readonly task: number; readonly shows: readonly string[] };
    readonly replay: { readonly task: number; readonly frames: number };
  };
  /** Texts that the user typed anywhere. */
  readonly keeps: readonly string[];
  /** The last argument of each command is a file. */
  readonly commandLine: readonly {
    readonly args: readonly string[];
    readonly csv?: string;
    readonly json?: object;
    /** The last line of JSON. */
    readonly lastLine?: object;
    readonly exitCodes?: readonly number[];
    readonly never?: string;
  }[];
}

type StoredTalk = ReleasedTalk & { readonly address: string };

interface Expected extends ExpectedWork {
  readonly playlist: StoredTalk;
  readonly morePlaylists: readonly StoredTalk[];
  readonly places: readonly (ReleasedTry & { readonly link: string })[];
}

export const RELEASE_0_6 = new ReleaseFolder<Expected>('702117fb');
