/** A step of a scenario in a playlist. With an empty note, the speaker gets the step's caption. */
export interface PlaylistStep {
  readonly modelId: string;
  readonly scenarioId: string;
  /** The step's label. */
  readonly beat: string;
  readonly note: string;
}

export const SLIDE_KINDS = ['title', 'section', 'summary'] as const;

/** A slide of plain text, which takes the place of the stage. */
export interface PlaylistSlide {
  readonly slide: (typeof SLIDE_KINDS)[number];
  readonly heading: string;
  /** The lines under the heading. A summary lists them as points. */
  readonly text: string;
  readonly note: string;
}

export type PlaylistItem = PlaylistStep | PlaylistSlide;

/** Steps and slides in the order of a talk. */
export interface Playlist {
  readonly title: string;
  readonly items: readonly PlaylistItem[];
}

/** A presentation's position in a playlist; `item` counts from 0. */
export interface PlaylistPosition {
  readonly playlist: Playlist;
  readonly item: number;
  /** The planned duration, if the playlist is written for a time slot. */
  readonly minutes?: number;
}

export function isSlide(item: PlaylistItem): item is PlaylistSlide {
  return 'slide' in item;
}

export function isStep(item: PlaylistItem): item is PlaylistStep {
  return !isSlide(item);
}

/** The lines of a slide's text, without the empty ones. */
export function slideLines({ text }: Pick<PlaylistSlide, 'text'>): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}
