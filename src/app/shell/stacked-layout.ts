/*
 * Shares the height of a phone or an upright tablet. All heights are in px.
 *
 *   stage      shrinks to leave room for the other two
 *   caption    scrolls, with the sandbox's controls
 *   timeline   follows the caption, and is pinned to the bottom only in one's own run, while no prompt or debrief shows
 */

/** Five lines and the buttons, or a live caption with the scoreboard and the settings. */
const CAPTION = { lesson: 176, live: 212 };
const UNDER_TEXT = 96;
/** Three lines and the buttons. */
const MIN_CAPTION = 136;
/** The question, the chart, its controls, the headline and the buttons. */
const TRY_IT = 470;
const PLAY_BUTTON_ROW = 54;
/** A smaller stage would be hard to read. */
const MIN_SCALE = 0.8;
/** In less than this, a stage of full size is worth more than the tracks. */
const MIN_HEIGHT = 660;

interface Parts {
  /** The height that the three parts share. */
  readonly height: number;
  readonly stage: number;
  readonly timeline: number;
  readonly isLive: boolean;
  /** A Try it needs all the room that the stage can spare. */
  readonly hasSlider?: boolean;
  /** The run can have code, or the notice of a loss, under a caption's text. */
  readonly hasLongCaption?: boolean;
}

/** The stage's scale, and how much of the timeline gets room: all of it, or in a low window the play button's row. */
export function stackedLayout({
  height,
  stage,
  timeline,
  isLive,
  hasSlider = false,
  hasLongCaption = false,
}: Parts): {
  readonly scale: number;
  readonly pinned: number;
} {
  if (hasSlider)
    return { scale: Math.max(MIN_SCALE, Math.min(1, (height - TRY_IT) / stage)), pinned: 0 };
  const caption = isLive ? CAPTION.live : CAPTION.lesson + (hasLongCaption ? UNDER_TEXT : 0);
  const scale = (height - timeline - caption) / stage;
  return stage * MIN_SCALE + MIN_CAPTION + timeline > height || height < MIN_HEIGHT
    ? { scale: 1, pinned: PLAY_BUTTON_ROW }
    : {
        scale: Math.max(MIN_SCALE, Math.min(1, scale)),
        pinned: timeline,
      };
}
