/** The part of the recorder that needs a browser's codecs. Bytes travel to and from Node as Base64. */
import { fromBase64, toBase64 } from '@exodus/bytes/base64.js';
import { SAMPLE_RATE, type VideoOptions } from '#app/show/video/encoder/protocol';
import { loadWriter } from '#app/show/video/encoder/writer';
import type { VideoStill } from '#app/show/video/layout/frames';

/** Writes to the video's file. Node provides it. */
declare function isrscopeWrite(data: string, position: number): Promise<void>;

export async function openWriter(options: VideoOptions) {
  if (options.format === 'mp4' && options.hasSound) await import('./aac');
  const writer = await loadWriter(options, {
    write: (data, at) => isrscopeWrite(toBase64(data), at),
  });
  let written = 0;
  const add = async (source: ImageBitmapSource, count: number, sound?: Uint8Array) => {
    await writer.frame(await createImageBitmap(source), count, sound);
    written += count;
  };
  return {
    ...writer,
    /** Takes a PNG, or stills that this page paints, with the sound of all of them. */
    async frame(image: string | readonly VideoStill[], count: number, sound = ''): Promise<void> {
      const samples = fromBase64(sound);
      if (typeof image === 'string') await add(new Blob([fromBase64(image)]), count, samples);
      else
        for (const [at, still] of image.entries())
          await add(await painted(still, written), still.count, at === 0 ? samples : undefined);
    },
  };
}

/** A failure names `frame`, which is the still's first video frame. */
async function painted({ shown }: VideoStill, frame: number): Promise<OffscreenCanvas> {
  try {
    if (window.isrscopeFilm === undefined) throw new Error('this page paints no video');
    return await window.isrscopeFilm.paint(shown);
  } catch (cause) {
    const where = `video frame ${frame} (frame ${Math.ceil(shown.position)} of the run)`;
    throw new Error(`${where}: ${(cause as Error).message}`, { cause });
  }
}

/** A sound file as the samples of one channel. */
export async function decodeSound(file: string, secondsMax: number) {
  const context = new OfflineAudioContext(1, 1, SAMPLE_RATE);
  const sound = await context.decodeAudioData(fromBase64(file).buffer).catch(() => null);
  if (sound === null) return 'unreadable';
  if (sound.duration > secondsMax) return 'too long';
  const channels = Array.from(Array(sound.numberOfChannels), (_, at) => sound.getChannelData(at));
  const samples = new Int16Array(sound.length).map((_, at) => {
    const sum = channels.reduce((total, channel) => total + (channel[at] ?? 0), 0);
    return Math.max(-1, Math.min(1, sum / channels.length)) * 0x7fff;
  });
  return { samples: toBase64(new Uint8Array(samples.buffer)) };
}
