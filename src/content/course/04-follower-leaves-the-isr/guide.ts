import { WRITE, type LessonGuide } from '../guide';
import { texts as t } from './messages/follower-leaves-the-isr';

export const guide = (): LessonGuide => ({
  symptom: 'lagging',
  withoutFigure: ['healthy'],
  controls: ['link', 'send'],
  challenge: [
    {
      nudge: t().removedByLeaderNudge,
      moves: [{ type: 'disconnect', node: 2, peer: 1, holds: true }, WRITE],
    },
  ],
  transition: t().transition,
});
