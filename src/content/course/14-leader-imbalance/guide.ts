import { start, type LessonGuide } from '../guide';
import { texts as t } from './messages/leader-imbalance';

export const guide = (): LessonGuide => ({
  symptom: 'shutdown',
  controls: ['restart'],
  challenge: [
    {
      nudge: t().preferredLeadersNudge,
      moves: [start(3), { type: 'electLeader', election: 'preferred' }],
    },
  ],
  transition: t().transition,
});
