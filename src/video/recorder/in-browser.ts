/** The part of the recorder that needs a browser's codecs. Bytes travel to and from Node as Base64. */
import { SAMPLE_RATE, type VideoOptions } from '../encoder/protocol';
import { loadWriter } from '../encoder/writer';

/** Writes to the video's file. Node provides it. */
declare function isrscopeWrite(data: string, position: number): Promise<void>;

export async function openWriter(options: VideoOptions) {
  const writer = await loadWriter(options, {
    write: (data, at) => isrscopeWrite(base64Of(data), at),
  });
  return {
    ...writer,
    frame: async (png: string, count: number, sound = '') =>
      writer.frame(await createImageBitmap(new Blob([bytesOf(png)])), count, bytesOf(sound)),
  };
}

/** A sound file as the samples of one channel. */
export async function decodeSound(file: string, secondsMax: number) {
  const context = new OfflineAudioContext(1, 1, SAMPLE_RATE);
  const sound = await context.decodeAudioData(bytesOf(file).buffer).catch(() => null);
  if (sound === null) return 'unreadable';
  if (sound.duration > secondsMax) return 'too long';
  const channels = Array.from(Array(sound.numberOfChannels), (_, at) => sound.getChannelData(at));
  const samples = new Int16Array(sound.length).map((_, at) => {
    const sum = channels.reduce((total, channel) => total + (channel[at] ?? 0), 0);
    return Math.max(-1, Math.min(1, sum / channels.length)) * 0x7fff;
  });
  return { samples: base64Of(new Uint8Array(samples.buffer)) };
}

function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = binary.charCodeAt(at);
  return bytes;
}

function base64Of(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += 0x8000)
    binary += String.fromCharCode(...bytes.subarray(at, at + 0x8000));
  return btoa(binary);
}
