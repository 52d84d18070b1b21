/** Joins video files by copying their packets. Nothing is encoded again, and no file is ever held in memory. */
import { open, rename, rm, type FileHandle } from 'node:fs/promises';
import type * as Mediabunny from 'mediabunny';

export interface JoinTask {
  /** An installed package carries its own copy of the library, so the caller loads it. */
  readonly media: typeof Mediabunny;
  /** Videos with one codec, size and frame rate, in order. */
  readonly parts: readonly string[];
  readonly file: string;
  readonly format: 'webm' | 'mp4';
  readonly fps: number;
  readonly signal: AbortSignal;
  /** Called with the number of frames that have been copied. */
  readonly onProgress: (frames: number) => void;
}

/** Returns the size of the joined file in bytes. The file gets its name only once it is complete. */
export async function joinVideos(task: JoinTask): Promise<number> {
  const partial = `${task.file}.part`;
  const handle = await open(partial, 'w');
  try {
    await writeJoined(task, handle);
    const { size } = await handle.stat();
    await handle.close();
    await rename(partial, task.file);
    return size;
  } catch (error) {
    await handle.close();
    await rm(partial, { force: true });
    throw error;
  }
}

async function writeJoined(task: JoinTask, handle: FileHandle): Promise<void> {
  const { media, fps } = task;
  const stream = new WritableStream<Mediabunny.StreamTargetChunk>({
    async write({ data, position }) {
      await handle.write(data, 0, data.length, position);
    },
  });
  const output = new media.Output({
    format: task.format === 'mp4' ? new media.Mp4OutputFormat() : new media.WebMOutputFormat(),
    target: new media.StreamTarget(stream),
  });
  let source: Mediabunny.EncodedVideoPacketSource | undefined;
  let frames = 0;
  for (const part of task.parts) {
    await withTrack(media, part, async (track, codec, decoderConfig) => {
      if (source === undefined) {
        source = new media.EncodedVideoPacketSource(codec);
        output.addVideoTrack(source, { frameRate: fps });
        await output.start();
      }
      const first = frames;
      for await (const packet of new media.EncodedPacketSink(track).packets()) {
        task.signal.throwIfAborted();
        task.onProgress(frames);
        // WebM rounds times to milliseconds. Counting frames keeps that error from adding up.
        const timestamp = (first + Math.round(packet.timestamp * fps)) / fps;
        await source.add(packet.clone({ timestamp, duration: 1 / fps }), { decoderConfig });
        frames += 1;
      }
    });
  }
  await output.finalize();
}

async function withTrack(
  media: typeof Mediabunny,
  file: string,
  use: (
    track: Mediabunny.InputVideoTrack,
    codec: Mediabunny.VideoCodec,
    decoderConfig: VideoDecoderConfig,
  ) => Promise<void>,
): Promise<void> {
  const handle = await open(file);
  const source = new media.CustomSource({
    getSize: async () => (await handle.stat()).size,
    async read(start, end) {
      const length = end - start;
      return (await handle.read(new Uint8Array(length), 0, length, start)).buffer;
    },
  });
  const input = new media.Input({ source, formats: [media.WEBM, media.MP4] });
  try {
    const track = await input.getPrimaryVideoTrack();
    const codec = await track?.getCodec();
    const decoderConfig = await track?.getDecoderConfig();
    if (!track || !codec || !decoderConfig) throw new Error(`${file} has no video track`);
    await use(track, codec, decoderConfig);
  } finally {
    input.dispose();
    await handle.close();
  }
}
