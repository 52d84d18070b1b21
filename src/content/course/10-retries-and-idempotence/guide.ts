import { crash, type LessonGuide } from '../guide';
import { texts as t } from './messages/retries-and-idempotence';

export const guide = (): LessonGuide => ({
  symptom: 'committed',
  controls: ['crash', 'restart', 'pause', 'link'],
  challenge: [{ nudge: t().retryElsewhereNudge, moves: [crash(1)] }],
  transition: t().transition,
});
