import type { Ms } from '../../core/ids';
import { isolate } from '../../i18n/user-text';
import { videoCaptions as t } from '../messages/video-captions';
import { cuesOf, type Cue } from './captions';
import { asMarkdown } from './file-text';
import type { Shot, VideoScript } from './script';
import { clock, transcriptOf } from './transcript';

/** One of the videos in a joined video. */
export interface JoinedPart {
  /** Null for a playlist's slide. */
  readonly script: VideoScript | null;
  readonly shots: readonly Shot[];
  /** The length of its file, which is that of its shots rounded to whole video frames. */
  readonly ms: Ms;
  /** The title of the playlist's section that it belongs to. */
  readonly section?: string | null;
}

export interface JoinedTexts {
  readonly captions: readonly Cue[];
  /** One for each part. */
  readonly chapters: readonly Cue[];
  readonly transcript: string;
}

/** The captions, chapters and transcript of videos that play one after another. */
export function joinedTextsOf(title: string, parts: readonly JoinedPart[]): JoinedTexts {
  const captions: Cue[] = [];
  const chapters: Cue[] = [];
  const transcripts = [`# ${asMarkdown(isolate(title))}\n`];
  for (const { script, shots, ms, section = null } of parts) {
    const fromMs = chapters.at(-1)?.toMs ?? 0;
    const name =
      script === null
        ? (shots[0]?.chapter ?? '')
        : `${script.scenario.number} ${script.scenario.title}`.trim();
    const text = section === null ? name : t().sectionChapter(section, name);
    chapters.push({ fromMs, toMs: fromMs + ms, text });
    const cues = cuesOf(script ?? { questions: [] }, shots);
    for (const cue of cues) {
      captions.push({ ...cue, fromMs: fromMs + cue.fromMs, toMs: fromMs + Math.min(ms, cue.toMs) });
    }
    transcripts.push(
      script === null
        ? `## ${asMarkdown(isolate(name))} (${clock(fromMs)})\n\n${asMarkdown(cues[0]?.text ?? '')}\n`
        : transcriptOf(script, shots, fromMs),
    );
  }
  return { captions, chapters, transcript: transcripts.join('\n') };
}
