/** Decodes a sound file in the recorder's browser, which reads the common formats and resamples them. */
import { readFileSync, statSync } from 'node:fs';
import type { Page } from 'playwright';
import { SAMPLE_RATE } from './soundtrack';

/** The limits of one line's sound, which is in memory as a whole. */
const MEGABYTES_MAX = 50;
const MINUTES_MAX = 5;

/** The samples of a file, as a soundtrack has them. `name` stands for the file in errors. */
export async function decodeSound(page: Page, file: string, name: string): Promise<Buffer> {
  const tooLong = `${name} is too long. Audio for one step is limited to ${MEGABYTES_MAX} MB and ${MINUTES_MAX} minutes.`;
  if (statSync(file).size > MEGABYTES_MAX * 1e6) throw new Error(tooLong);
  const result = await page.evaluate(decodeInPage, {
    base64: readFileSync(file, 'base64'),
    rate: SAMPLE_RATE,
    secondsMax: MINUTES_MAX * 60,
  });
  if (result === 'too long') throw new Error(tooLong);
  if (result === 'unreadable')
    throw new Error(
      `${name} has no sound that can be read. It must be WAV, FLAC, MP3, M4A or Ogg.`,
    );
  return Buffer.from(result.base64, 'base64');
}

async function decodeInPage({
  base64,
  rate,
  secondsMax,
}: {
  base64: string;
  rate: number;
  secondsMax: number;
}): Promise<{ base64: string } | 'too long' | 'unreadable'> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
  const sound = await new OfflineAudioContext(1, 1, rate)
    .decodeAudioData(bytes.buffer)
    .catch(() => null);
  if (sound === null) return 'unreadable';
  if (sound.duration > secondsMax) return 'too long';
  const channels = Array.from({ length: sound.numberOfChannels }, (_, at) =>
    sound.getChannelData(at),
  );
  const samples = new Int16Array(sound.length).map((_, at) => {
    let sum = 0;
    for (const channel of channels) sum += channel[at] ?? 0;
    return Math.max(-1, Math.min(1, sum / channels.length)) * 0x7fff;
  });
  const reader = new FileReader();
  await new Promise((resolve) => {
    reader.addEventListener('loadend', resolve);
    reader.readAsDataURL(new Blob([samples]));
  });
  return { base64: (reader.result as string).replace(/^[^,]*,/, '') };
}
