import { pause, WRITE, type LessonGuide } from '../guide';
import { texts as t } from './messages/leader-and-followers';

export const guide = (): LessonGuide => ({
  symptom: 'append',
  withoutFigure: ['retried'],
  controls: ['crash', 'restart', 'pause', 'send'],
  challenge: [{ nudge: t().fallBehindNudge, moves: [pause(2), WRITE, WRITE] }],
  transition: t().transition,
});
