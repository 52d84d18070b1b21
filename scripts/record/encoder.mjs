// Encodes pictures to a video in a page of its own (WebCodecs and mediabunny) and writes it while it grows.
import { closeSync, openSync, readFileSync, renameSync, rmSync, writeSync } from 'node:fs';

/** VP9 gives the same bytes every time; H.264, which other programs want in an MP4 if the browser has it, need not. */
const CODECS = { webm: ['vp9'], mp4: ['avc', 'vp9'] };
const AUDIO_CODECS = { webm: ['opus'], mp4: ['aac', 'opus'] };

/**
 * Begins a video. Answers `add(png, count)` for a picture (base64) that stands for so many frames, `finish()`, which
 * answers the number of bytes, and `cancel()`. The file has its name only once it is whole. `sound` is an optional Soundtrack.
 */
export async function openEncoder(site, { file, format, width, height, fps, bitrate, sound }) {
  const context = await site.browser.newContext();
  const page = await context.newPage();
  const part = `${file}.part`;
  const handle = openSync(part, 'w');
  let bytes = 0;
  await page.exposeFunction('isrscopeWrite', (position, text) => {
    const data = Buffer.from(text, 'base64');
    writeSync(handle, data, 0, data.length, position);
    bytes = Math.max(bytes, position + data.length);
  });
  await page.route('**/encoder/*', (route) =>
    route.request().url().endsWith('.mjs')
      ? route.fulfill({
          contentType: 'text/javascript',
          body: readFileSync(site.mediabunny),
        })
      : route.fulfill({ contentType: 'text/html', body: '<title>encoder</title>' }),
  );
  // A page of the server is a secure context, which the encoder needs; an empty one is not.
  await page.goto(`${site.url}encoder/`);
  const audioCodec = await page.evaluate(startEncoder, {
    library: '/encoder/mediabunny.mjs',
    format,
    codecs: CODECS[format],
    size: { width, height },
    fps,
    bitrate,
    audio: sound && { codecs: AUDIO_CODECS[format], sampleRate: sound.sampleRate },
  });
  const seconds = (sound?.seconds ?? [])[Symbol.iterator]();
  let soundSeconds = 0;
  let frames = 0;
  const end = async () => {
    closeSync(handle);
    await context.close();
  };
  return {
    audioCodec,
    add: async (png, count) => {
      frames += count;
      // The sound keeps up with the picture, because the muxer holds whichever track is ahead in memory.
      for (; soundSeconds < frames / fps; soundSeconds += 1) {
        const { done, value } = seconds.next();
        if (done) break;
        await page.evaluate(
          (args) => window.isrscopeAddSound(...args),
          [value.toString('base64'), soundSeconds],
        );
      }
      await page.evaluate(([data, n]) => window.isrscopeAdd(data, n), [png, count]);
    },
    finish: async () => {
      await page.evaluate(() => window.isrscopeFinish());
      await end();
      renameSync(part, file);
      return bytes;
    },
    cancel: async () => {
      await end().catch(() => undefined);
      rmSync(part, { force: true });
    },
  };
}

/** Runs in the encoder's page. */
async function startEncoder({ library, format, codecs, size, fps, bitrate, audio }) {
  const media = await import(library);
  const codec = await media.getFirstEncodableVideoCodec(codecs, size);
  if (codec === null) throw new Error(`this browser cannot encode any of ${codecs.join(', ')}`);
  const write = async ({ data, position }) => {
    let text = '';
    for (let at = 0; at < data.length; at += 0x8000)
      text += String.fromCharCode(...data.subarray(at, at + 0x8000));
    await window.isrscopeWrite(position, btoa(text));
  };
  const target = new media.StreamTarget(new WritableStream({ write }), {
    chunked: true,
    chunkSize: 2 ** 20,
  });
  const output = new media.Output({
    format: format === 'mp4' ? new media.Mp4OutputFormat() : new media.WebMOutputFormat(),
    target,
  });
  const source = new media.VideoSampleSource({ codec, bitrate, keyFrameInterval: 2 });
  output.addVideoTrack(source, { frameRate: fps });
  const bytesOf = (base64) => {
    const binary = atob(base64);
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = binary.charCodeAt(at);
    return bytes;
  };
  let audioCodec = null;
  if (audio) {
    const layout = { numberOfChannels: 1, sampleRate: audio.sampleRate };
    const quality = { bitrate: 96_000 };
    audioCodec = await media.getFirstEncodableAudioCodec(audio.codecs, { ...layout, ...quality });
    if (audioCodec === null)
      throw new Error(`this browser cannot encode any of ${audio.codecs.join(', ')}`);
    const track = new media.AudioSampleSource({ codec: audioCodec, ...quality });
    output.addAudioTrack(track);
    window.isrscopeAddSound = async (data, timestamp) => {
      const sample = new media.AudioSample({
        ...layout,
        format: 's16',
        data: bytesOf(data),
        timestamp,
      });
      await track.add(sample);
      sample.close();
    };
  }
  await output.start();
  let index = 0;
  window.isrscopeAdd = async (data, count) => {
    const png = bytesOf(data);
    const bitmap = await createImageBitmap(new Blob([png], { type: 'image/png' }));
    for (let n = 0; n < count; n += 1) {
      const times = { timestamp: index / fps, duration: 1 / fps };
      const sample = new media.VideoSample(bitmap, times);
      await source.add(sample);
      sample.close();
      index += 1;
    }
    bitmap.close();
  };
  window.isrscopeFinish = () => output.finalize();
  return audioCodec;
}
