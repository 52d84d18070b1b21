/** Joins video files by copying their packets. Nothing is encoded again, and no file is ever held in memory. */
import * as media from 'mediabunny';
import { AAC_PACKET_SAMPLES, containerOf } from '#app/show/video/encoder/movie';
import type { Sink, VideoOptions } from '#app/show/video/encoder/protocol';

/** The files have one codec, size and frame rate, and either all have sound or none. `onFrame` may throw to stop. */
export async function joinVideos(
  files: readonly string[],
  options: Pick<VideoOptions, 'format' | 'fps' | 'frames'>,
  sink: Sink,
  onFrame: (copied: number) => void,
): Promise<void> {
  const { fps } = options;
  const { output, tracks } = containerOf(options, sink);
  let video: media.EncodedVideoPacketSource | undefined;
  let audio: media.EncodedAudioPacketSource | undefined;
  let frames = 0;
  let sounds = 0;
  for (const file of files) {
    const source = new media.FilePathSource(file);
    const input = new media.Input({ source, formats: [media.WEBM, media.MP4] });
    try {
      const picture = await read(await input.getPrimaryVideoTrack());
      const sound = await read(await input.getPrimaryAudioTrack());
      if (picture === null) throw new Error(`${file} has no video track`);
      if (video === undefined) {
        video = new media.EncodedVideoPacketSource(picture.codec);
        output.addVideoTrack(video, tracks.video);
        if (sound)
          output.addAudioTrack(
            (audio = new media.EncodedAudioPacketSource(sound.codec)),
            tracks.audio,
          );
        await output.start();
      }
      // WebCodecs gives an Opus packet 20 ms.
      const duration =
        sound?.codec === 'aac' ? AAC_PACKET_SAMPLES / sound.meta.decoderConfig.sampleRate : 0.02;
      const first = frames;
      for await (const packet of picture.packets) {
        onFrame(frames);
        // WebM rounds times to milliseconds. Counting frames keeps that error from adding up.
        const start = first + Math.round(packet.timestamp * fps);
        const length = Math.max(1, Math.round(packet.duration * fps));
        const times = { timestamp: start / fps, duration: length / fps };
        await video.add(packet.clone(times), picture.meta);
        frames = start + length;
        // An encoder pads each part's sound to whole packets, which would delay every later part a little more.
        // So packets are copied only as far as the picture has come, and the padding is left behind.
        for (; sound && sounds < Math.round(frames / fps / duration); sounds += 1) {
          const { done, value } = await sound.packets.next();
          if (done) break;
          await audio?.add(value.clone({ timestamp: sounds * duration, duration }), sound.meta);
        }
      }
      await sound?.packets.return();
    } finally {
      input.dispose();
    }
  }
  await output.finalize();
}

async function read<Codec, Config>(
  track: { getCodec(): Promise<Codec>; getDecoderConfig(): Promise<Config> } | null,
) {
  const [codec, decoderConfig] = [await track?.getCodec(), await track?.getDecoderConfig()];
  if (!(track instanceof media.InputTrack) || !codec || !decoderConfig) return null;
  return { codec, meta: { decoderConfig }, packets: new media.EncodedPacketSink(track).packets() };
}
