import { WorkerClient } from '../../rpc/client';
import { browserPort } from '../../rpc/ports';
import type { Encoded, EncoderCalls, VideoFormat, VideoOptions } from './protocol';

/** What a file of each format is called where files have types. */
const MIME: Readonly<Record<VideoFormat, string>> = {
  webm: 'video/webm',
  mp4: 'video/mp4',
  gif: 'image/gif',
};

/** The page's side of the encoder: a worker that lives for one file. Each method throws with the reason when it fails. */
export class Encoder {
  private readonly worker: WorkerClient<EncoderCalls, Encoded>;

  /** `onEncoded` receives the number of frames that were encoded since its last call. */
  constructor(
    private readonly options: VideoOptions,
    onEncoded: (frames: number) => void,
  ) {
    const worker = new Worker(new URL('./encoder.worker.ts', import.meta.url), {
      type: 'module',
      name: 'encoder',
    });
    this.worker = new WorkerClient(browserPort(worker), {
      onNotice: ({ frames }) => {
        onEncoded(frames);
      },
    });
  }

  async begin(): Promise<void> {
    await this.call('begin', this.options);
  }

  /** Hands over a picture that stands for so many frames; resolves once the encoder has accepted it. */
  async add(picture: ImageBitmap, count: number): Promise<void> {
    await this.call('add', { picture, count }, [picture]);
  }

  /** The whole file. */
  async finish(): Promise<Blob> {
    const bytes = await this.call('finish', null);
    return new Blob([bytes], { type: MIME[this.options.format] });
  }

  /** Ends the worker. What still waits for it fails. */
  readonly end = (): void => {
    void this.worker.close(new Error('it was ended'));
  };

  private async call<Name extends keyof EncoderCalls>(
    name: Name,
    params: EncoderCalls[Name]['params'],
    transfer: Transferable[] = [],
  ): Promise<EncoderCalls[Name]['result']> {
    try {
      return await this.worker.call(name, params, { transfer });
    } catch (cause) {
      void this.worker.close(cause);
      const reason =
        (cause instanceof Error && cause.message) || 'its encoder could not be started';
      throw new Error(`The browser could not encode it: ${reason}.`, { cause });
    }
  }
}
