import * as media from 'mediabunny';
import { bitrateOf } from '../layout/size';
import { BT709, i420Converter, tagVp9 } from './bt709';
import { SAMPLE_RATE, type Sink, type VideoOptions, type Writer } from './protocol';

/** Seconds between frames from which a player can start. */
const KEY_FRAME_INTERVAL = 5;
/** The first that the browser has is used. VP9 gives the same bytes every time, but editors expect H.264 in an MP4. */
const CODECS: Record<'webm' | 'mp4', { video: media.VideoCodec[]; audio: media.AudioCodec }> = {
  webm: { video: ['vp9', 'vp8'], audio: 'opus' },
  mp4: { video: ['avc', 'vp9'], audio: 'aac' },
};
/** VP9's quantizer, from 0 to 63, for an image that stays and for one in a movement. A lower one is sharper. */
const QUANTIZER = { still: 20, moving: 32 };
const FRAME_BITS_720P = 200_000;
const MONO = { numberOfChannels: 1, sampleRate: SAMPLE_RATE };

export const AAC_PACKET_SAMPLES = 1_024;
/** An AAC encoder adds a packet before the sound, and fills up one after it. */
const AAC_PADDING_PACKETS = 2;

/** An empty WebM or MP4 file, and the metadata for its tracks. */
export function containerOf(
  { format, fps, frames }: Pick<VideoOptions, 'format' | 'fps' | 'frames'>,
  sink: Sink,
) {
  const stream = new WritableStream<media.StreamTargetChunk>({
    async write({ data, position }) {
      await sink.write(data, position);
    },
  });
  const mp4 = new media.Mp4OutputFormat({
    fastStart: frames === undefined ? 'in-memory' : 'reserve',
  });
  const output = new media.Output({
    format: format === 'mp4' ? mp4 : new media.WebMOutputFormat(),
    target: new media.StreamTarget(stream, { chunked: true, chunkSize: 2 ** 20 }),
  });
  // Without the time of its creation, the same video has the same bytes.
  output.setMetadataTags({ creationTime: null });
  if (frames === undefined) return { output, tracks: { video: { frameRate: fps }, audio: {} } };
  const sounds = Math.ceil(((frames / fps) * SAMPLE_RATE) / AAC_PACKET_SAMPLES);
  const video = { frameRate: fps, maximumPacketCount: frames };
  return { output, tracks: { video, audio: { maximumPacketCount: sounds + AAC_PADDING_PACKETS } } };
}

/**
 * The bitrate at which an H.264 key frame is as sharp as the still that it interrupts. The encoder gives a key frame only a
 * few frames' share of the bitrate. It leaves most of this one unused, because few pixels change between frames.
 */
function keyFrameBitrateOf({ width, height, fps }: VideoOptions): number {
  return Math.round(FRAME_BITS_720P * Math.sqrt((width * height) / (1_280 * 720)) * fps);
}

/** A WebM or an MP4. Throws if the browser has no encoder for it. */
export async function movieWriter(options: VideoOptions, sink: Sink): Promise<Writer<ImageBitmap>> {
  const { format, width, height, fps } = options;
  const codecs = CODECS[format === 'mp4' ? 'mp4' : 'webm'];
  // The bitrate applies only without a quantizer. An MP4 has none, because editors expect a constant frame rate.
  const quality = new media.Quality({
    bitrate: Math.max(bitrateOf(options), format === 'mp4' ? keyFrameBitrateOf(options) : 0),
    bitrateMode: 'variable',
    ...(format === 'webm' && { quantizer: QUANTIZER.moving }),
  });
  const codec = await media.getFirstEncodableVideoCodec(codecs.video, { width, height, quality });
  if (codec === null) throw new Error(`there is no encoder for ${width}x${height} as ${format}`);
  const toI420 = i420Converter(width, height);
  const layout = {
    format: 'I420',
    codedWidth: width,
    codedHeight: height,
    colorSpace: BT709,
  } as const;
  const { output, tracks } = containerOf(options, sink);
  let hasQuantizer = false;
  let encoded = 0;
  const video = new media.VideoSampleSource({
    codec,
    quality,
    keyFrameInterval: KEY_FRAME_INTERVAL,
    onEncoderConfig(config) {
      hasQuantizer = config.bitrateMode === 'quantizer';
      // Firefox writes a malformed header for H.264. For Annex B, mediabunny makes the header itself.
      if (config.avc) config.avc = { format: 'annexb' };
    },
    onEncodedPacket({ timestamp, type, data }) {
      if (codec === 'vp9' && type === 'key') tagVp9(data);
      const frames = Math.round(timestamp * fps) + 1 - encoded;
      encoded += frames;
      sink.onEncoded?.(frames);
    },
  });
  output.addVideoTrack(video, tracks.video);
  const audio = options.hasSound
    ? new media.AudioSampleSource({
        codec: codecs.audio,
        quality: new media.Quality({ bitrate: 96_000 }),
      })
    : null;
  if (audio !== null) output.addAudioTrack(audio, tracks.audio);
  const fallbacks = format === 'mp4' && codec === 'vp9' ? [codec] : [];
  let index = 0;
  return {
    start: () => output.start(),
    async frame(image, count, data) {
      if (audio !== null && data !== undefined) {
        const sound = new media.AudioSample({
          ...MONO,
          format: 's16',
          data,
          timestamp: index / fps,
        });
        await audio.add(sound);
        sound.close();
      }
      const rgb = new VideoFrame(image, { timestamp: 0 });
      const yuv = new VideoFrame(await toI420(rgb), { ...layout, timestamp: 0 });
      rgb.close();
      image.close();
      const quantizer = count > 1 ? QUANTIZER.still : QUANTIZER.moving;
      for (let at = 0; at < count;) {
        // An encoder that aims at a bitrate needs every frame, because it sharpens an image little by little.
        const frames = hasQuantizer ? framesOfSample(at, count, fps) : 1;
        const times = { timestamp: (index + at) / fps, duration: frames / fps };
        const sample = new media.VideoSample(yuv.clone(), times);
        await video.add(sample, { vp9: { quantizer } });
        sample.close();
        at += frames;
      }
      yuv.close();
      index += count;
    },
    stop: () => output.finalize().then(() => fallbacks),
  };
}

/**
 * How many frames the sample lasts that begins `at` frames into an image of `count` frames. The image is repeated once a
 * second and in its last frame, so that a program which seeks to the next sample finds the same image.
 */
export function framesOfSample(at: number, count: number, fps: number): number {
  return Math.max(1, Math.min(Math.ceil(fps), count - 1 - at));
}
