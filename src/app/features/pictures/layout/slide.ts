import { wrapText } from '../../../ui/layout/text';
import { captionText } from '../../../drawing/layout';
import { PROJECTOR_STAGE } from '#present/layout/audience-view';
import { CAPTION_STYLE } from '#present/layout/caption';

interface CaptionLine {
  readonly text: string;
  readonly x: number;
  /** The baseline. */
  readonly y: number;
  readonly size: number;
  readonly isHeadline: boolean;
}

export interface SlideLayout {
  readonly width: number;
  readonly height: number;
  readonly lines: readonly CaptionLine[];
}

const SLIDE_HEIGHT = 720;
const MARGIN_X = 48;
const MARGIN_Y = 24;
const LINE_HEIGHT = 1.35;

/** A 16:9 slide with the stage above its caption, or the stage alone. A very long caption makes the slide taller. */
export function slideLayout(caption: string | null): SlideLayout {
  if (caption === null) return { ...PROJECTOR_STAGE, lines: [] };
  const room = SLIDE_HEIGHT - PROJECTOR_STAGE.height - 2 * MARGIN_Y;
  const { headline, explanation } = captionText(caption);
  const lines = [
    ...linesOf(headline, CAPTION_STYLE.headline, true),
    ...linesOf(explanation, CAPTION_STYLE.explanation, false),
  ];
  const height = lines.reduce((sum, { size }) => sum + size * LINE_HEIGHT, 0);
  let top = PROJECTOR_STAGE.height + MARGIN_Y + Math.max(0, room - height) / 2;
  return {
    width: PROJECTOR_STAGE.width,
    height: SLIDE_HEIGHT + Math.max(0, Math.ceil(height - room)),
    lines: lines.map((line) => {
      const y = Math.round(top + line.size);
      top += line.size * LINE_HEIGHT;
      return { ...line, x: MARGIN_X, y };
    }),
  };
}

function linesOf(text: string, size: number, isHeadline: boolean) {
  const font = { size, bold: isHeadline, snug: true };
  return wrapText(text, { room: PROJECTOR_STAGE.width - 2 * MARGIN_X, font }).map((line) => ({
    text: line,
    size,
    isHeadline,
  }));
}
