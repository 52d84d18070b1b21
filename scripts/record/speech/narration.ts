/** Prepares the speech of every video on disk, so that any problem with it is known before a frame is rendered. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright';
import { printable } from '../../../src/video/layout/file-text';
import type { Line } from '../../../src/video/layout/script';
import { decodeSound } from './decode';
import { findRecording, recordingName } from './recordings';
import { SAMPLE_BYTES, SAMPLE_RATE, type Speech } from './soundtrack';
import { spokenForm } from './spoken-forms';
import { speak } from './voice';

interface VideoLines {
  readonly id: string;
  readonly lines: readonly Line[];
}

interface NarrationTask {
  readonly videos: readonly VideoLines[];
  /** The speech program's command. Without one, the recordings are in the folder `audio`. */
  readonly voice?: string;
  readonly audio?: string;
  /** Where each video is cut off, or null. */
  readonly seconds: number | null;
  readonly browser: Browser;
  /** A temporary folder, which the caller removes. */
  readonly workDir: string;
  readonly signal: AbortSignal;
  /** Called with the number of lines that are done. */
  readonly onProgress: (lines: number) => void;
}

/** With several videos, each has a folder of recordings. */
function folderOf(videos: readonly VideoLines[], id: string): string {
  return videos.length === 1 ? '' : id;
}

/** The script to read from: each recording's file name, and its text as written or as a speech program gets it. */
export function scriptText(videos: readonly VideoLines[], isForProgram: boolean): string {
  const format = isForProgram ? spokenForm : printable;
  return videos
    .flatMap(({ id, lines }) =>
      lines.map(
        (line, at) =>
          `${join(folderOf(videos, id), recordingName(line, at))}\n${format(line.text)}`,
      ),
    )
    .join('\n\n');
}

/** The speech of each video, in order. Throws if the program fails, or with the names of all missing recordings. */
export async function prepareSpeech(task: NarrationTask): Promise<readonly Speech[]> {
  const { videos, voice, audio = '', workDir, signal } = task;
  const speeches: Speech[] = [];
  const missing: string[] = [];
  let done = 0;
  for (const { id, lines } of videos) {
    const speech = new Map<string, { file: string; ms: number }>();
    const folder = join(audio, folderOf(videos, id));
    let leftMs = (task.seconds ?? Infinity) * 1_000;
    // Closing the page frees the decoded sound.
    const page = await task.browser.newPage();
    try {
      for (const [at, line] of lines.entries()) {
        signal.throwIfAborted();
        task.onProgress(done);
        done += 1;
        if (leftMs <= 0) continue;
        const name = recordingName(line, at);
        const source =
          voice === undefined
            ? findRecording([join(audio, id), folder], name)
            : join(workDir, 'speech.wav');
        if (source === undefined) {
          missing.push(join(folder, name));
          continue;
        }
        if (voice !== undefined) await speak(voice, spokenForm(line.text), source, signal);
        const samples = await decodeSound(
          page,
          source,
          voice === undefined
            ? source
            : `The speech program’s file for “${printable(line.label)}” in ${id}`,
        );
        const file = join(workDir, `${done}.pcm`);
        const ms = (samples.length / SAMPLE_BYTES / SAMPLE_RATE) * 1_000;
        writeFileSync(file, samples);
        speech.set(line.id, { file, ms });
        leftMs -= ms;
      }
    } finally {
      await page.close();
    }
    speeches.push(speech);
  }
  if (missing.length === 0) return speeches;
  throw new Error(
    ['These recordings are missing. Add --script to print their texts.', ...missing].join('\n  '),
  );
}
