/** The part of the recorder that needs a browser's codecs. Bytes travel to and from Node as Base64. */
import { fromBase64, toBase64 } from '@exodus/bytes/base64.js';
import { SAMPLE_RATE, type VideoOptions } from '../encoder/protocol';
import { loadWriter } from '../encoder/writer';

/** Writes to the video's file. Node provides it. */
declare function isrscopeWrite(data: string, position: number): Promise<void>;

export async function openWriter(options: VideoOptions) {
  const writer = await loadWriter(options, {
    write: (data, at) => isrscopeWrite(toBase64(data), at),
  });
  return {
    ...writer,
    frame: async (png: string, count: number, sound = '') =>
      writer.frame(await createImageBitmap(new Blob([fromBase64(png)])), count, fromBase64(sound)),
  };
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
