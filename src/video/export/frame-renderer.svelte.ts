// A page cannot take screenshots of itself, so each frame is serialized into an SVG foreignObject with its styles and
// fonts. The SVG must be a data: URL, because Chromium taints the canvas for a blob: URL.

import { escapeUTF8 } from 'entities/escape';
import { flushSync, mount, unmount } from 'svelte';
import { stylesheetText } from '#app/ui/stylesheet';
import { writableAsXml } from '#app/ui/xml';
import type { FrameFormat } from '../layout/size';
import { imageSize } from '../layout/stage-area';
import type { FrameContent } from '../subject';
import VideoFrame from '../VideoFrame.svelte';
import { collectGarbageSoon } from './collect-garbage';

/** The stage is laid out for at least so many px; smaller pictures are scaled down. */
const SMALLEST_WIDTH = 960;

/** Size in px for which a picture of some size is laid out: it has the same form. */
export function layoutSize({ width, height, shows }: FrameFormat): FrameFormat {
  const times = Math.max(1, SMALLEST_WIDTH / width);
  return { width: width * times, height: height * times, shows };
}

/**
 * Renders video frames. The component is mounted invisibly and the browser paints it onto a canvas with the page's
 * own styles, so there is no second drawing path.
 */
export class FrameRenderer {
  private readonly host = document.createElement('div');
  private readonly canvas: OffscreenCanvas;
  private readonly context: OffscreenCanvasRenderingContext2D;
  private component: Record<string, unknown> | null = null;
  private content = $state.raw<FrameContent>();
  private head = '';

  /** Throws when the browser gives no canvas. */
  constructor(private readonly options: FrameFormat & { readonly theme: 'light' | 'dark' }) {
    const { width, height } = imageSize(options);
    this.canvas = new OffscreenCanvas(width, height);
    const context = this.canvas.getContext('2d', { alpha: false });
    if (context === null) throw new Error('The browser gives no canvas to draw on.');
    this.context = context;
    this.host.hidden = true;
    this.host.style.cssText = 'position: fixed; top: 0; visibility: hidden';
    this.host.dataset['theme'] = options.theme;
    document.body.append(this.host);
  }

  /** Paints a video frame, and returns the canvas, which the next frame reuses. Throws if the browser cannot. */
  async paint(content: FrameContent): Promise<OffscreenCanvas> {
    // A card measures its text to fit it. No other frame needs a layout in this document.
    this.show(content, { isLaidOut: content.shown.words.kind === 'card' });
    const { width, height } = this.canvas;
    if (this.head === '') this.head = await this.begin();
    const image = new Image(width, height);
    image.src = this.head + encodeURIComponent(`${this.body()}</foreignObject></svg>`);
    await image.decode();
    this.context.drawImage(image, 0, 0, width, height);
    collectGarbageSoon();
    return this.canvas;
  }

  /** Lays out a frame without painting it, and returns its element, which the next frame reuses. */
  async layOut(content: FrameContent): Promise<Element> {
    this.show(content, { isLaidOut: true });
    const pictures = [...this.host.querySelectorAll('img')];
    await Promise.allSettled([document.fonts.ready, ...pictures.map((image) => image.decode())]);
    flushSync();
    return this.frame;
  }

  /** Takes away what was put into the document. */
  end(): void {
    if (this.component !== null) void unmount(this.component);
    this.host.remove();
  }

  private show(content: FrameContent, { isLaidOut }: { isLaidOut: boolean }): void {
    this.host.hidden = !isLaidOut;
    this.content = content;
    const props = Object.defineProperty({ content }, 'content', { get: () => this.content });
    this.component ??= mount(VideoFrame, { target: this.host, props });
    flushSync();
  }

  private get frame(): Element {
    const frame = this.host.firstElementChild;
    if (frame === null) throw new Error('There is no picture.');
    return frame;
  }

  private body(): string {
    return writableAsXml(new XMLSerializer().serializeToString(this.frame));
  }

  /** The text that every frame's image begins with, which includes the page's styles. */
  private async begin(): Promise<string> {
    const { theme } = this.options;
    // No viewBox: Safari does not apply its scale to positioned elements in a foreignObject. The canvas scales instead.
    const { width, height } = imageSize(layoutSize(this.options));
    const style = escapeUTF8(await stylesheetText());
    return `data:image/svg+xml,${encodeURIComponent(
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" ` +
        `data-theme="${theme}">` +
        `<style>${style}</style><foreignObject width="100%" height="100%">`,
    )}`;
  }
}
