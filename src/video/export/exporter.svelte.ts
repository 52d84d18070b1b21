import { Encoder } from '../encoder/client';
import type { VideoOptions } from '../encoder/protocol';
import { chapterListOf, chaptersOf, cuesOf, vttOf } from '../layout/captions';
import { stillsOf, thumbnailOf, type VideoStill } from '../layout/frames';
import type { VideoScript, Shot } from '../layout/script';
import { bitrateOf } from '../layout/size';
import type { ExportChoices } from './export-choices';
import type { Painter, VideoSubject } from './subject';
import { widthOf } from './plan';

/** A file that is ready, by a blob: address that lives as long as the {@link Exporter}. */
interface MadeFile {
  readonly name: string;
  readonly url: string;
  readonly bytes: number;
}

/** How far an export is. */
export type ExportPhase =
  | { readonly kind: 'choosing' }
  /** `done` of `total` frames of the video; `secondsLeft` null at first. */
  | {
      readonly kind: 'working';
      readonly done: number;
      readonly total: number;
      readonly secondsLeft: number | null;
    }
  /** `files` holds the video, the captions, the chapters, the chapter list and the thumbnail. */
  | { readonly kind: 'made'; readonly isGif: boolean; readonly files: readonly MadeFile[] }
  | { readonly kind: 'failed'; readonly reason: string };

/** What to export. */
export interface ExportTask {
  readonly subject: VideoSubject;
  readonly script: VideoScript;
  readonly shots: readonly Shot[];
  readonly choices: ExportChoices;
  /** Without an ending. */
  readonly name: string;
}

/** Pictures that are drawn while earlier ones are encoded. */
const AHEAD = 2;

/** Makes a video file: draws each picture and hands it to the encoder. One export at a time. */
export class Exporter {
  phase = $state.raw<ExportPhase>({ kind: 'choosing' });
  private stop = new AbortController();

  /** Exports; the outcome is the {@link phase}. What was made before is given up. */
  async start(task: ExportTask): Promise<void> {
    this.reset();
    const { signal } = this.stop;
    try {
      const encoded = await this.make(task, signal);
      const { name, choices, script, shots } = task;
      const isGif = choices.format === 'gif';
      const thumbnail = isGif ? null : await paintThumbnail(task);
      signal.throwIfAborted();
      const files = [fileOf(`${name}.${choices.format}`, encoded)];
      if (thumbnail !== null) {
        files.push(vttFile(`${name}.vtt`, vttOf(cuesOf(script, shots))));
        files.push(vttFile(`${name}.chapters.vtt`, vttOf(chaptersOf(shots))));
        const list = new Blob([chapterListOf(chaptersOf(shots))], { type: 'text/plain' });
        files.push(
          fileOf(`${name}.chapters.txt`, list),
          fileOf(`${name}.thumbnail.png`, thumbnail),
        );
      }
      this.phase = { kind: 'made', isGif, files };
    } catch (error) {
      if (signal.aborted) return;
      this.phase = {
        kind: 'failed',
        reason: error instanceof Error ? error.message : String(error),
      };
    }
  }

  /** Ends an export that is under way and gives up what was made; nothing of it stays. */
  readonly reset = (): void => {
    this.stop.abort();
    this.stop = new AbortController();
    if (this.phase.kind === 'made')
      for (const { url } of this.phase.files) URL.revokeObjectURL(url);
    this.phase = { kind: 'choosing' };
  };

  private async make(task: ExportTask, signal: AbortSignal): Promise<Blob> {
    const { subject, script, shots, choices } = task;
    const { height, fps, format, theme } = choices;
    const size = { width: widthOf(choices), height };
    const options: VideoOptions = { ...size, format, fps, bitrate: bitrateOf({ ...size, fps }) };
    const pictures = stillsOf(shots, fps);
    const encoder = new Encoder(options, this.trackProgress(totalOf(pictures), signal));
    const drawing = subject.painter(script, { ...size, theme });
    signal.addEventListener('abort', encoder.end, { once: true });
    try {
      await encoder.begin();
      await this.encode({ pictures, drawing, encoder, signal });
      return await encoder.finish();
    } finally {
      drawing.end();
      encoder.end();
    }
  }

  /** Shows progress from zero, and returns the function that counts encoded frames. */
  private trackProgress(total: number, signal: AbortSignal): (frames: number) => void {
    const started = performance.now();
    let done = 0;
    this.phase = { kind: 'working', done, total, secondsLeft: null };
    return (frames) => {
      if (signal.aborted) return;
      done += frames;
      const passed = (performance.now() - started) / 1_000;
      this.phase = { kind: 'working', done, total, secondsLeft: (passed / done) * (total - done) };
    };
  }

  private async encode(parts: {
    readonly pictures: readonly VideoStill[];
    readonly drawing: Painter;
    readonly encoder: Encoder;
    readonly signal: AbortSignal;
  }): Promise<void> {
    const { pictures, drawing, encoder, signal } = parts;
    const underWay: Promise<void>[] = [];
    for (const { shown, count } of pictures) {
      const picture = await drawing.picture(shown);
      signal.throwIfAborted();
      const added = encoder.add(picture, count);
      // It is awaited in a later round, which an abort may leave out.
      added.catch(() => undefined);
      underWay.push(added);
      if (underWay.length > AHEAD) await underWay.shift();
    }
    await Promise.all(underWay);
    signal.throwIfAborted();
  }
}

async function paintThumbnail({ subject, script, shots, choices }: ExportTask): Promise<Blob> {
  const size = { width: widthOf(choices), height: choices.height };
  const painter = subject.painter(script, { ...size, theme: choices.theme });
  try {
    const canvas = new OffscreenCanvas(size.width, size.height);
    const picture = await painter.picture(thumbnailOf(script, shots));
    canvas.getContext('2d')?.drawImage(picture, 0, 0);
    picture.close();
    return await canvas.convertToBlob();
  } finally {
    painter.end();
  }
}

function totalOf(pictures: readonly VideoStill[]): number {
  return pictures.reduce((sum, { count }) => sum + count, 0);
}

function fileOf(name: string, blob: Blob): MadeFile {
  return { name, url: URL.createObjectURL(blob), bytes: blob.size };
}

function vttFile(name: string, text: string): MadeFile {
  return fileOf(name, new Blob([text], { type: 'text/vtt' }));
}
