import { crownPath } from '../../../ui/layout/crown-path';
import t from '#texts/glyphs';
import type { Mark } from '#worker/protocol/index';
import { IMPORTANCE, type Importance } from '#engine/importance';

/** How a kind of event is drawn: a path around 0,0 in a box of 12 px, filled or as a line, its tone and its words. */
export interface Glyph {
  readonly path: string;
  readonly paint: 'fill' | 'line';
  /** `good` is acknowledged, `warning` is waiting or at risk, and `bad` is failed or lost. */
  readonly tone: 'neutral' | 'good' | 'warning' | 'bad' | 'accent';
  readonly words: string;
  /** Present if something breaks. A video pauses after it. */
  readonly isFault?: true;
}

const CROWN = crownPath({ x: 0, y: 0.5 }, 0.75);
const CROSS = 'M-4,-4L4,4M4,-4L-4,4';

const CIRCLE = 'M5,0A5,5,0,1,1,-5,0A5,5,0,1,1,5,0Z';
const DISK = 'M-5.5,-3.6A5.5,2,0,0,1,5.5,-3.6V3.6A5.5,2,0,0,1,-5.5,3.6Z';
const RESPONSE = 'M-5,5H5M0,-5V2M-3.4,-1.2L0,2.2L3.4,-1.2';
const FETCH = 'M3.6,-2.6A4.5,4.5,0,1,0,4.4,1.4M4.4,-5.6V-2.2H1';

