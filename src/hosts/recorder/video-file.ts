/** Has a page encode a video's images, and writes the video to disk while it grows. */
import { open, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { JSHandle, Page } from 'playwright';
import { writeVideo } from '#app/show/video/encoder/frame-loop';
import type {
  Fallbacks,
  FrameSource,
  Sink,
  VideoOptions,
  Writer,
} from '#app/show/video/encoder/protocol';
import type { VideoStill } from '#app/show/video/layout/frames';
import { moveOwnFile, partialBeside } from '#hosts/cli/own-files';
import type * as InBrowser from './in-browser';
import { rethrow, type Site, type Stage } from './stage';

export type Codecs = JSHandle<typeof InBrowser>;

/** Loads in-browser.ts into a page of the site. */
async function codecsIn(page: Page, site: Site): Promise<Codecs> {
  await page.route(/\/encoder(-[\w/-]+)?\.js$/, (route) =>
    route.fulfill({ path: join(dirname(site.encoder), new URL(route.request().url()).pathname) }),
  );
  return await page.evaluateHandle<typeof InBrowser>("import('/encoder.js')");
}

/** Runs `use` with in-browser.ts in a new page, whose memory is freed afterwards. */
export async function withCodecs(site: Site, use: (codecs: Codecs, page: Page) => Promise<void>) {
  const page = await site.browser.newPage();
  try {
    // WebCodecs needs a secure context, which the server's origin is and an empty page is not.
    await page.route('**/encoder/', (route) => route.fulfill({ contentType: 'text/html' }));
    await page.goto(`${site.url}encoder/`);
    await use(await codecsIn(page, site), page);
  } finally {
    await page.close();
  }
}

/** Returns the file's size in bytes. It gets its name only once `fill` has succeeded, and is removed otherwise. */
export async function writeWhole(file: string, fill: (sink: Sink) => Promise<void>) {
  const partial = partialBeside(file);
  const handle = await open(partial, 'w');
  const write: Sink['write'] = (data, position) => handle.write(data, 0, data.length, position);
  try {
    await fill({ write }).finally(() => handle.close());
    moveOwnFile(dirname(file), basename(file), partial);
    return (await stat(file)).size;
  } finally {
    await rm(partial, { force: true });
  }
}

interface VideoTask {
  readonly site: Site;
  readonly options: VideoOptions;
  readonly signal: AbortSignal;
  readonly file: string;
  /** How many video frames the source gives, if that is known. */
  readonly frames?: number;
  /** The page that paints a source's stills. It also encodes them, so that no pixel leaves the browser. It makes only one video. */
  readonly stage?: Stage;
  /** The samples of the video frames `from` inclusive to `to` exclusive. */
  readonly sound?: ((from: number, to: number) => Buffer) | undefined;
}

const FALLBACK_HINTS = {
  vp9: 'This browser cannot encode H.264 at this size, so the video is VP9, which some players and editors cannot read in an MP4. Set CHROMIUM_PATH to Chrome or Edge.',
};

/** The source gives PNG images, or stills. Returns the video's length, and a summary and hints for the user. */
export async function writeVideoFile<Image extends Buffer | readonly VideoStill[]>(
  task: VideoTask,
  source: FrameSource<Image>,
) {
  const { site, stage } = task;
  const { format, width, height, fps } = task.options;
  const options = {
    format,
    width,
    height,
    fps,
    frames: task.frames,
    hasSound: task.sound !== undefined,
  };
  const started = performance.now();
  let frames = 0;
  let fallbacks: Fallbacks = [];
  const bytes = await writeWhole(task.file, async ({ write }) => {
    const encode = async (codecs: Codecs, page: Page): Promise<void> => {
      await page.exposeFunction('isrscopeWrite', async (data: string, position: number) => {
        await write(Buffer.from(data, 'base64'), position);
      });
      const remote = await codecs.evaluateHandle((it, given) => it.openWriter(given), options);
      const writer: Writer<Image> = {
        start: () => remote.evaluate((it) => it.start()),
        frame(image, count) {
          const sound = task.sound?.(frames, frames + count).toString('base64');
          frames += count;
          const sent: string | readonly VideoStill[] = Buffer.isBuffer(image)
            ? image.toString('base64')
            : image;
          const args = [sent, count, sound] as const;
          return remote.evaluate((it, given) => it.frame(...given), args).catch(rethrow);
        },
        stop: () => remote.evaluate((it) => it.stop()),
      };
      fallbacks = await writeVideo(source, writer, task.signal);
    };
    if (stage === undefined) await withCodecs(site, encode);
    else await encode(await codecsIn(stage.page, site), stage.page);
  });
  const seconds = (performance.now() - started) / 1_000;
  const summary = `${(frames / fps).toFixed(1)} s of video in ${seconds.toFixed(1)} s, ${(bytes / 1e6).toFixed(1)} MB`;
  const hints = fallbacks.map((codec) => FALLBACK_HINTS[codec]);
  return { ms: (frames * 1_000) / fps, summary, hints };
}
