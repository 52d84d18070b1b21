import { start, WRITE, type LessonGuide } from '../guide';
import { texts as t } from './messages/acks-and-min-isr';

export const guide = (): LessonGuide => ({
  symptom: 'acks=all',
  controls: ['crash', 'restart', 'send', 'acks'],
  challenge: [
    { label: t().twoCopiesLabel, nudge: t().twoCopiesNudge, moves: [start(2)] },
    { label: t().acknowledgedLabel, nudge: t().acknowledgedNudge, moves: [WRITE] },
  ],
  transition: t().transition,
});