/** The one definition of every mark. Its description is the message of the same name. */
export const GLYPHS: Readonly<Record<Mark, Omit<Glyph, 'words'>>> = {
  lost: { path: `M-5.5,-5.5H5.5V5.5H-5.5Z${CROSS}`, paint: 'line', tone: 'bad' },
  truncated: {
    path: 'M-5.8,-3.6H-0.8V3.6H-5.8ZM1.6,-3.2L5.8,3.2M5.8,-3.2L1.6,3.2',
    paint: 'line',
    tone: 'bad',
  },
  unknown: {
    path: 'M-2.9,-2.4A2.9,2.7,0,1,1,1.2,0.1Q0,0.8,0,2.2M0,5V5.1',
    paint: 'line',
    tone: 'warning',
  },
  refused: { path: CROSS, paint: 'line', tone: 'bad' },
  fetchRejected: { path: CROSS, paint: 'line', tone: 'bad' },
  proposalFailed: { path: RESPONSE, paint: 'line', tone: 'bad' },
  fetchFailed: {
    path: `${FETCH}M-5.4,5.4L5.4,-5.4`,
    paint: 'line',
    tone: 'bad',
  },
  rejected: {
    path: `${CIRCLE}M-3.4,3.4L3.4,-3.4`,
    paint: 'line',
    tone: 'bad',
  },
  elected: { path: CROWN, paint: 'fill', tone: 'accent' },
  leaderless: {
    path: `${CROWN}M-6.5,6.5L6.5,-6.5`,
    paint: 'line',
    tone: 'bad',
    isFault: true,
  },
  learned: {
    path: CROWN,
    paint: 'line',
    tone: 'neutral',
  },
  zoneFailed: {
    path: 'M-5.5,-5.5H5.5V5.5H-5.5ZM1,-3.5L-2,0H2L-1,3.5',
    paint: 'line',
    tone: 'bad',
    isFault: true,
  },
  diskFault: { path: `${DISK}M-2,-2L2,2M2,-2L-2,2`, paint: 'line', tone: 'bad', isFault: true },
  logDirOffline: { path: `${DISK}M-6.5,6.5L6.5,-6.5`, paint: 'line', tone: 'bad' },
  diskRepaired: { path: `${DISK}M-2.5,0L-0.5,2L2.5,-2`, paint: 'line', tone: 'accent' },
  redirected: { path: 'M-5,5V-1H5M2,-4L5,-1L2,2', paint: 'line', tone: 'accent' },
  crashed: {
    path: 'M1.6,-6L-3.6,1H0.4L-1.6,6L3.8,-1.4H-0.2Z',
    paint: 'fill',
    tone: 'bad',
    isFault: true,
  },
  paused: {
    path: 'M-3.8,-4.5H-1.2V4.5H-3.8ZM1.2,-4.5H3.8V4.5H1.2Z',
    paint: 'fill',
    tone: 'warning',
    isFault: true,
  },
  started: {
    path: 'M-3.6,-5L5,0L-3.6,5Z',
    paint: 'fill',
    tone: 'accent',
  },
  fenced: {
    path: 'M-4.5,-5V5M0,-5V5M4.5,-5V5M-6,-1.8H6M-6,2.2H6',
    paint: 'line',
    tone: 'warning',
  },
  unfenced: {
    path: 'M-4.5,-5V5M4.5,-5V5M-6.5,0H-2.5M2.5,0H6.5',
    paint: 'line',
    tone: 'accent',
  },
  controllerRefused: { path: CROSS, paint: 'line', tone: 'bad' },
  proposed: {
    path: 'M-5,5H5M0,2V-5M-3.4,-1.8L0,-5.2L3.4,-1.8',
    paint: 'line',
    tone: 'accent',
  },
  settled: {
    path: RESPONSE,
    paint: 'line',
    tone: 'neutral',
  },
  registered: {
    path: 'M-5,-5H5V5H-5ZM-2.5,-1.6H2.5M-2.5,1.6H2.5',
    paint: 'line',
    tone: 'neutral',
  },
  configured: {
    path: 'M-6,-2.6H6M-6,2.6H6M-1.6,-5V-0.2M2.4,0.2V5',
    paint: 'line',
    tone: 'neutral',
  },
  link: {
    path: 'M-6,0H-2.4M2.4,0H6M-1.8,3.6L1.8,-3.6',
    paint: 'line',
    tone: 'warning',
    isFault: true,
  },
  sent: {
    path: 'M-6,-3.6L6,0L-6,3.6L-3.4,0Z',
    paint: 'line',
    tone: 'neutral',
  },
  progressed: {
    path: 'M-5.6,-2.8L-2.2,0L-5.6,2.8M-1,-2.8L2.4,0L-1,2.8M4.8,-3.4V3.4',
    paint: 'line',
    tone: 'neutral',
  },
  answered: {
    path: 'M-5.5,-4.4H5.5V2.2H-0.6L-3.2,5V2.2H-5.5Z',
    paint: 'line',
    tone: 'neutral',
  },
  routine: {
    path: 'M1.6,0A1.6,1.6,0,1,1,-1.6,0A1.6,1.6,0,1,1,1.6,0Z',
    paint: 'fill',
    tone: 'neutral',
  },
  isrShrank: { path: 'M-5.4,-4.4H5.4L0,5Z', paint: 'fill', tone: 'warning' },
  isrGrew: { path: 'M-5.4,4.4H5.4L0,-5Z', paint: 'fill', tone: 'accent' },
  highWatermark: { path: 'M-4,6V-5.5H5.5V1H-2.2V6Z', paint: 'fill', tone: 'neutral' },
  acknowledged: {
    path: 'M-5,0.6L-1.6,4L5,-4',
    paint: 'line',
    tone: 'good',
  },
  unanswered: { path: 'M-4,0H4', paint: 'line', tone: 'neutral' },
  waiting: {
    path: 'M-4,-5H4L-4,5H4Z',
    paint: 'line',
    tone: 'warning',
  },
  append: {
    path: 'M4.5,0A4.5,4.5,0,1,1,-4.5,0A4.5,4.5,0,1,1,4.5,0Z',
    paint: 'fill',
    tone: 'neutral',
  },
  rejoined: {
    path: 'M-6,0H1.6M-1.6,-3.4L1.8,0L-1.6,3.4M5,-5V5',
    paint: 'line',
    tone: 'accent',
  },
  closed: {
    path: 'M-4,-4H4V4H-4Z',
    paint: 'fill',
    tone: 'neutral',
    isFault: true,
  },
  open: {
    path: 'M0,-5.5L5.5,0L0,5.5L-5.5,0Z',
    paint: 'line',
    tone: 'neutral',
  },
  read: {
    path: 'M-6,0Q0,-6.6,6,0Q0,6.6,-6,0ZM1.3,0A1.3,1.3,0,1,1,-1.3,0A1.3,1.3,0,1,1,1.3,0Z',
    paint: 'line',
    tone: 'neutral',
  },
  producer: {
    path: 'M-2.6,5V-4.6H0.4A2.8,2.8,0,0,1,0.4,1H-2.6',
    paint: 'line',
    tone: 'neutral',
  },
  fetch: { path: FETCH, paint: 'line', tone: 'neutral' },
  isrKept: {
    path: 'M-4.4,-2.2H4.4M-4.4,2.2H4.4',
    paint: 'line',
    tone: 'neutral',
  },
  clock: {
    path: `${CIRCLE}M0,-3V0L2.2,1.4`,
    paint: 'line',
    tone: 'neutral',
  },
};

/** How much a mark stands out among its neighbours. */
export type Emphasis = 'high' | 'medium' | 'low';

/** The glyph of a kind of event. */
export function glyphOf(mark: Mark): Glyph {
  return { ...GLYPHS[mark], words: t()[mark] };
}

export function emphasisOf(importance: Importance): Emphasis {
  if (importance >= IMPORTANCE.leadership) return 'high';
  return importance >= IMPORTANCE.symptom ? 'medium' : 'low';
}
