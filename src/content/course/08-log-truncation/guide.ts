import { isolate, WRITE, type LessonGuide } from '../guide';
import { texts as t } from './messages/log-truncation';

export const guide = (): LessonGuide => ({
  symptom: 'isolated',
  withoutFigure: ['healthy'],
  controls: ['crash', 'restart', 'pause', 'link', 'send', 'acks'],
  challenge: [
    {
      nudge: t().truncateNudge,
      moves: [isolate(2), { ...WRITE, broker: 2 }, { type: 'reconnect', node: 2 }],
    },
  ],
  transition: t().transition,
});
