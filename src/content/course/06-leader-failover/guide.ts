import { crash, type LessonGuide } from '../guide';
import { texts as t } from './messages/leader-failover';

export const guide = (): LessonGuide => ({
  symptom: 'unavailable',
  withoutFigure: ['healthy'],
  controls: ['crash', 'restart', 'pause', 'link'],
  challenge: [{ nudge: t().thirdInLineNudge, moves: [crash(1), crash(2)] }],
  transition: t().transition,
});
