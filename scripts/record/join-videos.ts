/** Joins video files by copying their packets. Nothing is encoded again, and no file is ever held in memory. */
import { open, rename, rm, type FileHandle } from 'node:fs/promises';
import type * as Mediabunny from 'mediabunny';

export interface JoinTask {
  /** An installed package carries its own copy of the library, so the caller loads it. */
  readonly media: typeof Mediabunny;
  /** Videos with one codec, size and frame rate, in order. Either all have sound or none. */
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
  const sound = new JoinedSound(media, output);
  let frames = 0;
  for (const part of task.parts) {
    await withTrack(media, part, async (track, codec, decoderConfig) => {
      if (source === undefined) {
        source = new media.EncodedVideoPacketSource(codec);
        output.addVideoTrack(source, { frameRate: fps });
      }
      await sound.continueWith(await track.input.getPrimaryAudioTrack());
      if (output.state === 'pending') await output.start();
      const first = frames;
      for await (const packet of new media.EncodedPacketSink(track).packets()) {
        task.signal.throwIfAborted();
        task.onProgress(frames);
        // WebM rounds times to milliseconds. Counting frames keeps that error from adding up.
        const timestamp = (first + Math.round(packet.timestamp * fps)) / fps;
        await source.add(packet.clone({ timestamp, duration: 1 / fps }), { decoderConfig });
        frames += 1;
        await sound.copyUntil(frames / fps);
      }
    });
  }
  await output.finalize();
}

/**
 * Copies the parts' sound without gaps. An encoder pads each part to whole packets, which would delay every later part
 * a little more. So packets are copied only as far as the picture has come, and the padding is left behind.
 */
class JoinedSound {
  private source: Mediabunny.EncodedAudioPacketSource | undefined;
  private part:
    | {
        packets: AsyncGenerator<Mediabunny.EncodedPacket, void>;
        decoderConfig: AudioDecoderConfig;
        duration: number;
      }
    | undefined;
  private copied = 0;

  constructor(
    private readonly media: typeof Mediabunny,
    private readonly output: Mediabunny.Output,
  ) {}

  /** The first call must come before the output starts. */
  async continueWith(track: Mediabunny.InputAudioTrack | null): Promise<void> {
    const codec = await track?.getCodec();
    const decoderConfig = await track?.getDecoderConfig();
    if (!track || !codec || !decoderConfig) return;
    if (this.source === undefined) {
      this.source = new this.media.EncodedAudioPacketSource(codec);
      this.output.addAudioTrack(this.source);
    }
    await this.part?.packets.return();
    const sink = new this.media.EncodedPacketSink(track);
    // An AAC packet has 1,024 samples, and WebCodecs gives an Opus packet 20 ms.
    const duration = codec === 'aac' ? 1_024 / decoderConfig.sampleRate : 0.02;
    this.part = { packets: sink.packets(), decoderConfig, duration };
  }

  async copyUntil(seconds: number): Promise<void> {
    if (this.part === undefined) return;
    const { packets, decoderConfig, duration } = this.part;
    for (; this.copied < Math.round(seconds / duration); this.copied += 1) {
      const next = await packets.next();
      if (next.done) return;
      await this.source?.add(next.value.clone({ timestamp: this.copied * duration, duration }), {
        decoderConfig,
      });
    }
  }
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
