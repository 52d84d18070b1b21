/** What the export dialog and the recorder make of a video's shots: its images, and the files that go with it. */
import type { Ms } from '#base/ids';
import { isolate } from '#base/i18n/user-text';
import type { FrameSource } from '../encoder/protocol';
import { chapterListOf, chaptersOf, cuesOf, vttOf, type Cue } from './captions';
import { asMarkdown } from './file-text';
import { framesIn, posterOf, stillsOf, thumbnailOf, type VideoFrameState } from './frames';
import type { Shot, VideoScript } from './script';
import { transcriptOf } from './transcript';

/** The source of a video's frames, and how many it has. */
export function framesOf<Image>(
  shots: readonly Shot[],
  fps: number,
  draw: (shown: VideoFrameState) => Promise<Image>,
) {
  const stills = stillsOf(shots, fps);
  const source: FrameSource<Image> = async (add) => {
    for (const { shown, count } of stills) await add(await draw(shown), count);
  };
  return { source, total: framesIn(stills) };
}

export interface Companions<Png> {
  readonly captions: readonly Cue[];
  readonly chapters: readonly Cue[];
  readonly transcript: string;
  readonly poster: Png;
  readonly thumbnail: Png;
}

export async function companionsOf<Png>(
  script: VideoScript,
  shots: readonly Shot[],
  draw: (shown: VideoFrameState) => Promise<Png>,
): Promise<Companions<Png>> {
  return {
    captions: cuesOf(shots),
    chapters: chaptersOf(shots),
    transcript: transcriptOf(script, shots),
    poster: await draw(posterOf(shots)),
    thumbnail: await draw(thumbnailOf(shots)),
  };
}

/** What follows a video's id in the name of each file that goes with it. */
export const COMPANION_ENDINGS = {
  captions: 'vtt',
  chapters: 'chapters.vtt',
  chapterList: 'chapters.txt',
  thumbnail: 'thumbnail.png',
  poster: 'png',
  transcript: 'md',
} as const;

/** Each file's kind, the ending of its name, its media type and its content. */
export function companionFiles<Png>(video: Companions<Png>) {
  const files = [
    ['captions', 'text/vtt', vttOf(video.captions)],
    ['chapters', 'text/vtt', vttOf(video.chapters)],
    ['chapterList', 'text/plain', chapterListOf(video.chapters)],
    ['thumbnail', 'image/png', video.thumbnail],
    ['poster', 'image/png', video.poster],
    ['transcript', 'text/markdown', video.transcript],
  ] as const;
  return files.map(
    ([kind, type, content]) => [kind, COMPANION_ENDINGS[kind], type, content] as const,
  );
}

/** One of the videos in a joined video. */
export interface JoinedPart {
  readonly script: VideoScript;
  readonly shots: readonly Shot[];
  /** The length of its file, which is that of its shots rounded to whole video frames. */
  readonly ms: Ms;
}

/** The captions, chapters and transcript of videos that play one after another. */
export function joinedTextsOf(title: string, parts: readonly JoinedPart[]) {
  const captions: Cue[] = [];
  const chapters: Cue[] = [];
  const transcripts = [`# ${asMarkdown(isolate(title))}\n`];
  for (const { script, shots, ms } of parts) {
    const fromMs = chapters.at(-1)?.toMs ?? 0;
    const text = `${script.scenario.number} ${script.scenario.title}`.trim();
    chapters.push({ fromMs, toMs: fromMs + ms, text });
    for (const cue of cuesOf(shots)) {
      captions.push({ ...cue, fromMs: fromMs + cue.fromMs, toMs: fromMs + Math.min(ms, cue.toMs) });
    }
    transcripts.push(transcriptOf(script, shots, fromMs));
  }
  return { captions, chapters, transcript: transcripts.join('\n') };
}
