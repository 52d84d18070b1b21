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
  readonly ending: Readonly<Record<string, string>>;
  /** Texts that the author typed. */
  readonly keeps: readonly string[];
  readonly try?: ReleasedTry & {
    readonly at: string;
    readonly question: string;
    readonly frame: number;
    readonly frames: number;
  };
}

interface ReleasedTalk {
  readonly file: string;
  readonly address: string;
  readonly title: string;
  readonly note: string;
  readonly items: number;
  /** More notes. */
  readonly keeps?: readonly string[];
}

interface Expected {
  /** An attempt at a challenge has no file. */
  readonly runs: readonly (Omit<ReleasedRun, 'file' | 'runId'> & { readonly file?: string })[];
  readonly runLinks: readonly { file: string; run: string; frame: number }[];
  /** The name of the only step about which opening a lesson may warn. */
  readonly mayWarnOf: string;
  readonly lesson: ReleasedLesson;
  readonly moreLessons: readonly ReleasedLesson[];
  readonly playlist: ReleasedTalk & { readonly link: string };
  readonly morePlaylists: readonly ReleasedTalk[];
  readonly places: readonly (ReleasedTry & { readonly link: string })[];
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
    readonly exitCodes?: readonly number[];
    readonly never?: string;
  }[];
}

export const RELEASE_0_6 = new ReleaseFolder<Expected>('702117fb');
