import type { LessonGuide } from '../guide';
import { texts as t } from './messages/moving-a-replica';

export const guide = (): LessonGuide => ({
  symptom: 'data',
  controls: [],
  challenge: [
    {
      label: t().movedLabel,
      nudge: t().movedNudge,
      moves: [{ type: 'reassign', replicas: [1, 3, 4], throttle: 1_000_000 }],
    },
    {
      label: t().unthrottledLabel,
      nudge: t().unthrottledNudge,
      moves: [{ type: 'verifyReassignment' }],
    },
  ],
  transition: t().transition,
});
