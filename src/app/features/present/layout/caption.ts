import { textWidth } from '../../../ui/layout/text';
import type { CaptionText } from '../../../drawing/layout';

/** Font sizes in a caption, in pixels at 1280x720. */
export interface CaptionStyle {
  readonly headline: number;
  readonly explanation: number;
  /** Whether the explanation continues the headline's last line to save room. */
  readonly runIn: boolean;
}

const LINE_HEIGHT = 1.25;
const STYLES: readonly CaptionStyle[] = [
  { headline: 32, explanation: 26, runIn: false },
  { headline: 28, explanation: 24, runIn: false },
  { headline: 25, explanation: 22, runIn: false },
  { headline: 22, explanation: 20, runIn: false },
];
const DENSEST: CaptionStyle = { headline: 20, explanation: 20, runIn: true };

/** The largest style in which a caption fits an area. */
export function captionStyle(
  { headline, explanation }: CaptionText,
  area: { width: number; height: number },
): CaptionStyle {
  const heightOf = (part: string, size: number, bold: boolean): number =>
    // textWidth errs on the wide side, which covers what wrapping loses.
    Math.ceil(textWidth(part, { size, bold }) / area.width) * size * LINE_HEIGHT;
  const fits = (style: CaptionStyle): boolean =>
    heightOf(headline, style.headline, true) + heightOf(explanation, style.explanation, false) <=
    area.height;
  return STYLES.find(fits) ?? DENSEST;
}
