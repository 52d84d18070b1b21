import { crash, type LessonGuide } from '../guide';
import { texts as t } from './messages/one-crash-many-partitions';

export const guide = (): LessonGuide => ({
  symptom: 'unaffected',
  controls: ['crash', 'restart'],
  challenge: [{ nudge: t().onlyOneBelowMinIsrNudge, moves: [crash(4)] }],
  transition: t().transition,
});
