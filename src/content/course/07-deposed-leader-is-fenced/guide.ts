import { isolate, WRITE, type LessonGuide } from '../guide';
import { texts as t } from './messages/deposed-leader-is-fenced';

export const guide = (): LessonGuide => ({
  symptom: 'deposed',
  withoutFigure: ['healthy'],
  controls: ['pause', 'link', 'send'],
  challenge: [
    { label: t().deposedLabel, nudge: t().deposedNudge, moves: [isolate(2)] },
    { label: t().writeFailsLabel, nudge: t().writeFailsNudge, moves: [{ ...WRITE, broker: 2 }] },
  ],
  transition: t().transition,
});
