import { ReleaseFolder } from './release';
import type { ExpectedWork, ReleasedLesson } from './release-0-6';

/** A lesson that the text editor wrote. */
export interface ReleasedDocument extends ReleasedLesson {
  /** The file with the text that the browser stored, which may have a mistake. */
  readonly source: string;
  readonly notesLink: string;
  readonly notes: readonly string[];
  readonly steps: readonly { readonly label: string; readonly frame: number }[];
}

interface Expected extends ExpectedWork {
  readonly lesson: ReleasedDocument;
  readonly moreLessons: readonly ReleasedDocument[];
  readonly mistakes: readonly { readonly file: string; readonly count: number }[];
  readonly pins: { readonly run: string; readonly shows: readonly string[] };
  readonly incident: { readonly file: string; readonly shows: readonly string[] };
}

export const RELEASE_0_7 = new ReleaseFolder<Expected>('e2dd904c');
